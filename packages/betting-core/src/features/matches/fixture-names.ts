// The names of a fixture. They may change while the sides stay, and its markets take them over.

import type { BookState } from "../../all-features/book-state.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { OUTCOMES_MAX, OUTCOMES_MIN } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { repeatedIn } from "../../kernel/games/create-game.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import { oddsChanged } from "../../kernel/games/odds-changed.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";
import { outcomeNames, questionOf } from "../../markets/market-names.ts";
import { sportOf } from "../../markets/sport.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { marketsOf } from "./markets-of.ts";

const ANSWERS_MAX = 64;

/** New names. What is left out stays. */
export interface FixtureNames {
  readonly participants?: readonly string[];
  readonly name?: string;
  readonly competition?: string;
}

export function defaultName(participants: readonly string[]): string {
  return participants.join(" – ");
}

/** A question for points needs no market, so it can name all teams of a World Cup. */
export function participantsMax({ version, seasons }: BookState, known: FixtureRecord | undefined): number {
  const isForPoints = version >= SINCE.largeQuestions && seasons.get(seasons.count)?.points !== undefined;
  return isForPoints ? ANSWERS_MAX : Math.max(OUTCOMES_MAX, known?.participants.length ?? 0);
}

/** Why no fixture can have these names. */
export function namesFault(
  { competition, participants, name }: FixtureNames,
  most: number,
): Rejection | undefined {
  if (competition === "" || name === "")
    return invalid(name === "" ? "name" : "competition", "must not be empty");
  if (participants === undefined) return undefined;
  if (!isIntegerIn(participants.length, OUTCOMES_MIN, most) || participants.includes("")) {
    return invalid("participants", `must be ${OUTCOMES_MIN} to ${most} names`);
  }
  const twice = repeatedIn(participants);
  return twice === undefined
    ? undefined
    : invalid("participants", `must all differ, but "${twice}" is there twice`);
}

/** Bets and scores name a side by its position, so nobody may come, leave or move. */
export function sidesFault(fixture: FixtureRecord, { participants }: FixtureNames): Rejection | undefined {
  const before = fixture.participants;
  const hasMoved = (name: string, position: number): boolean =>
    name !== before[position] && before.includes(name);
  if (participants === undefined || (participants.length === before.length && !participants.some(hasMoved)))
    return undefined;
  return invalid(
    "participants",
    `cannot change their number or order: the ref ${fixture.ref} has ${JSON.stringify(before)}. Use a new ref for another fixture`,
  );
}

/** Why the markets cannot have these participants. */
export function labelsFault(
  kinds: readonly MarketKind[],
  participants: readonly string[],
): Rejection | undefined {
  const twice = kinds.map((kind) => repeatedIn(outcomeNames(kind, participants))).find(Boolean);
  return twice === undefined
    ? undefined
    : invalid("participants", `would give a market two outcomes "${twice}"`);
}

/**
 * Renames a fixture, and returns the same record if nothing changes. A name that was made from the sides follows them.
 */
export function withNames(fixture: FixtureRecord, names: FixtureNames): FixtureRecord {
  const { participants = fixture.participants, competition = fixture.competition } = names;
  const isMade = fixture.name === defaultName(fixture.participants);
  const name = names.name ?? (isMade ? defaultName(participants) : fixture.name);
  const areSidesSame = participants.every((each, position) => each === fixture.participants[position]);
  return areSidesSame && name === fixture.name && competition === fixture.competition
    ? fixture
    : { ...fixture, participants: [...participants], name, competition };
}

/** Gives the markets that `old` has the names of `next`. */
export function renameMarkets(state: BookState, old: FixtureRecord, next: FixtureRecord): void {
  if (old.participants === next.participants && old.name === next.name && old.sport === next.sport) return;
  for (const { text, trading } of marketsOf(state, old)) {
    const question = questionOf(trading.kind, next.name, sportOf(next));
    const labels = outcomeNames(trading.kind, next.participants);
    if (question === text.question && labels.every((label, position) => label === text.labels[position]))
      continue;
    const renamed = state.games.change(text.id, (game) => {
      game.text = { ...game.text, question, labels };
    });
    state.events.push(oddsChanged(state, renamed));
  }
}
