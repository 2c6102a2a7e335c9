// What an import says about a fixture besides its names and markets: times, sport, card numbers and colours.

import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { sportOf } from "../../markets/sport.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";
import { isReported } from "../fixtures/fixture-life.ts";
import { amended, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { isKit } from "../teams/looks.ts";
import type { PutFixture } from "./put-fixture.ts";

const DELAY_MS_MAX = 30_000;
const NUMBER_MAX = 999;

export function detailsFault(command: PutFixture): Rejection | undefined {
  const { delayMs = 0, startsAt, closesAt, participants, numbers, colours } = command;
  if (!isIntegerIn(delayMs, 0, DELAY_MS_MAX)) return invalid("delayMs", `must be 0 to ${DELAY_MS_MAX}`);
  if (closesAt !== undefined && closesAt <= startsAt) return invalid("closesAt", "must be after startsAt");
  const count = participants.length;
  const areNumbers = (list: readonly number[]): boolean =>
    list.length === count &&
    new Set(list).size === count &&
    list.every((each) => isIntegerIn(each, 0, NUMBER_MAX));
  if (numbers !== undefined && !areNumbers(numbers))
    return invalid(
      "numbers",
      `must be ${count} different numbers up to ${NUMBER_MAX}, one for each participant`,
    );
  return colours === undefined || (colours.length === count && colours.every(isKit))
    ? undefined
    : invalid("colours", "must have a list of up to two colours such as #ef0107 for each participant");
}

/**
 * No import moves a real start, or it would open a match that has begun. A feed's import goes on without its start.
 * A postponed match needs a new one.
 */
export function keepingRealStart(
  fixture: FixtureRecord | undefined,
  command: PutFixture,
): PutFixture | Rejection {
  if (fixture?.realStart === undefined || command.startsAt === fixture.startsAt) return command;
  if (isOver(fixture) || fixture.facts?.state === "postponed") return command;
  return command.feed === undefined
    ? invalid("startsAt", "differs from the real start that is recorded; correct that one instead")
    : amended(command, { startsAt: fixture.startsAt, provisional: undefined });
}

/**
 * Gives a fixture the command's times, and returns the same record if nothing changes. A new start takes back a
 * postponement, and is confirmed unless the command says otherwise.
 */
export function withTimes(
  fixture: FixtureRecord,
  command: Pick<PutFixture, "startsAt" | "inPlay" | "delayMs" | "closesAt" | "provisional">,
): FixtureRecord {
  const { startsAt, inPlay = fixture.inPlay, delayMs = fixture.delayMs } = command;
  const isMoved = startsAt !== fixture.startsAt;
  // An end of play that the new start has passed belongs to the old start.
  const isEndPassed = !isReported(fixture) && startsAt >= (fixture.closesAt ?? 0);
  const closesAt = command.closesAt ?? (isEndPassed ? undefined : fixture.closesAt);
  // A match that has been reported can only be confirmed, so an old file is no error.
  const isAsked = command.provisional === true && isReported(fixture) ? undefined : command.provisional;
  const provisional = (isAsked ?? (!isMoved && fixture.provisional)) || undefined;
  const times = { startsAt, inPlay, delayMs, closesAt, provisional };
  if ((Object.keys(times) as (keyof typeof times)[]).every((name) => times[name] === fixture[name]))
    return fixture;
  const facts = isMoved && fixture.facts?.state === "postponed" ? null : fixture.facts;
  return amended(fixture, { ...times, facts, realStart: isMoved ? undefined : fixture.realStart });
}

/** Gives a fixture the command's sport, card numbers and colours, and returns the same record if nothing changes. */
export function withDetails(fixture: FixtureRecord, command: PutFixture): FixtureRecord {
  const { sport = sportOf(fixture), numbers = fixture.numbers, colours = fixture.colours } = command;
  const isSame = JSON.stringify([numbers, colours]) === JSON.stringify([fixture.numbers, fixture.colours]);
  if (isSame && sport === sportOf(fixture)) return fixture;
  return amended(fixture, { sport, numbers: numbers?.slice(), colours: colours?.map((kit) => [...kit]) });
}
