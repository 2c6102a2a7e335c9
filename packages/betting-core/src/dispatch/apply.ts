// Applies commands: answers a repeat, or decides the command and records its outcome.

import { deposit } from "../features/accounts/deposit.ts";
import { openAccount, openAccountFor } from "../features/accounts/open-account.ts";
import { setLimits } from "../features/accounts/set-limits.ts";
import { withdraw } from "../features/accounts/withdraw.ts";
import { forgetArchive } from "../features/archive/forget-archive.ts";
import { isPayment, needsArchive } from "./needs-archive.ts";
import { recallGame } from "../features/archive/recall-game.ts";
import { storeSegment } from "../features/archive/store-segment.ts";
import { cashOut } from "../features/bets/cash-out.ts";
import { decideBet } from "../features/bets/decide-bet.ts";
import { NumberedBet, numberedOf, plainBetOf } from "../features/bets/numbered-bet.ts";
import { AcceptedBet, placeBet } from "../features/bets/place-bet.ts";
import { voidBet } from "../features/bets/void-bet.ts";
import { delayOf, holdBet } from "../features/bets/waiting-bets.ts";
import { encodeCommand } from "./command-codec.ts";
import type { Command, Entry, PlaceBet } from "../commands.ts";
import { answerOf, COMMAND, declarationOf, isDeclared } from "./declared.ts";
import { hashCommand } from "./hash-command.ts";
import { revealSeed } from "../features/draws/reveal-seed.ts";
import { InvariantError } from "../base/errors.ts";
import type { BookEvent } from "../events.ts";
import { expire } from "./expire.ts";
import { changeFixture } from "../features/fixtures/change-fixture.ts";
import { putFixture } from "../features/fixtures/put-fixture.ts";
import { recordFacts } from "../features/fixtures/record-facts.ts";
import { changeStatus } from "../features/games/change-status.ts";
import { createGame } from "../features/games/create-game.ts";
import { rescheduleGame } from "../features/games/reschedule-game.ts";
import { resettleGame } from "../features/games/resettle-game.ts";
import { setPrices } from "../features/games/set-prices.ts";
import { settleGame } from "../features/games/settle-game.ts";
import { voidGame } from "../features/games/void-game.ts";
import { withdrawOutcome } from "../features/games/withdraw-outcome.ts";
import { encodeCommandLeaf } from "../state/history/leaf.ts";
import { appendCommandLeaf } from "../state/history/tree.ts";
import { addBankroll } from "../features/house/add-bankroll.ts";
import { openBook } from "../features/house/open-book.ts";
import { setRules } from "../features/house/rules.ts";
import { saltHistory } from "../features/house/salt-history.ts";
import { orderEvents } from "./order-events.ts";
import type { AcceptedOutcome, Applied, RejectedOutcome } from "../outcomes.ts";
import { invalid, rejected } from "../base/rejected.ts";
import type { Rejection } from "../base/rejections.ts";
import { replayOf } from "./replay-outcome.ts";
import { DAY, HOUR, KEPT, type Lifetime } from "../state/requests/requests-table.ts";
import { writeDueRows } from "../state/settlements/write-rows.ts";
import type { BookState } from "../state/book-state.ts";
import { PLACE_BET, RESULT } from "../base/codes.ts";
import { type GameId, type LogIndex, trusted, type UnixMillis } from "../base/units.ts";
import { versionNeeded } from "./version-needed.ts";

const NO_EVENTS: readonly BookEvent[] = [];
const ARCHIVED: Rejection = { code: "archived" };

/** Applies one command. Read the events of a bet before the next command: see {@link AcceptedBet}. */
export function apply(
  state: BookState,
  command: Command | NumberedBet,
  index: LogIndex,
  at: UnixMillis,
  version = 1,
): Applied {
  if (!(index > state.index)) throw new InvariantError(`entry ${index} comes after entry ${state.index}`);
  state.index = index;
  state.at = trusted<UnixMillis>(Math.max(at, state.at));
  if (version > state.version) state.raise(version);
  const applied = command.type === "placeBet" ? applyBet(state, command) : applyOther(state, command);
  // Every accepted entry writes some pending settlement rows. A refused entry changes nothing.
  const { settlements } = state;
  if (
    !settlements.isEmpty &&
    !applied.replayed &&
    applied.outcome.status === "accepted" &&
    !onlyMovesRows(command)
  )
    writeDueRows(state, settlements.take(state.at, command.type === "expire"));
  return applied;
}

