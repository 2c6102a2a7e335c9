// How a request tells the book which money it could take.
import type { Book } from "@quorumbook/betting-core";
import {
  type BetDecision,
  type Debit,
  DEBITS_MAX,
  type Holds,
  SINCE,
} from "@quorumbook/betting-core/internal";
import { heldAsSums } from "../../version-9/held-sums.ts";
import type { Scene } from "./guarded.ts";
import { gainsOf } from "./lookups.ts";

export type HeldDecision = Exclude<BetDecision, { type: "verdict" }>;
type Subject = Parameters<Book["archive"]["gamesAtRest"]>[0];

/** Of more debits than a request can name, the largest are held. Version 9 stores only their sums. */
export function heldDebits({ book }: Scene, all: readonly Debit[]): Holds {
  const largest = all.filter(({ amount }) => amount > 0).toSorted((one, other) => other.amount - one.amount);
  const debits = largest.slice(0, DEBITS_MAX);
  return {
    debits: book.version < SINCE.holds ? debits.map(({ userId, amount }) => ({ userId, amount })) : debits,
  };
}

/** The book reads no file at a bet or a claim. So the games of a decision come back from the archive, and then stay. */
export async function heldByDecision(scene: Scene, decision: HeldDecision): Promise<Holds> {
  if (scene.book.version < SINCE.holds)
    return await heldAsSums(scene.book, decision, (each) => gainsOf(scene, each));
  const [holds, subjects] = declared(decision);
  for (const subject of subjects) await scene.services.archiveAccess.recall(subject, scene.call.deadline);
  return holds;
}

function declared(decision: HeldDecision): [Holds, Subject[]] {
  switch (decision.type) {
    case "results":
      return [{ corrections: decision.results }, decision.results.map(wholeMatch)];
    case "voidBet":
    case "voidSale": {
      const { type, betId, odds } = decision;
      return [
        { voidedBets: [{ id: betId, onlyCashOuts: type === "voidSale", ...(odds && { odds }) }] },
        [{ betId }],
      ];
    }
    case "voidMultiple":
    case "voidMultipleSale":
      return [
        {
          voidedMultiples: [{ id: decision.multipleId, onlyCashOuts: decision.type === "voidMultipleSale" }],
        },
        [],
      ];
    case "span": {
      const { span } = decision;
      const times = { from: span.from, ...(span.until !== undefined && { until: span.until }) };
      return "gameId" in span
        ? [{ voidedSpans: [{ gameId: span.gameId, ...times }] }, [{ gameId: span.gameId }]]
        : [{ voidedSpans: [{ fixtureId: span.fixtureId, ...times }] }, [wholeMatch(span)]];
    }
    case "start": {
      const { fixtureId, startsAt } = decision.start;
      return [{ realStarts: [{ fixtureId, startsAt }] }, [wholeMatch(decision.start)]];
    }
    default:
      return decision satisfies never;
  }
}

function wholeMatch({ fixtureId }: { readonly fixtureId: number }): Subject {
  return { fixtureId, withTie: true };
}
