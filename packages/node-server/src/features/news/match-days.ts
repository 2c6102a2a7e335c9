// The days of which members are reminded, by the club's calendar.
import { hash } from "node:crypto";
import { type Book, type UserId, unixMillis } from "@quorumbook/betting-core";
import { timeToWire } from "../../contract/times.ts";
import { dayReader } from "../club/weeks.ts";
import { DAY_MS, dayToWire } from "../profit-by-day/days.ts";

export const REMINDER_MS = DAY_MS;
/** No market closes earlier before its match, by far. */
export const AHEAD_MS = 7 * DAY_MS;
const NAMES_MAX = 10;

/** When the match stops taking picks, or bets in a season for money. Undefined if it takes none. */
export function closingOf(book: Book, fixtureId: number): number | undefined {
  const match = book.fixture(fixtureId);
  const { points } = book.club;
  if (points.gameOf() !== undefined)
    return points.openedIn(fixtureId) && match?.state === "scheduled" ? match.startsAt : undefined;
  if (match?.main?.status !== "open") return undefined;
  // With a provisional start, betting ends days before the match.
  return Math.min(match.main.closesAt ?? match.startsAt, match.startsAt);
}

/** Looks at the matches that close today or tomorrow. A book in which money moves reminds nobody. */
export function matchDays(book: Book, now: number) {
  const dayOf = dayReader(book.rules().timeZone);
  const today = dayOf(now);
  const open = (book.club.isPlayMoney ? book.club.matches() : [])
    .filter(({ state, startsAt }) => state === "scheduled" && startsAt > now && startsAt <= now + AHEAD_MS)
    .map(({ id }) => ({ id, closesAt: closingOf(book, id) ?? 0 }))
    .filter(({ closesAt }) => closesAt > now && dayOf(closesAt) <= today + 1)
    .sort((one, other) => one.closesAt - other.closesAt || one.id - other.id);
  const days = [today, today + 1].flatMap((day) => {
    const matches = open.filter(({ closesAt }) => dayOf(closesAt) === day);
    const dueAt = (matches[0]?.closesAt ?? Number.POSITIVE_INFINITY) - REMINDER_MS;
    if (dueAt > now) return [];
    const date = dayToWire(day);
    const id = `${date}-${hash("sha256", matches.map((match) => match.id).join()).slice(0, 12)}`;
    return [{ id, date, today: dayToWire(today), dueAt: timeToWire(unixMillis(dueAt)) }];
  });
  return {
    days,
    /** Undefined unless a match of that day lacks the member's pick or bet. A day has one message, so it covers both days. */
    lackingOf(userId: UserId, date: string) {
      const { points } = book.club;
      const bets = points.gameOf() === undefined ? book.club.openMatchesOf(userId) : undefined;
      const lacking = open.filter(({ id }) => (bets ? !bets.has(id) : points.lacksPick(userId, id, now)));
      const [first] = lacking;
      if (!first || !lacking.some(({ closesAt }) => dayToWire(dayOf(closesAt)) === date)) return undefined;
      return {
        isPick: bets === undefined,
        count: lacking.length,
        names: lacking.slice(0, NAMES_MAX).flatMap(({ id }) => book.fixture(id)?.name ?? []),
        closesAt: timeToWire(unixMillis(first.closesAt)),
      };
    },
  };
}
