import { fitMatch, QUARTERS } from "@quorumbook/betting-core";
import type { Fixture } from "@quorumbook/client";
import { useMemo } from "preact/hooks";
import { oddsToUnits } from "../../text/odds.ts";
import { liveDesk as words } from "../../strings/live-desk.ts";
import { FigureInput } from "./figure-input.tsx";
import { runner, show } from "./runner.ts";

const STEP = 0.05;
const RATE_MAX = 8;

/** The two numbers that set all prices of a match. They are locked while a feed has the match. */
export function ExpectedGoals({ fixture }: { fixture: Fixture }) {
  const { model, name } = fixture;
  const rates = useMemo(() => model && ratesOf(model), [JSON.stringify(model)]);
  if (!rates)
    return (
      <a class="desk-rates hint" href={`/admin/matches/${fixture.id}`}>
        {words.noModel}
      </a>
    );
  const send = (side: number, text: string) => {
    const rate = rateOf(text);
    const both = rates.map((other, at) => (at === side ? rate : Number(other.toFixed(2))));
    return rate > 0 && rate <= RATE_MAX ? show(runner.setExpectedGoals(fixture, both)) : undefined;
  };
  return (
    <div class="pair desk-rates" data-name={words.columns.rates}>
      {rates.map((rate, side) => (
        <FigureInput
          key={side}
          label={`${words.rateOf[side]}, ${name}`}
          column={`rate-${side}`}
          value={rate.toFixed(2)}
          isLocked={fixture.control !== "hand"}
          step={(text, direction) => Math.max(STEP, (rateOf(text) || rate) + direction * STEP).toFixed(2)}
          send={(text) => send(side, text)}
        />
      ))}
    </div>
  );
}

function rateOf(text: string): number {
  return Number(text.replace(",", "."));
}

function ratesOf({ from = [], expectedGoals }: NonNullable<Fixture["model"]>): readonly number[] | undefined {
  if (expectedGoals) return expectedGoals;
  const fit = fitMatch({
    from: from.map(({ type, line, odds }) => ({
      type,
      odds: odds.map(oddsToUnits),
      ...(line !== undefined && { line: line * QUARTERS }),
    })),
  });
  return fit && [fit.home, fit.away];
}
