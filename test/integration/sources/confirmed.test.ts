// Feeds and files against sources that are late, wrong, or disagree: real starts, and who confirms a result.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { Feed, type Match, SERVICES } from "@quorumbook/sources";
import { BEGIN, bookOnAClock, DAY, HOUR, MINUTE } from "./book-on-a-clock.ts";

const LISTED = BEGIN + 5 * DAY;
/** The match is brought forward to this time. */
const REAL = BEGIN + 4 * DAY;
const [A, B, ODDS] = ["openligadb", "football-data", "odds-api"];
const reason = "A test";

const startOf = (at: number) => ({
  at,
  day: new Date(at).toISOString().slice(0, 10),
  isExact: true,
  isWholeDay: false,
});
const row = (at: number, more: Partial<Match> = {}): Match => ({
  place: "match 1",
  competition: "League",
  round: "1",
  participants: ["North", "South"],
  start: startOf(at),
  ...more,
});
const played = (at: number, home: number, more: object = { halfTime: [0, 0] }) =>
  row(at, { result: { state: "final", score: [home, 0], ...more } });

async function following(
  options: Parameters<typeof bookOnAClock>[0] = {},
  confirmResults?: "twoSources" | "person",
) {
  const book = await bookOnAClock(options);
  onTestFinished(() => book[Symbol.asyncDispose]());
  if (confirmResults !== undefined) await book.commands.setRules({ confirmResults, reason });
  const { book: state } = book.node.node.services.machine;
  const rows = new Map<string, readonly Match[]>();
  const feeds = new Map<string, Feed>();
  const feedOf = (name: string): Feed => {
    const [serviceName, competition = "league"] = name.split(":");
    const listing = () =>
      ({ format: "", origin: "published", sport: "football", hasHalfTime: true, notes: [] }) as const;
    const service = {
      ...SERVICES.find((one) => one.name === serviceName)!,
      ask: async () => ({ ...listing(), matches: rows.get(name) ?? [] }),
    };
    const settings = { competition, url: book.url, days: 14, inPlay: false, everyMs: 6 * DAY };
    feeds.set(
      name,
      feeds.get(name) ??
        new Feed(book.commands, { ...settings, service, say: () => undefined, now: Date.now }),
    );
    return feeds.get(name)!;
  };
  const at = (time: number) => book.advance(time - Date.now());
  /** Each source gives its rows once. */
  async function once(answers: Record<string, Match | readonly Match[]>) {
    for (const [name, answer] of Object.entries(answers)) rows.set(name, [answer].flat());
    await Promise.all(Object.keys(answers).map((name) => feedOf(name).round()));
    return state.fixture(1)!;
  }
  return {
    ...book,
    state,
    at,
    once,
    /** Each source keeps to its rows for ten minutes. */
    async say(answers: Parameters<typeof once>[0]) {
      for (let round = 0; round < 2; round++) {
        await once(answers);
        book.advance(5 * MINUTE);
      }
      return once(answers);
    },
    restart: () => feeds.clear(),
    /** Ann bets on the home side at each of these times. */
    async bets(...times: number[]) {
      // The leader prices a new model in an entry of its own.
      while (state.fixture(1)?.main?.status === "suspended") await setImmediate();
      for (const time of times) {
        at(time);
        const slip = { gameId: 1, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" };
        expect((await book.node.post("/api/bets", slip, { as: "ann", key: `bet-at-${time}` })).status).toBe(
          201,
        );
      }
    },
    statuses: () =>
      state
        .bets({})
        .items.map(({ status }) => status)
        .toReversed()
        .join(),
    proposals: () => state.feeds().flatMap(({ proposals = [] }) => proposals),
    waiting: () => state.feeds().flatMap(({ waiting }) => waiting.map((one) => one.reason)),
  };
}

const PRICED = { markets: [{ type: "1x2", odds: [2, 3.4, 3.8] }] };

/** The match is offered for its listed day. One bet comes just before its real start, and one at it. */
async function broughtForward(...settings: Parameters<typeof following>) {
  const book = await following(...settings);
  await book.once({ [A]: row(LISTED, PRICED) });
  await book.bets(REAL - 1, REAL);
  book.at(REAL + 3 * HOUR);
  return book;
}

test("a match that was brought forward pays no late bet, and a corrected start restores it", async () => {
  const book = await broughtForward();
  await book.once({ [A]: played(REAL, 1) });
  expect(book.statuses()).toBe("open,open");
  expect(await book.say({ [A]: played(REAL, 1) })).toMatchObject({ state: "final", realStart: { at: REAL } });
  expect(
    book.state.bets({}).items.map(({ corrections }) => corrections?.map(({ amount }) => amount)),
  ).toEqual([[100], undefined]);
  expect([book.statuses(), book.waiting()]).toEqual(["won,void", []]);
  book.restart();
  await book.once({ [A]: played(REAL + MINUTE, 1) });
  expect(book.statuses()).toBe("won,void");
  await book.say({ [A]: played(REAL + MINUTE, 1) });
  expect(book.statuses()).toBe("won,won");
});

test("one source alone voids no bet that has its result, and two do", async () => {
  const book = await following();
  await book.once({ [A]: row(LISTED, PRICED) });
  await book.bets(LISTED - MINUTE);
  book.at(LISTED + 3 * HOUR);
  await book.say({ [A]: played(LISTED, 0) });
  const edited = played(LISTED - 2 * MINUTE, 0);
  await book.say({ [A]: edited, [`${A}:again`]: edited });
  expect([book.statuses(), book.waiting()[0]]).toEqual([
    "lost",
    expect.stringMatching(/voids 1 late bet, but the match is settled$/),
  ]);
  await book.say({ [A]: edited, [B]: edited });
  expect(book.statuses()).toBe("void");
});

test("one source alone undoes no cash-out", async () => {
  const book = await following();
  await book.once({ [A]: row(LISTED, PRICED) });
  await book.bets(REAL - 1);
  book.at(REAL);
  await book.node.post(
    "/api/bets/1/cash-out",
    { price: 1, accept: "any" },
    { as: "ann", key: "a-late-sale" },
  );
  book.at(LISTED + 3 * HOUR);
  expect((await book.say({ [A]: played(REAL, 1) })).state).toBe("scheduled");
  expect([book.statuses(), book.waiting()]).toEqual([
    "cashedOut",
    [expect.stringMatching(/it undoes a cash-out$/)],
  ]);
});

test("a source that moves its start a little does not open a match that a person has seen begin", async () => {
  const book = await broughtForward();
  const { ref } = book.state.fixture(1)!;
  await book.run(["real-start", ref, new Date(REAL).toISOString(), "--yes"]);
  expect(await book.say({ [A]: row(LISTED + MINUTE, PRICED) })).toMatchObject({
    startsAt: REAL,
    main: { status: "closed" },
  });
  book.at(LISTED + 3 * HOUR);
  await book.say({ [A]: played(LISTED + MINUTE, 1) });
  expect([book.statuses(), book.waiting()]).toEqual(["won,void", []]);
});

test("where two sources must agree, one alone postpones nothing, so no bet lapses", async () => {
  const book = await following({}, "twoSources");
  const postponed = row(LISTED, { result: { state: "postponed" } });
  await book.once({ [A]: row(LISTED, PRICED) });
  expect(await book.say({ [A]: postponed })).toMatchObject({ state: "scheduled", suspension: {} });
  expect(book.proposals()).toMatchObject([{ kind: "result", facts: { state: "postponed" } }]);
  expect((await book.say({ [A]: postponed, [B]: postponed })).state).toBe("postponed");
  expect([book.proposals(), book.waiting()]).toEqual([[], []]);
});

test("a result without a time of day waits for a person if bets came after that whole day", async () => {
  const book = await broughtForward();
  const start = { ...startOf(REAL - 36 * HOUR), isExact: false, isWholeDay: true };
  await book.say({ [A]: { ...played(REAL, 1), start, isProvisional: true } });
  expect([book.statuses(), book.proposals()]).toMatchObject([
    "open,open",
    [{ kind: "start", startsAt: REAL - 12 * HOUR }],
  ]);
});

test("a day without a time voids nothing, and a time that comes after the result is a proposal", async () => {
  const book = await broughtForward();
  const start = { ...startOf(REAL - 12 * HOUR), isExact: false, isWholeDay: true };
  await book.say({ [A]: { ...played(REAL, 1), start, isProvisional: true } });
  expect(book.statuses()).toBe("won,won");
  await book.say({ [A]: played(REAL, 1) });
  expect([book.statuses(), book.proposals()]).toMatchObject(["won,won", [{ kind: "start", startsAt: REAL }]]);
});

test("with two admins the start is a proposal, and the result waits for it", async () => {
  const book = await broughtForward({ secondPerson: ["void"] });
  expect((await book.say({ [A]: played(REAL, 1) })).state).toBe("scheduled");
  expect(book.proposals()).toMatchObject([
    {
      kind: "start",
      startsAt: REAL,
      reason: expect.stringMatching(/voids 1 late bet, but that needs two admins$/),
    },
  ]);
  const { ref } = book.state.fixture(1)!;
  const { error } = await book.run(["real-start", ref, new Date(REAL).toISOString(), "--yes"]);
  const [, approval = String(error)] = /--approval (\S+)/.exec(String(error)) ?? [];
  expect((await book.run(["approve", approval, "--yes"], {}, "bob")).error, approval).toBeUndefined();
  expect([book.statuses(), book.proposals(), book.waiting()]).toEqual(["open,void", [], []]);
  await book.say({ [A]: played(REAL - HOUR, 1) });
  expect(book.statuses()).toBe("won,void");
});

test("where two sources must agree, one alone voids nothing, and the later of their starts counts", async () => {
  const book = await broughtForward({}, "twoSources");
  await book.say({ [A]: played(REAL - 10 * MINUTE, 1) });
  expect([book.statuses(), book.proposals()]).toMatchObject(["open,open", [{ kind: "start" }]]);
  await book.say({ [A]: played(REAL - 10 * MINUTE, 1), [B]: played(REAL - HOUR, 1) });
  expect(book.statuses()).toBe("open,open");
  for (let count = 0; count < 2; count++)
    await book.say({ [A]: played(REAL - 10 * MINUTE, 1), [B]: played(REAL, 1) });
  expect([book.statuses(), book.waiting()]).toEqual(["won,void", []]);
});

test("one source does not undo the start of another", async () => {
  const book = await broughtForward();
  await book.say({ [A]: played(REAL, 1) });
  await book.say({ [B]: played(REAL + HOUR, 1) });
  expect([book.statuses(), book.waiting()]).toEqual([
    "won,void",
    [expect.stringMatching(/restores 1 bet, but openligadb:league has another start$/)],
  ]);
});

test("a result from before the start is never paid, also after a restart, and a later one is", async () => {
  const book = await following();
  await book.once({ [A]: row(LISTED, PRICED) });
  expect(await book.say({ [A]: played(LISTED, 5) })).toMatchObject({ state: "scheduled", suspension: {} });
  book.restart();
  book.at(LISTED + 3 * HOUR);
  expect((await book.say({ [A]: played(LISTED, 5) })).state).toBe("scheduled");
  expect(book.waiting()).toEqual(["the source had a result before the match began: final 5-0 (0-0)"]);
  expect((await book.say({ [A]: played(LISTED, 1) })).facts?.score).toEqual([1, 0]);
});

test("no score counts before the match begins, and no result before it can have ended", async () => {
  const book = await following();
  await book.once({ [A]: row(LISTED, PRICED) });
  const early = await book.once({ [A]: row(LISTED, { live: { phase: "playing", score: [1, 0] } }) });
  expect([early.live, early.suspension?.reason]).toEqual([undefined, "The data feed is being checked"]);
  book.at(LISTED + 90 * MINUTE - 1);
  expect((await book.say({ [A]: played(LISTED, 1) })).state).toBe("scheduled");
  book.advance(1);
  expect((await book.once({ [A]: played(LISTED, 1) })).state).toBe("final");
});

test("a changed result reaches the desk after 400 days, and stays there when the source drops the match", async () => {
  const book = await following();
  await book.once({ [A]: row(LISTED, PRICED) });
  book.at(LISTED + 3 * HOUR);
  await book.say({ [A]: played(LISTED, 1) });
  book.advance(400 * DAY);
  await book.once({ [A]: played(LISTED, 2) });
  await book.once({ [A]: [] });
  const [proposal] = book.proposals();
  expect([proposal, book.waiting()]).toMatchObject([
    { kind: "correction", facts: { score: [2, 0] } },
    ["the source now has another result: final 2-0 (0-0)"],
  ]);
  await book.commands.recordFacts(1, JSON.parse(JSON.stringify(proposal?.facts)), { reason });
  expect([book.proposals(), book.waiting()]).toEqual([[], []]);
});

test("two feeds meet in one fixture, and pay only what both say", async () => {
  const book = await following({}, "twoSources");
  await book.say({ [A]: row(LISTED, PRICED), [B]: row(LISTED + HOUR, PRICED) });
  expect(book.state.fixtures({}).items).toMatchObject([{ startsAt: LISTED, feed: { name: `${A}:league` } }]);
  book.at(LISTED + 4 * HOUR);
  const states = [];
  for (const answers of [
    { [A]: played(LISTED, 3) },
    { [`${A}:again`]: played(LISTED, 3) },
    { [`${A}:again`]: [], [A]: played(LISTED, 3), [B]: played(LISTED, 1, {}) },
  ])
    states.push((await book.say(answers)).state);
  expect(states).toEqual(["scheduled", "scheduled", "scheduled"]);
  expect(book.waiting()).toContain("the source has final 1-0, but openligadb:league has another result");
  expect((await book.say({ [A]: played(LISTED, 1), [B]: played(LISTED, 1, {}) })).facts).toEqual({
    state: "final",
    score: [1, 0],
  });
  await book.say({ [A]: played(LISTED, 1) });
  expect(book.proposals()).toMatchObject([{ kind: "addition", facts: { halfTime: [0, 0] } }]);
  expect((await book.say({ [B]: played(LISTED, 1) })).facts?.halfTime).toEqual([0, 0]);
});

test("where a person must confirm, even two sources only propose", async () => {
  const book = await following({}, "person");
  await book.once({ [A]: row(LISTED, PRICED) });
  book.at(LISTED + 3 * HOUR);
  const fixture = await book.say({ [A]: played(LISTED, 1), [B]: played(LISTED, 1) });
  expect([fixture.state, fixture.live, book.proposals().length]).toEqual(["scheduled", undefined, 2]);
  expect((await book.run(["feeds"])).out).toContain(
    "the source has final 1-0 (0-0), but a person must confirm it",
  );
});

test("a provisional match closes early, and the feed with the better start or with odds takes the lead", async () => {
  const book = await following();
  const stale = [row(BEGIN - 20 * DAY, { round: "0" }), row(LISTED, PRICED)];
  expect(await book.once({ [A]: stale })).toMatchObject({
    provisional: true,
    main: { closesAt: LISTED - 2 * DAY },
  });
  expect((await book.run(["feeds"])).out).toContain(
    "openligadb:league: 1 result is overdue, since 2026-11-02.",
  );
  const confirmed = await book.say({ [A]: stale, [B]: row(LISTED + HOUR, PRICED) });
  expect(confirmed).toMatchObject({
    main: { closesAt: LISTED + HOUR },
    feed: { name: `${B}:league`, byHand: [] },
  });
  expect((await book.once({ [ODDS]: row(LISTED + HOUR) })).feed?.name).toBe(`${B}:league`);
  await book.once({ [ODDS]: row(LISTED + HOUR, PRICED) });
  book.at(LISTED + 30 * DAY);
  expect((await book.once({ [B]: row(LISTED + HOUR) })).feed?.name).toBe(`${ODDS}:league`);
});

function sheet(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), "sheet-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "sheet.csv"), text);
  return join(folder, "sheet.csv");
}

