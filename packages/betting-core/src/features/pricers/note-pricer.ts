// Notes who has touched the prices of a match. All commands pass here, so no feature has to remember it.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import type { DeclaredCommand } from "../../all-features/declared.ts";
import type { AcceptedOutcome } from "../../all-features/outcomes.ts";
import type { FollowUp } from "../../kernel/apply/follow-ups.ts";
import { SYSTEM } from "../../kernel/base/units.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import type { Pricer } from "./pricers-table.ts";

/** A match with more pricers than this counts as priced by anybody. */
const PRICERS_MAX = 16;

/** These touch the match or the market that they name, if they change it. */
const TOUCHING_A_MATCH = [
  "setLive",
  "setModel",
  "setControl",
  "recordStart",
  "renameFixture",
  "withdrawRunner",
  "changeFixture",
  "recordFacts",
] as const;
const TOUCHING_A_MARKET = ["releasePrices", "rescheduleGame", "resumeGame", "withdrawOutcome"] as const;

type Touched = { readonly fixtureId: number } | { readonly gameId: number };

/** Notes who has touched the prices of a match. */
export const NOTE_PRICERS: FollowUp<BookState, Command> = {
  followsBets: false,
  isDue: (_state, _command, applied) => !applied.replayed,
  run(state, command, applied) {
    if (command.type !== "placeBet" && applied.outcome.status === "accepted")
      notePricer(state, command, applied.outcome as AcceptedOutcome);
    return applied;
  },
};

/** A match keeps its row while the rule is off, so that no pricer is missed. */
function notePricer(state: BookState, command: DeclaredCommand, outcome: AcceptedOutcome): void {
  const { pricers, games, rules } = state;
  const isOn =
    rules?.pendingMoney === true ||
    rules?.reviewGains === true ||
    state.cashierHooks.boundsProfit.some((hook) => hook(state));
  if (outcome.type === "putFixture" && outcome.result === "created" && isOn)
    pricers.put(outcome.fixtureId, []);
  const touched = pricers.count === 0 || command.actor === SYSTEM ? undefined : touchedBy(command, outcome);
  if (touched === undefined || ("gameId" in touched && games.isArchived(touched.gameId))) return;
  const fixture = "gameId" in touched ? games.get(touched.gameId)?.trading?.fixture : touched.fixtureId;
  const known = fixture ? pricers.get(fixture) : undefined;
  if (fixture === undefined || known === undefined) return;
  const byKey = (command as FromFeed).byKey === true;
  const own = known.find((pricer) => pricer.by === command.actor && pricer.byKey === byKey);
  const before = own === undefined ? [] : own.games;
  if (before === null || ("gameId" in touched && before.includes(touched.gameId))) return;
  const pricer: Pricer = {
    by: command.actor,
    byKey,
    games: "gameId" in touched ? [...before, touched.gameId] : null,
  };
  const all = [...known.filter((each) => each !== own), pricer];
  if (all.length > PRICERS_MAX) pricers.remove(fixture);
  else pricers.put(fixture, all);
}

/** What the command has given other prices, or has let sell at its old ones. Stops and results do neither. */
function touchedBy(command: DeclaredCommand, outcome: AcceptedOutcome): Touched | undefined {
  if (outcome.type === "putFixture")
    return outcome.result === "same" ? undefined : { fixtureId: outcome.fixtureId };
  // These two also count if they only make what stands last longer.
  if (command.type === "setPrices") return { gameId: command.gameId };
  if (command.type === "setLive" && command.live !== undefined) return { fixtureId: command.fixtureId };
  if ("changed" in outcome && !outcome.changed) return undefined;
  if (command.type === "changeFixture" && command.to !== "open") return undefined;
  if (command.type === "recordFacts" && !["halfTime", "postponed"].includes(command.facts.state))
    return undefined;
  if (isOneOf(TOUCHING_A_MATCH, command)) return { fixtureId: command.fixtureId };
  return isOneOf(TOUCHING_A_MARKET, command) ? { gameId: command.gameId } : undefined;
}

function isOneOf<Type extends DeclaredCommand["type"]>(
  types: readonly Type[],
  command: DeclaredCommand,
): command is Extract<DeclaredCommand, { readonly type: Type }> {
  return types.some((type) => type === command.type);
}
