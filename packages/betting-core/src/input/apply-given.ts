// Where commands that a program has built itself enter the book. Those from the codec need none of this.

import type { BookState } from "../all-features/book-state.ts";
import type { Command } from "../all-features/commands.ts";
import type { Applied } from "../all-features/outcomes.ts";
import type { OpenBook } from "../all-features/rules.ts";
import type { BetPreview, BookConfig } from "../book.ts";
import { apply, beginEntry, type Entry } from "../kernel/apply/apply.ts";
import { checkObject, mustBe } from "../kernel/base/arguments.ts";
import type { ShapeFault } from "./shape-fault.ts";
import { present } from "../kernel/base/present.ts";
import { invalid, rejected, type RejectedOutcome } from "../kernel/base/rejected.ts";
import { SYSTEM, type UnixMillis } from "../kernel/base/units.ts";
import { BOOK_VERSION, SINCE } from "../kernel/base/versions.ts";
import type { PlaceBet } from "../kernel/bets/numbered-bet.ts";
import { freeMoneyOf } from "../kernel/games/margin.ts";
import { DEFAULT_WELCOME_BALANCE } from "../kernel/pricing/default-pricing.ts";
import { previewBet } from "../queries/preview-bet.ts";
import { checkEntry, mistakeOf, typeMistake, wantedOf } from "./check-command.ts";
import { readMistakes } from "./read-mistakes.ts";

/** @throws TypeError for something that is no command or no entry */
export function applyGiven(state: BookState, given: Command, entry: Entry): Applied {
  const unknown = typeMistake(given);
  if (unknown !== undefined) throw new TypeError(unknown);
  checkEntry(entry, state.index);
  const { index, at, version = 1 } = entry;
  const deciding = Math.max(state.version, version);
  const { command, left, refused = left && overdraft(state, command) } = readMistakes(given, deciding);
  if (refused !== undefined) {
    beginEntry(state, index, at, version);
    return { outcome: refusalOf(given, refused), replayed: false, commandIndex: index, events: [] };
  }
  if (left === undefined) return apply(state, command, index, at, version) as Applied;
  try {
    const applied = apply(state, command, index, at, version) as Applied;
    const { outcome } = applied;
    return outcome.status === "rejected" ? { ...applied, outcome: hinted(outcome, given, left) } : applied;
  } catch (cause) {
    throw cause instanceof TypeError ? new TypeError(mistakeOf(given.type, left), { cause }) : cause;
  }
}

export function previewGiven(state: BookState, order: PlaceBet, at: UnixMillis): BetPreview {
  checkObject(order, "The bet", "an object such as { actor, gameId, outcome, stake, odds, accept }");
  const given: PlaceBet = order.type === "placeBet" ? order : { ...order, type: "placeBet" };
  const { command, left, refused } = readMistakes(given, state.version);
  if (refused !== undefined) return { outcome: refusalOf(given, refused), exposure: null, game: null };
  const preview = previewBet(state, command as PlaceBet, at);
  const { outcome } = preview;
  return left && outcome.status === "rejected"
    ? { ...preview, outcome: hinted(outcome, given, left) }
    : preview;
}

/**
 * The command that opens a book with this configuration.
 *
 * @throws TypeError that names the field
 */
export function openingOf(config: BookConfig): OpenBook {
  const example = `an object such as { openingBankroll: 100_000_000, version: ${BOOK_VERSION} }`;
  checkObject(config, "config", example, "openingBankroll");
  const given: OpenBook = {
    type: "openBook",
    actor: SYSTEM,
    openingBankroll: config.openingBankroll,
    welcomeBalance: config.welcomeBalance ?? DEFAULT_WELCOME_BALANCE,
    refuseUnsafePricing: config.refuseUnsafePricing ?? false,
    ...present("rules", config.rules),
    ...present("version", config.version),
  };
  const { command, refused } = readMistakes(given, BOOK_VERSION);
  if (refused !== undefined) throw new TypeError(mistakeOf("config", refused));
  return command as OpenBook;
}

/** A negative `addBankroll` takes money out, but none that bets or margins need. */
function overdraft(state: BookState, command: Command): ShapeFault | undefined {
  if (command.type !== "addBankroll" || state.version < SINCE.mistakesRead) return undefined;
  const least = Math.min(0, 0 - freeMoneyOf(state));
  const wanted = `${least} or more, because the house has no more free money`;
  return command.amount < least ? { path: ".amount", wanted, value: command.amount } : undefined;
}

function refusalOf(command: Command, fault: ShapeFault): RejectedOutcome {
  const message = mustBe("", wantedOf(fault), fault.value).slice(1, -1);
  return hinted(rejected(invalid(fault.path.slice(1), message)), command, fault);
}

function hinted(outcome: RejectedOutcome, { type }: Command, fault: ShapeFault): RejectedOutcome {
  return { ...outcome, hint: mistakeOf(type, fault) };
}
