// Tells the admin who opened a game why its pricing is unsafe, in figures.
import { explainUnsafePricing, type GameView, type Pricing } from "@quorumbook/betting-core";
import { unchanged } from "../../contract/unchanged.ts";
import type { ExposureAnswer } from "./schemas.ts";

type ArbitrageAnswer = NonNullable<ExposureAnswer["arbitrage"]>;

// Answers are cached, because the search takes milliseconds. The pricing stays, but outcomes can be withdrawn.
const known = new WeakMap<Pricing, { readonly gone: number; readonly answer: ArbitrageAnswer | undefined }>();

/** @returns undefined where bettors are not known to have a sure win */
export function arbitrageAnswer({ pricing, outcomes }: GameView): ArbitrageAnswer | undefined {
  // Quoted odds do not follow stakes: no margin makes them safe, and the warning says it all.
  if (pricing.strategy === "quoted") return undefined;
  const withdrawn = [...outcomes.keys()].filter((position) => outcomes[position]?.withdrawn === true);
  const gone = withdrawn.length;
  const answered = known.get(pricing);
  if (answered?.gone === gone) return answered.answer;
  const unsafe = unchanged(explainUnsafePricing(pricing, outcomes.length, withdrawn));
  const answer = unsafe && {
    marginMax: unsafe.marginMax,
    ...(unsafe.example && { example: unsafe.example }),
  };
  known.set(pricing, { gone, answer });
  return answer;
}