test("a sheet's start that is to be confirmed is provisional, and its results void late bets first", async () => {
  const book = await following();
  const run = async (command: string, time: string, more: string) => {
    const file = sheet(`date,time,home,away,${more.replace("\n", `\n2026-11-27,${time},North,South,`)}`);
    const { out } = await book.run([command, file, "--zone", "UTC", "--dry-run"]);
    expect((await book.run([command, file, "--zone", "UTC", "--yes"])).error).toBeUndefined();
    return out;
  };
  const odds = "1,x,2\n2,3.4,3.8";
  expect(await run("import", "TBC", odds)).toContain("its start is not confirmed");
  await run("import", "18:00", odds);
  expect(book.state.fixture(1)?.provisional).toBeUndefined();
  await book.bets(LISTED - 1, LISTED);
  book.advance(DAY);
  expect(await run("scores", "12:00", "score\n1-0")).toContain(
    "its start at 2026-11-27 12:00 UTC voids 1 late bet first",
  );
  expect(book.statuses()).toBe("won,void");
});

test("a file with the old start neither opens a match again nor restores its late bets", async () => {
  const book = await following();
  const run = (command: string, more: string) => {
    const file = sheet(`id,date,time,home,away,${more.replace("\n", "\nm1,2026-11-27,12:00,North,South,")}`);
    return book.run([command, file, "--zone", "UTC", "--yes"]);
  };
  await run("import", "1,x,2\n2,3.4,3.8");
  await book.bets(LISTED - 5 * HOUR);
  const { ref } = book.state.fixture(1)!;
  await book.run(["real-start", ref, new Date(LISTED - 6 * HOUR).toISOString(), "--yes"]);
  expect((await run("import", "1,x,2\n2,3.4,3.8")).out).toContain("0 changed, 1 same");
  expect(book.state.fixture(1)?.main?.status).toBe("closed");
  book.advance(DAY);
  await run("scores", "score\n1-0");
  expect([book.state.fixture(1)?.state, book.statuses()]).toEqual(["final", "void"]);
});

