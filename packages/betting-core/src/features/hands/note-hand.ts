// Notes who has touched the prices of a match. All commands pass here, so no feature has to remember it.

import { SYSTEM } from "../../base/units.ts";
import type { DeclaredCommand } from "../../dispatch/declared.ts";
import type { AcceptedOutcome } from "../../outcomes.ts";
import type { BookState } from "../../state/book-state.ts";
import type { Hand } from "../../state/tables/hands-table.ts";
import type { FromFeed } from "../games/follow-fixture.ts";

/** A match with more hands than this counts as priced by anybody. */
const HANDS_MAX = 16;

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

/** Call it for an accepted command. A match keeps its row while the rule is off, so that no hand is missed. */
export function noteHand(state: BookState, command: DeclaredCommand, outcome: AcceptedOutcome): void {
  const { hands, games, rules } = state;
  const isOn =
    rules?.pendingMoney === true || rules?.reviewGains === true || rules?.reviewProfit !== undefined;
  if (outcome.type === "putFixture" && outcome.result === "created" && isOn) hands.put(outcome.fixtureId, []);
  const touched = hands.count === 0 || command.actor === SYSTEM ? undefined : touchedBy(command, outcome);
  if (touched === undefined || ("gameId" in touched && games.isArchived(touched.gameId))) return;
  const fixture = "gameId" in touched ? games.get(touched.gameId)?.desk?.fixture : touched.fixtureId;
  const known = fixture ? hands.get(fixture) : undefined;
  if (fixture === undefined || known === undefined) return;
  const byKey = (command as FromFeed).byKey === true;
  const own = known.find((hand) => hand.by === command.actor && hand.byKey === byKey);
  const before = own === undefined ? [] : own.games;
  if (before === null || ("gameId" in touched && before.includes(touched.gameId))) return;
  const hand: Hand = {
    by: command.actor,
    byKey,
    games: "gameId" in touched ? [...before, touched.gameId] : null,
  };
  const all = [...known.filter((each) => each !== own), hand];
  if (all.length > HANDS_MAX) hands.remove(fixture);
  else hands.put(fixture, all);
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
