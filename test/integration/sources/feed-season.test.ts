// A feed runs a season against a service that does everything wrong that real ones do.
import { expect, test } from "vitest";
import { Feed, listFixtures, SERVICES } from "@quorumbook/sources";
import { BEGIN, bookOnAClock, DAY, HOUR, MINUTE } from "./book-on-a-clock.ts";
import { localService, type Reply } from "./local-service.ts";

const MATCH_DAYS = process.env["QUORUMBOOK_NIGHTLY"] ? 38 : 4;
const FATES = [
  "plain",
  "earlier",
  "later",
  "renamed",
  "postponed",
  "shootOut",
  "cancelled",
  "awarded",
] as const;
const QUOTA = 500;
const KEY = "secret-key";

const matches = Array.from({ length: MATCH_DAYS * 4 }, (_, at) => ({
  id: 1000 + at,
  fate: FATES[at % FATES.length]!,
  planned: BEGIN + (2 + 3 * Math.floor(at / 4)) * DAY + (at % 2) * 2 * HOUR,
  score: at % FATES.length === 5 ? [1, 1] : [at % 3, (at >> 1) % 4],
}));
type Match = (typeof matches)[number];

/** What is true of a match at a moment. */
function stateOf({ id, fate, planned, score }: Match, now: number) {
  const hasNews = now > planned - DAY;
  const moved = { earlier: -5 * HOUR, later: 26 * HOUR, postponed: now > planned + 3 * DAY ? 6 * DAY : 0 };
  const start = planned + (hasNews ? (moved[fate as keyof typeof moved] ?? 0) : 0);
  const isOff =
    hasNews && (fate === "cancelled" || fate === "awarded" || (fate === "postponed" && start === planned));
  const status = isOff ? fate : now < start ? "timed" : now < start + 2 * HOUR ? "playing" : "finished";
  const sides = [fate === "renamed" && hasNews ? `Athletic ${id}` : `Zenith ${id}`, `Albion ${id}`];
  return {
    start: new Date(start).toISOString(),
    status,
    sides,
    score: status === "playing" ? [0, 0] : score,
  };
}

function footballData(url: URL, now: number): unknown {
  expect(url.pathname).toBe("/v4/competitions/PL/matches");
  const statuses = { timed: "TIMED", playing: "IN_PLAY", finished: "FINISHED" };
  const items = matches.map((match) => {
    const { start, status, sides, score } = stateOf(match, now);
    const goals = (more: number) => ({ home: score[0]! + more, away: score[1] });
    const shootOut = {
      duration: "PENALTY_SHOOTOUT",
      winner: "HOME_TEAM",
      fullTime: goals(4),
      regularTime: goals(0),
    };
    const isShootOut = match.fate === "shootOut" && status === "finished";
    return {
      id: match.id,
      utcDate: start,
      status: statuses[status as keyof typeof statuses] ?? status.toUpperCase(),
      lastUpdated: new Date(now).toISOString(),
      homeTeam: { name: sides[0] },
      awayTeam: { name: sides[1] },
      score: {
        halfTime: { home: 0, away: 0 },
        ...(isShootOut ? shootOut : { duration: "REGULAR", fullTime: goals(0) }),
      },
    };
  });
  return { competition: { name: "League" }, matches: items };
}

/** It has no word for a match that is off: that one just leaves the lists. */
function oddsApi(url: URL, now: number): unknown {
  const last_update = new Date(now).toISOString();
  const shuffled = <Item>(items: Item[]) => (Math.floor(now / HOUR) % 2 === 0 ? items : items.toReversed());
  return matches.flatMap((match): object[] => {
    const { start, status, sides, score } = stateOf(match, now);
    const event = {
      id: String(match.id).padStart(32, "a"),
      sport_key: "soccer_epl",
      sport_title: "League",
      commence_time: start,
      home_team: sides[0],
      away_team: sides[1],
    };
    const outcomes = shuffled([
      { name: sides[0], price: status === "timed" ? 1.5 : 9 },
      { name: sides[1], price: 6 },
      { name: "Draw", price: 4.5 },
    ]);
    if (url.pathname.endsWith("/odds")) {
      return ["timed", "playing"].includes(status)
        ? [{ ...event, bookmakers: [{ key: "a", markets: [{ key: "h2h", last_update, outcomes }] }] }]
        : [];
    }
    const scores = shuffled(sides.map((name, side) => ({ name, score: String(score[side]) })));
    const isListed = ["playing", "finished"].includes(status) && now < Date.parse(start) + 3 * DAY;
    return isListed ? [{ ...event, completed: status === "finished", scores, last_update }] : [];
  });
}