test("--regular-time takes an early score only from a calendar, not before its start, and with a warning", async () => {
  const book = await following();
  const match = { round: "1", date: "2026-11-27", time: "12:00", team1: "North", team2: "South" };
  const published = (more = {}) =>
    sheet(JSON.stringify({ name: "League", matches: [{ ...match, ...more }] }));
  const event = "UID:1\nSUMMARY:North 1-0 South\nDTSTART:20261127T120000Z";
  const calendar = sheet(
    `BEGIN:VCALENDAR\nX-WR-CALNAME:League\nBEGIN:VEVENT\n${event}\nEND:VEVENT\nEND:VCALENDAR`,
  );
  const scores = async (file: string) => {
    const words = ["scores", file, "--zone", "UTC", "--regular-time"];
    expect((await book.run([...words, "--dry-run"])).out).toContain("cannot have ended yet");
    await book.run([...words, "--yes"]);
    return book.state.fixture(1)?.state;
  };
  await book.run(["import", published(), "--zone", "UTC", "--yes"]);
  book.at(LISTED - 1);
  expect(await scores(calendar)).toBe("scheduled");
  book.at(LISTED + 30 * MINUTE);
  expect(await scores(published({ score: { ft: [1, 0] } }))).toBe("scheduled");
  expect(await scores(calendar)).toBe("final");
});

