import type { SettlePreview } from "@quorumbook/client";
import { formatMoney } from "../../text/money.ts";
import { strings } from "../../strings/staff.ts";
import { Signed } from "./panel.tsx";

const words = strings.admin;

/** What a result does to the multiples with a leg on it, next to what it pays to singles. */
export function MultiplesEffect({ of }: { of: Pick<SettlePreview, "multiples" | "multiplesUncounted"> }) {
  if (of.multiplesUncounted) return <p class="caution">{words.multiplesUncounted}</p>;
  if (!of.multiples) return null;
  const { changed, open, paid, takenBack, bookResult } = of.multiples;
  return (
    <p class="sum" data-testid="multiples-effect">
      {words.multiplesEffect(changed, open, formatMoney(paid))} <Signed amount={bookResult} />
      {takenBack > 0 && <span class="loss"> {words.multiplesTakenBack(formatMoney(takenBack))}</span>}
    </p>
  );
}