test.each([
  ["football-data", "PL", footballData, ["awarded"]],
  ["odds-api", "soccer_epl", oddsApi, ["awarded", "cancelled"]],
])(
  "%s: every match ends settled right, or waits for a person",
  async (name, competition, answerOf, waitingFates) => {
    await using book = await bookOnAClock();
    const used = new Map<number, number>();
    let [requests, blockedUntil, tooEarly] = [0, 0, 0];
    using service = await localService((url, headers): Reply | undefined => {
      const now = Date.now();
      requests += 1;
      if (now < blockedUntil) tooEarly += 1;
      if ((url.searchParams.get("apiKey") ?? headers["x-auth-token"]) !== KEY)
        return { status: 401, body: { message: "bad key" } };
      if ((now - BEGIN) % (7 * DAY) > 6.5 * DAY) return undefined;
      if (requests % 23 === 0) {
        blockedUntil = now + 3 * HOUR;
        return { status: 429, headers: { "retry-after": "10800" }, body: { message: `Slow down, ${KEY}` } };
      }
      const month = new Date(now).getUTCMonth();
      used.set(month, (used.get(month) ?? 0) + 2);
      const quota = name === "odds-api" ? { "x-requests-remaining": String(QUOTA - used.get(month)!) } : {};
      return { headers: quota, body: answerOf(url, requests % 7 === 0 ? now - 2 * DAY : now) };
    });
    const said: string[] = [];
    const options = {
      service: SERVICES.find((one) => one.name === name)!,
      competition,
      url: service.url,
      key: KEY,
      days: 7,
      inPlay: false,
    };
    const newFeed = () =>
      new Feed(book.commands, { ...options, say: (line) => said.push(line), now: Date.now });
    const { book: state } = book.node.node.services.machine;
    let feed = newFeed();
    for (let round = 1; Date.now() < BEGIN + (3 * MATCH_DAYS + 8) * DAY; round++) {
      const { waitMs } = await feed.round();
      if (round % 50 === 0) feed = newFeed();
      book.advance(Math.max(waitMs, 110 * MINUTE));
    }
    await feed.round();

    const fixtures = await listFixtures(book.commands, {});
    const waiting = new Set(state.feeds()[0]?.waiting.map(({ ref }) => ref));
    for (const { id, fate, score } of matches) {
      const fixture = fixtures
        .filter(({ ref }) => ref.endsWith(String(id)))
        .toSorted((a, b) => a.id - b.id)
        .at(-1);
      const found = {
        fate,
        waits: waiting.has(fixture?.ref ?? ""),
        state: fixture?.state,
        score: fixture?.facts?.score,
      };
      if (waitingFates.includes(fate)) expect(found).toEqual({ fate, waits: true, state: "scheduled" });
      else
        expect(found).toEqual({
          fate,
          waits: false,
          ...(fate === "cancelled" ? { state: "abandoned" } : { state: "final", score }),
        });
      // Odds from within the match, and outcomes in another order, never reach the model.
      if (name === "odds-api") expect(fixture?.model?.from?.[0]?.odds).toEqual([1.5, 4.5, 6]);
    }
    if (name === "odds-api") expect(Math.max(...used.values())).toBeLessThanOrEqual(QUOTA);
    expect(tooEarly).toBe(0);
    expect(said.join("\n")).toContain("it answers 429: Slow down, …");
    expect(said.join("\n")).not.toContain(KEY);
  },
  MATCH_DAYS * 150_000,
);