test("a file suspends a match that is not played", async () => {
  const book = await following();
  for (const away of ["South", "South (w/o)"])
    await book.run([
      "import",
      sheet(`date,time,home,away,1,x,2\n2026-11-27,12:00,North,${away},2,3.4,3.8`),
      "--zone",
      "UTC",
      "--yes",
    ]);
  expect(book.state.fixture(1)?.suspension).toMatchObject({ reason: "The match is called off" });
});

test("a feed leaves a person's start and result alone, also after a restart, and proposes only its own change", async () => {
  const book = await following();
  const { ref } = await book.once({ [A]: row(LISTED, PRICED) });
  const startsAt = new Date(LISTED - HOUR).toISOString();
  await book.commands.importFixtures([
    { ref, competition: "League", participants: ["North", "South"], startsAt },
  ]);
  book.at(LISTED - 50 * MINUTE);
  await book.node.catchUp();
  book.restart();
  expect(await book.say({ [A]: row(LISTED, PRICED) })).toMatchObject({
    startsAt: LISTED - HOUR,
    main: { status: "closed" },
  });
  book.at(LISTED + 3 * HOUR);
  await book.say({ [A]: played(LISTED, 1) });
  await book.commands.recordFacts(1, { state: "final", score: [2, 0], partial: true }, { reason });
  book.restart();
  expect([(await book.say({ [A]: played(LISTED, 1) })).facts?.score, book.proposals()]).toEqual([[2, 0], []]);
  expect((await book.say({ [A]: played(LISTED, 3) })).facts?.score).toEqual([2, 0]);
  expect(book.proposals()).toMatchObject([{ kind: "correction", facts: { score: [3, 0] } }]);
});
