// Version 9 stores a decision only if it corrects a result that is in memory. For any other, it holds the sums that the
// decision would take at the moment of its filing.
import type { Book, UserId } from "@quorumbook/betting-core";
import { type BetDecision, DEBITS_MAX, type Holds } from "@quorumbook/betting-core/internal";

type Gains = ReadonlyMap<UserId, number>;

export async function heldAsSums(
  book: Book,
  decision: BetDecision,
  gainsOf: (decision: BetDecision) => Promise<Gains>,
): Promise<Holds> {
  if (decision.type !== "results") return sumsOf(await gainsOf(decision));
  const known = decision.results.filter(({ fixtureId }) => book.fixture(fixtureId)?.facts);
  const { corrections = [], archived = [] } = Object.groupBy(known, ({ fixtureId }) =>
    book.archive.gamesAtRest({ fixtureId }).length > 0 ? "archived" : "corrections",
  );
  return { corrections, ...sumsOf(await gainsOf({ type: "results", results: archived })) };
}

/** Of more customers than a request can name, those who lose most are held. */
function sumsOf(gains: Gains): Holds {
  const debits = [...gains]
    .filter(([, gain]) => gain < 0)
    .map(([userId, gain]) => ({ userId, amount: -gain }));
  return { debits: debits.toSorted((one, other) => other.amount - one.amount).slice(0, DEBITS_MAX) };
}