/** How many bets are prefetched at once: enough to overlap cache misses, few enough to stay in the cache. */
const WINDOW = 64;

/** @param told called after each command, while its events are current */
export function applyAll(
  state: BookState,
  commands: readonly (Command | NumberedBet)[],
  { index, at, version }: Entry,
  told?: (applied: Applied, place: number) => void,
): Applied[] {
  const numbered = commands.slice();
  const all: Applied[] = [];
  for (let place = 0; place < numbered.length; place++) {
    if (place % WINDOW === 0) prefetch(state, numbered, place);
    const command = numbered[place] as Command | NumberedBet;
    const applied = apply(state, command, trusted<LogIndex>(index + place), at, version);
    all.push(applied);
    told?.(applied, place);
  }
  state.latestCommand = numbered.at(-1);
  state.latestApplied = all.at(-1);
  return all;
}

const hashes = new Int32Array(WINDOW);
const rows = new Uint32Array(WINDOW);

/** Numbers the bets of a window in place, and prefetches their index slots and accounts. */
function prefetch(state: BookState, commands: (Command | NumberedBet)[], from: number): void {
  const { accounts, requests } = state;
  const end = Math.min(commands.length, from + WINDOW);
  let count = 0;
  for (let place = from; place < end; place++) {
    let bet = commands[place] as Command | NumberedBet;
    if (bet.type !== "placeBet") continue;
    if (!(bet instanceof NumberedBet)) commands[place] = bet = numberedOf(state, bet);
    hashes[count] = requests.scattered(bet.low, bet.high);
    rows[count++] = bet.account;
  }
  // Short, separate loops let the cache misses overlap. The result is stored so that the engine keeps the reads.
  requests.touch(hashes, count);
  state.ahead = accounts.touch(rows, count);
}

function applyBet(state: BookState, command: PlaceBet | NumberedBet): Applied {
  const { requests, index, at } = state;
  // The account may have been opened since the bet was numbered.
  const isReady = command instanceof NumberedBet && command.account > 0;
  const bet = isReady ? command : numberedOf(state, plainBetOf(state, command));
  if (bet.account > state.accounts.count) return refused(state, invalid("account", "does not exist"));
  if (state.games.rests(bet.gameId)) return refused(state, ARCHIVED);
  if (bet.hasKey) {
    const slot = requests.find(bet.low, bet.high, bet.fingerprint, at);
    if (slot !== 0) return replayOf(state, requests.recordOf(slot), plainBetOf(state, bet));
  }
  const taken = decideBet(state, bet, at);
  if ("code" in taken) {
    // This may repeat a bet whose key is in the archive only.
    if (state.archive.recalled.has(bet.gameId)) return refused(state, ARCHIVED);
    if (bet.hasKey) requests.record(HOUR, PLACE_BET, 0, RESULT[taken.code], index, at);
    return refused(state, taken);
  }
  const account = bet.account === 0 ? openAccountFor(state, plainBetOf(state, bet).actor) : bet.account;
  const delayMs = delayOf(state, taken.game, at);
  if (delayMs > 0) return holdBet(state, account, bet, delayMs);
  return new AcceptedBet(state, placeBet(state, account, bet, taken));
}

function refused({ index }: BookState, rejection: Rejection): Applied {
  return { outcome: rejected(rejection), replayed: false, commandIndex: index, events: NO_EVENTS };
}

