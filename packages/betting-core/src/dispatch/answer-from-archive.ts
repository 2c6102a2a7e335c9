// Answers commands about archived things that change nothing: repeats, and whatever a bettor asks. So no bettor and no
// feed that sends an old file again can make the book recall a game.

import { CAUSE } from "../base/codes.ts";
import { rejected } from "../base/rejected.ts";
import type { Command, PlaceBet } from "../commands.ts";
import { cashOutOffer } from "../features/bets/cash-out.ts";
import { decideBet } from "../features/bets/decide-bet.ts";
import { numberedOf } from "../features/bets/numbered-bet.ts";
import { changesNothing } from "../features/fixtures/plan-facts.ts";
import { previewFixtures } from "../features/fixtures/put-fixture.ts";
import { factsUnchanged } from "../features/fixtures/record-facts.ts";
import type { Applied, Outcome } from "../outcomes.ts";
import { shortKeyOf } from "../state/archive/old-keys.ts";
import { rowToSearchFrom } from "../state/archive/search-by-date.ts";
import type { BookState } from "../state/book-state.ts";
import type { RequestHash } from "../state/requests/hash-request.ts";
import type { RequestRecord } from "../state/requests/requests-table.ts";
import { accepted } from "./declared.ts";
import { hashCommand } from "./hash-command.ts";
import { isPayment } from "./needs-archive.ts";
import { replayOf } from "./replay-outcome.ts";

/** The search for a bet's key gives up after so many rows of its account. The bet is refused then, and never doubled. */
const ROWS_SEARCHED_MAX = 2_000;

export function answerFromArchive(state: BookState, command: Command): Applied | undefined {
  const { requests, index, at } = state;
  const answer = (outcome: Outcome): Applied => ({
    outcome,
    replayed: false,
    commandIndex: index,
    events: [],
  });
  if (command.key !== undefined) {
    const request = hashCommand(state.hasher, command, command.key);
    const slot = requests.find(request.low, request.high, request.fingerprint, at);
    const record = slot === 0 ? archivedRecord(state, command, request) : requests.recordOf(slot);
    if (record !== undefined) return replayOf(state, record, command);
    // The key has the same short hash as an old one.
    if (isPayment(command) && state.archive.keys.find(shortKeyOf(request)) !== undefined)
      return answer(rejected({ code: "idempotency_conflict" }));
  }
  const outcome = outcomeWithoutChange(state, command);
  return outcome === undefined ? undefined : answer(outcome);
}

function outcomeWithoutChange(state: BookState, command: Command): Outcome | undefined {
  const { at } = state;
  if (command.type === "placeBet" || command.type === "cashOut" || command.type === "requestCashOut") {
    const decided =
      command.type === "placeBet"
        ? decideBet(state, numberedOf(state, command), at)
        : cashOutOffer(state, command.betId, command.actor, at);
    return "code" in decided ? rejected(decided) : undefined;
  }
  if (command.type === "putFixture") {
    const outcome = previewFixtures(state, at)(command);
    return outcome.status === "rejected" || outcome.result === "same" ? outcome : undefined;
  }
  if (command.type !== "recordFacts") return undefined;
  const fixture = state.fixtures.get(command.fixtureId);
  const isRepeat = fixture !== undefined && changesNothing(state, fixture, command.facts);
  return isRepeat ? accepted(command, factsUnchanged(state, command.fixtureId)) : undefined;
}

function archivedRecord(state: BookState, command: Command, request: RequestHash): RequestRecord | undefined {
  if (command.type === "placeBet") return betRecord(state, command, request);
  const { archive, files } = state;
  const run = isPayment(command) ? archive.keys.find(shortKeyOf(request)) : undefined;
  if (run === undefined) return undefined;
  // Newest first, because the oldest may be forgotten.
  for (let number = run.to; number >= run.from; number--) {
    const record = files.key(archive.segment(number), request.low, request.high);
    if (record !== undefined) return { ...record, expires: false, result: 0, index: 0 };
  }
  return undefined;
}

/** Looks among the bettor's rows from the time in which the game took bets. */
function betRecord(
  state: BookState,
  { actor, gameId }: PlaceBet,
  { low, high }: RequestHash,
): RequestRecord | undefined {
  const { accounts, bets, ledger, requests } = state;
  const account = accounts.find(actor);
  const game = state.games.get(gameId);
  if (account === 0 || game === undefined || game.lastBet === 0) return undefined;
  let row =
    rowToSearchFrom(state, account, bets.at.get(game.lastBet) + 1) ?? accounts.lastPosting.get(account);
  for (let left = ROWS_SEARCHED_MAX; left > 0 && ledger.isNewerThan(row, game.text.createdAt - 1); left--) {
    const { cause, reference, game: id, previous } = ledger.postingOf(row) ?? {};
    if (cause === CAUSE.stake && id === gameId && reference !== undefined && bets.isKeyed(reference)) {
      const own = bets.requestOf(reference);
      if (own.low === low && own.high === high) return requests.recordOfBet(reference);
    }
    row = previous ?? 0;
  }
  return undefined;
}