function applyOther(state: BookState, command: Exclude<Command, PlaceBet>): Applied {
  const { requests, index, at, version } = state;
  const needs = versionNeeded(command);
  if (version < needs) return refused(state, { code: "book_version", version, needs });
  const request = command.key === undefined ? undefined : hashCommand(state.hasher, command, command.key);
  if (needsArchive(state, command, request)) return refused(state, ARCHIVED);
  const slot = request === undefined ? 0 : requests.find(request.low, request.high, request.fingerprint, at);
  if (slot !== 0) return replayOf(state, requests.recordOf(slot), command);
  state.events = [];
  state.reference = 0;
  const outcome = decide(state, command);
  const accepted = outcome.status === "accepted";
  if (accepted) addToHistory(state, command, outcome);
  // An invalid request is not recorded, so the client can correct it and use the same key.
  if (request !== undefined && (accepted || outcome.rejection.code !== "invalid_request")) {
    const result = accepted ? RESULT.accepted : RESULT[outcome.rejection.code];
    const lifetime = accepted ? lifetimeOf(command) : HOUR;
    // Deciding waiting bets has changed the current request.
    if (command.type === "expire") requests.find(request.low, request.high, request.fingerprint, at);
    requests.record(lifetime, COMMAND[command.type], state.reference, result, index, at);
  }
  return { outcome, replayed: false, commandIndex: index, events: orderEvents(state.events) };
}

/** These change no fact, so ledger and history are the same with and without an archive. */
function onlyMovesRows({ type }: Command | NumberedBet): boolean {
  return type === "storeSegment" || type === "recallGame";
}

/** Adds a command that changed the book to the history. Bets need no call: their leaves come from their rows. */
function addToHistory(state: BookState, command: Command, outcome: AcceptedOutcome): void {
  if ("changed" in outcome && !outcome.changed) return;
  if (onlyMovesRows(command)) return;
  // A feed must not fill the memory, and each bet has its odds in its own leaf.
  if (outcome.type === "setPrices" || (outcome.type === "putFixture" && outcome.result === "same")) return;
  const leaf = encodeCommandLeaf(encodeCommand(command), state.index, state.at, state.reference);
  appendCommandLeaf(state, leaf);
}

function decide(state: BookState, command: Exclude<Command, PlaceBet>): AcceptedOutcome | RejectedOutcome {
  if (isDeclared(command)) {
    const reference = declarationOf(command.type).decide(state, command);
    if (typeof reference !== "number") return rejected(reference);
    state.reference = reference;
    return answerOf(state, command, { reference, index: state.index });
  }
  switch (command.type) {
    case "openBook":
      return openBook(state, command);
    case "openAccount":
      return openAccount(state, command);
    case "deposit":
      return deposit(state, command);
    case "withdraw":
      return withdraw(state, command);
    case "createGame":
      return createGame(state, command);
    case "suspendGame":
    case "resumeGame":
    case "closeGame":
      return changeStatus(state, command);
    case "settleGame":
      return refuseIfDrawn(state, command.gameId) ?? settleGame(state, command);
    case "resettleGame":
      return refuseIfDrawn(state, command.gameId) ?? resettleGame(state, command);
    case "voidGame":
      return voidGame(state, command);
    case "setLimits":
      return setLimits(state, command);
    case "addBankroll":
      return addBankroll(state, command);
    case "voidBet":
      return voidBet(state, command);
    case "withdrawOutcome":
      return refuseIfDrawn(state, command.gameId) ?? withdrawOutcome(state, command);
    case "cashOut":
      return cashOut(state, command);
    case "revealSeed":
      return revealSeed(state, command);
    case "expire":
      return expire(state);
    case "rescheduleGame":
      return refuseIfDrawn(state, command.gameId) ?? rescheduleGame(state, command);
    case "putFixture":
      return putFixture(state, command);
    case "changeFixture":
      return changeFixture(state, command);
    case "recordFacts":
      return recordFacts(state, command);
    case "setPrices":
      return setPrices(state, command);
    case "setRules":
      return setRules(state, command);
    case "saltHistory":
      return saltHistory(state, command);
    case "storeSegment":
      return storeSegment(state, command);
    case "recallGame":
      return recallGame(state, command);
    case "forgetArchive":
      return forgetArchive(state, command);
    default:
      return command satisfies never;
  }
}

/** Nobody may choose the result of a game that is drawn. */
function refuseIfDrawn(state: BookState, gameId: GameId): RejectedOutcome | undefined {
  return state.draws.get(gameId) === undefined ? undefined : rejected({ code: "drawn_game" });
}

/** A request that made its own ledger row is kept permanently. */
function lifetimeOf(command: Command): Lifetime {
  if (command.type === "setPrices" && command.validMs !== undefined) return HOUR;
  return isPayment(command) ? KEPT : DAY;
}
