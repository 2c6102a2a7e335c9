// The rules of a feed, one at a time.
import { expect, test, vi } from "vitest";
import { SYSTEM } from "@quorumbook/betting-core";
import { Feed, SERVICES } from "@quorumbook/sources";
import { BEGIN, bookOnAClock, DAY, HOUR, MINUTE } from "./book-on-a-clock.ts";
import { localService, type Reply } from "./local-service.ts";

const START = new Date(BEGIN + HOUR).toISOString();
const goals = (text: string) => ({ home: Number(text[0]), away: Number(text[2]) });
const footballData = (status: string, score = "0-0", more: object = {}) => ({
  competition: { name: "League" },
  matches: [
    {
      id: 7,
      utcDate: START,
      status,
      homeTeam: { name: "North" },
      awayTeam: { name: "South" },
      score: { fullTime: goals(score), halfTime: goals("0-0") },
      ...more,
    },
  ],
});

async function following(name: string, inPlay = false, settings: Parameters<typeof bookOnAClock>[0] = {}) {
  const book = await bookOnAClock(settings);
  let reply: Reply | undefined;
  const service = await localService(() => reply);
  const found = SERVICES.find((one) => one.name === name)!;
  const options = {
    service: found,
    competition: found.competition,
    url: service.url,
    key: "k3y",
    days: 14,
    inPlay,
    say: () => undefined,
    now: Date.now,
  };
  let feed = new Feed(book.commands, options);
  return {
    ...book,
    /** The service answers this after so long. Without a body it is silent. */
    async answers(body: unknown, afterMs = 0) {
      book.advance(afterMs);
      reply = body === undefined ? undefined : { body };
      await feed.round();
      return book.fixture({});
    },
    /** So long passes without a round, and the leader ticks. */
    async waits(ms: number) {
      book.advance(ms);
      await book.node.node.services.gateway.submit({ type: "expire", actor: SYSTEM });
      return book.fixture({});
    },
    /** Another copy of the feed gets this answer. */
    async copyAnswers(body: unknown) {
      reply = { body };
      await new Feed(book.commands, options).round();
    },
    async givesBack(id: number) {
      for (const by of ["hand", "feed"] as const)
        await book.commands.call("PUT /api/fixtures/:id/control", { params: { id }, body: { by } });
    },
    restart: () => (feed = new Feed(book.commands, options)),
    waiting: () => book.node.node.services.machine.book.feeds()[0]?.waiting.map(({ reason }) => reason),
    async [Symbol.asyncDispose]() {
      service[Symbol.dispose]();
      await book[Symbol.asyncDispose]();
    },
  };
}

test("it settles on a result that it has seen twice, and never corrects one", async () => {
  await using book = await following("football-data");
  await book.answers(footballData("TIMED"));
  expect(await book.answers(footballData("FINISHED", "1-0"), 3 * HOUR)).toMatchObject({
    state: "scheduled",
    live: { phase: "ended" },
  });
  expect((await book.answers(footballData("FINISHED", "2-0"), 5 * MINUTE)).state).toBe("scheduled");
  expect((await book.answers(footballData("FINISHED", "2-0"), MINUTE)).state).toBe("scheduled");
  expect((await book.answers(footballData("FINISHED", "2-0"), 2 * MINUTE)).facts).toMatchObject({
    state: "final",
    score: [2, 0],
  });
  await book.answers(footballData("FINISHED", "2-1"), HOUR);
  expect((await book.answers(footballData("FINISHED", "2-1"), HOUR)).facts?.score).toEqual([2, 0]);
  expect(book.waiting()).toEqual(["the source now has another result: final 2-1 (0-0)"]);
  const metrics = (await book.node.get("/metrics")).text;
  expect(metrics).toMatch(/quorumbook_feed_waiting_matches\{.*feed="football-data:PL".*\} 1/);
});

test.each([
  ["while its markets wait", HOUR, "closed"],
  ["after they became void", 4 * DAY, "settled"],
])("it settles a result without half-time, and adds that score %s", async (_, laterMs, statusThen) => {
  await using book = await following("football-data");
  const { id } = await book.answers(footballData("TIMED"));
  const halfFull = async () => {
    const answer = await book.commands.fixture(id);
    return answer.ok ? answer.value.games.find(({ type }) => type === "halfFull") : undefined;
  };
  const without = footballData("FINISHED", "2-1", { score: { fullTime: goals("2-1") } });
  await book.answers(without, 3 * HOUR);
  expect(await book.answers(without, 5 * MINUTE)).toMatchObject({
    state: "final",
    main: { status: "settled" },
  });
  expect(book.waiting()).toEqual([expect.stringMatching(/^6 markets wait for the half-time score, until /)]);
  await book.waits(laterMs);
  await book.answers(footballData("FINISHED", "2-1"));
  expect((await halfFull())?.status).toBe(statusThen);
  expect((await book.answers(footballData("FINISHED", "2-1"), 5 * MINUTE)).facts?.halfTime).toEqual([0, 0]);
  expect([(await halfFull())?.grades?.indexOf("won"), book.waiting()]).toEqual([3, []]);
});

test("in play it sends no earlier phase, and a lower score only after a minute", async () => {
  await using book = await following("football-data", true);
  expect(await book.answers(footballData("TIMED"))).toMatchObject({ inPlay: true });
  await book.answers(footballData("IN_PLAY", "1-0", { minute: 60 }), 2 * HOUR);
  expect((await book.answers(footballData("IN_PLAY", "1-0", { minute: 30 }), 10_000)).live).toMatchObject({
    phase: "secondHalf",
    minute: 60,
  });
  expect(await book.answers(footballData("IN_PLAY", "0-0", { minute: 61 }), 10_000)).toMatchObject({
    live: { score: [1, 0] },
    suspension: {},
  });
  const later = await book.answers(footballData("IN_PLAY", "0-0", { minute: 62 }), MINUTE);
  expect([later.live?.score, later.suspension]).toEqual([[0, 0], undefined]);
});

const booked = (...cards: [team: number, card: string][]) =>
  footballData("IN_PLAY", "0-0", {
    minute: 60,
    homeTeam: { id: 1, name: "North" },
    awayTeam: { id: 2, name: "South" },
    bookings: cards.map(([id, card]) => ({ team: { id }, card })),
  });

test("under the rule inPlay it sends its lag and the red cards, and fewer cards only after a minute", async () => {
  await using book = await following("football-data", true);
  await book.answers(footballData("TIMED"));
  expect((await book.answers(booked([2, "RED"]), 2 * HOUR)).cards).toBeUndefined();
  await book.commands.setRules({ inPlay: { feedLagMs: 0 }, reason: "A test" });
  for (const unclear of [booked(), booked([3, "RED"])])
    expect(await book.answers(unclear)).toMatchObject({ betDelayMs: 60_000, live: { cardsUnknown: true } });
  const carded = await book.answers(booked([1, "YELLOW"], [2, "YELLOW_RED"]));
  expect([carded.live?.redCards, carded.live?.cardsUnknown]).toEqual([[0, 1], undefined]);
  expect(await book.answers(booked([1, "YELLOW"]), 10_000)).toMatchObject({
    cards: [{ side: 2 }],
    suspension: {},
  });
  const later = await book.answers(booked([1, "YELLOW"]), MINUTE);
  expect([later.cards, later.suspension]).toEqual([undefined, undefined]);
});

test("silence suspends its matches, also after a restart, and it resumes only its own suspension", async () => {
  await using book = await following("football-data");
  const { id } = await book.answers(footballData("TIMED"));
  book.restart();
  await book.answers(undefined, 5 * MINUTE);
  expect((await book.waits(4 * MINUTE)).suspension).toBeUndefined();
  book.restart();
  await book.answers(undefined);
  expect((await book.waits(MINUTE)).suspension).toMatchObject({ reason: "The data feed is silent" });
  expect((await book.answers(footballData("TIMED"))).suspension).toBeUndefined();

  const empty = { resultSet: {}, matches: [] };
  expect((await book.answers(empty)).suspension).toMatchObject({
    reason: "The data feed has lost this match",
  });
  await book.commands.changeFixture(id, "resume");
  book.restart();
  expect((await book.answers(empty)).suspension).toBeUndefined();
  await book.commands.changeFixture(id, "suspend", "Floodlights");
  expect((await book.answers(footballData("TIMED"))).suspension).toMatchObject({ reason: "Floodlights" });
});

test("the book suspends the matches of a dead feed, and no others", async () => {
  await using book = await following("football-data");
  await book.answers(footballData("TIMED"));
  const markets = [{ type: "1x2" as const, pricing: { odds: [2, 3.4, 3.8] } }];
  const own = { ref: "own", competition: "League", participants: ["Hill", "Lake"], startsAt: START, markets };
  await book.commands.importFixtures([own]);
  expect((await book.waits(10 * MINUTE)).main?.status).toBe("open");
  const { games } = await book.fixture({ ref: "7" });
  expect([...new Set(games.map(({ reason }) => reason))]).toEqual(["The data feed is silent"]);
  book.restart();
  await book.answers(footballData("TIMED"));
  expect((await book.fixture({ ref: "7" })).suspension).toBeUndefined();
});

test("a round that breaks off leaves no match open for good", async () => {
  await using book = await following("football-data");
  const call = book.commands.call.bind(book.commands);
  // The first round opens the match, and the second one resumes it.
  for (let round = 0; round < 2; round++) {
    const dying = vi.spyOn(book.commands, "call").mockImplementation(async (...request) => {
      const fixture = book.node.node.services.machine.book.fixture("7");
      const isOpen = fixture !== undefined && fixture.suspension === undefined;
      if (isOpen && request[0] === "PUT /api/feeds/:name") throw new Error("The process dies.");
      return call(...request);
    });
    await expect(book.answers(footballData("TIMED"))).rejects.toThrow("The process dies.");
    dying.mockRestore();
    expect((await book.waits(10 * MINUTE)).suspension).toMatchObject({ reason: "The data feed is silent" });
  }
});

test("it leaves a match alone that a person has taken over", async () => {
  await using book = await following("football-data");
  const { id } = await book.answers(footballData("TIMED"));
  await book.commands.call("PUT /api/fixtures/:id/control", { params: { id }, body: { by: "hand" } });
  await book.answers(footballData("FINISHED", "1-0"), 3 * HOUR);
  const fixture = await book.answers(footballData("FINISHED", "1-0"), HOUR);
  expect([fixture.state, fixture.live]).toEqual(["scheduled", undefined]);
});

test("a trader's start stays through new odds and a restart, until the source moves its own", async () => {
  await using book = await following("football-data");
  const priced = (homeWin: number, utcDate = START) =>
    footballData("TIMED", "0-0", { utcDate, odds: { homeWin, draw: 3.6, awayWin: 4.1 } });
  const { ref, competition, participants } = await book.answers(priced(1.9));
  const [byHand, moved] = [2, 3].map((hours) => new Date(BEGIN + hours * HOUR).toISOString());
  await book.commands.importFixtures([{ ref, competition, participants, startsAt: byHand! }]);
  book.restart();
  expect(await book.answers(priced(1.8))).toMatchObject({
    startsAt: byHand,
    model: { from: [{ odds: [1.8, 3.6, 4.1] }] },
    feed: { name: "football-data:PL", startsAt: START, byHand: ["start"] },
  });
  expect((await book.answers(footballData("POSTPONED"))).state).toBe("scheduled");
  expect(book.waiting()).toEqual(["the source has postponed it, but a person has set its start"]);
  expect(await book.answers(priced(1.7, moved))).toMatchObject({ startsAt: moved, feed: { byHand: [] } });
  expect(book.waiting()).toEqual([]);
});

test("a trader's names, competition and model stay through a restart, and the match is still settled", async () => {
  await using book = await following("football-data");
  const priced = (homeWin: number) =>
    footballData("TIMED", "0-0", { odds: { homeWin, draw: 3.6, awayWin: 4.1 } });
  const { id } = await book.answers(priced(1.9));
  const names = { participants: ["Reds", "Blues"], competition: "First Division" };
  const [params, model] = [{ id }, { expectedGoals: [3, 1] }];
  await book.commands.call("PATCH /api/fixtures/:id", { params, body: { ...names, reason: "Known so" } });
  await book.commands.call("PUT /api/fixtures/:id/model", { params, body: model });
  book.restart();
  expect(await book.answers(priced(1.8))).toMatchObject({ ...names, model });
  await book.givesBack(id);
  expect(await book.answers(priced(1.8))).toMatchObject({ ...names, model: { from: [{ type: "1x2" }] } });
  await book.commands.call("PUT /api/fixtures/:id/model", { params, body: null });
  expect((await book.answers(priced(1.7))).model).toBeUndefined();
  book.restart();
  await book.answers(footballData("FINISHED", "1-0"), 3 * HOUR);
  expect(await book.answers(footballData("FINISHED", "1-0"), HOUR)).toMatchObject({
    ...names,
    state: "final",
  });
});

test("prices from results do not replace a trader's model", async () => {
  await using book = await following("football-data");
  const { id } = await book.answers(footballData("TIMED"));
  await book.node.call("PUT", `/api/fixtures/${id}/model`, {
    as: "admin",
    key: "a-traders-model",
    body: { expectedGoals: [3, 1] },
  });
  book.restart();
  expect((await book.answers(footballData("TIMED"))).model).toMatchObject({ expectedGoals: [3, 1] });
});

test("it leaves another match alone that has the same number, and offers its own", async () => {
  await using book = await following("football-data");
  const startsAt = new Date(BEGIN + DAY).toISOString();
  const other = { ref: "7", competition: "Club", participants: ["Hill", "Lake"], startsAt };
  await book.commands.importFixtures([other]);
  expect(await book.answers(footballData("TIMED"))).toMatchObject(other);
  expect(await book.fixture({ q: "North" })).toMatchObject({
    ref: "league/north/south/2026-11-22",
    sourceIds: [{ name: "football-data", id: "7" }],
  });
  expect(book.waiting()).toEqual([]);
});

test("basketball follows the line, keeps a trader's price, and takes no old prices", async () => {
  await using book = await following("odds-api");
  const event = {
    id: "f".repeat(32),
    sport_key: "basketball_nba",
    sport_title: "NBA",
    commence_time: START,
    home_team: "Zebras",
    away_team: "Ants",
  };
  const odds = (minute: number, price: number, point: number) => {
    const last_update = new Date(BEGIN + minute * MINUTE).toISOString();
    const markets = [
      {
        key: "h2h",
        outcomes: [
          { name: "Ants", price: 2.5 },
          { name: "Zebras", price },
        ],
      },
      {
        key: "totals",
        outcomes: [
          { name: "Under", price: 1.9, point },
          { name: "Over", price: 1.9, point },
        ],
      },
    ];
    return [{ ...event, bookmakers: [{ key: "a", last_update, markets }] }];
  };
  const shown = async (body: unknown) =>
    (await book.answers(body)).games.map(
      ({ line, status, outcomes }) => `${line ?? "winner"} ${status} ${outcomes[0]?.odds}`,
    );
  expect(await shown(odds(1, 1.5, 200.5))).toEqual(["winner open 1.5", "200.5 open 1.9"]);
  expect(await shown(odds(3, 1.555, 210.5))).toEqual([
    "winner open 1.55",
    "200.5 suspended 1.9",
    "210.5 open 1.9",
  ]);
  book.restart();
  expect(await shown(odds(1, 1.5, 200.5))).toEqual([
    "winner open 1.55",
    "200.5 suspended 1.9",
    "210.5 open 1.9",
  ]);
  await book.commands.setPrices(1, { odds: [1.4, 2.8] });
  expect(await shown(odds(4, 1.6, 200.5))).toEqual([
    "winner open 1.4",
    "200.5 open 1.9",
    "210.5 suspended 1.9",
  ]);
  book.restart();
  expect((await shown(odds(5, 1.45, 200.5)))[0]).toBe("winner open 1.4");
  await book.commands.setPrices(1, { odds: [1.45, 2.5] });
  await shown(odds(5, 1.45, 200.5));
  expect((await shown(odds(6, 1.5, 200.5)))[0]).toBe("winner open 1.5");
  await book.copyAnswers(odds(7, 1.52, 200.5));
  expect((await shown(odds(8, 1.54, 200.5)))[0]).toBe("winner open 1.54");

  const { ref, competition, participants, startsAt } = await book.fixture({});
  const extra = {
    type: "total",
    line: 190.5,
    period: "withOvertime",
    pricing: { odds: [1.5, 2.5] },
  } as const;
  await book.commands.importFixtures([{ ref, competition, participants, startsAt, markets: [extra] }]);
  expect((await shown(odds(9, 1.5, 200.5)))[3]).toBe("190.5 open 1.5");
  expect((await shown(odds(10, 1.5, 190.5))).slice(1)).toEqual([
    "200.5 suspended 1.9",
    "210.5 suspended 1.9",
    "190.5 open 1.5",
  ]);
  const over = [
    {
      ...event,
      completed: true,
      scores: [
        { name: "Ants", score: "104" },
        { name: "Zebras", score: "101" },
      ],
    },
  ];
  await book.answers(over, 4 * HOUR);
  expect((await book.answers(over, HOUR)).games.map(({ grades }) => grades?.[0])).toEqual([
    "lost",
    "won",
    "lost",
    "won",
  ]);
});

test("openfootball has no ids: a moved and renamed match stays one fixture", async () => {
  await using book = await following("openfootball");
  const season = (date: string, team1: string, score = {}) => ({
    name: "League",
    matches: [{ date, time: "15:00", team1, team2: "South", score }],
  });
  await book.answers(season("2026-11-28", "North"));
  expect(await book.answers(season("2026-12-02", "North FC"))).toMatchObject({
    id: 1,
    startsAt: "2026-12-02T15:00:00.000Z",
  });
  expect(await book.answers(season("2026-12-02", "Northern Town"))).toMatchObject({
    id: 1,
    participants: ["Northern Town", "South"],
    teams: [{ name: "North", aliases: ["Northern Town"] }, { name: "South" }],
  });
  await book.answers(season("2026-12-02", "Northern Town", { ft: [0, 0] }), 11 * DAY);
  expect(await book.answers(season("2026-12-02", "Northern Town", { ft: [0, 0] }), HOUR)).toMatchObject({
    id: 1,
    state: "final",
  });
});

const oneMatch = (date: string, score = {}) => ({
  name: "League",
  matches: [{ date, time: "15:00", team1: "North", team2: "South", score }],
});

test.each(["2026-11-26", "2026-11-30"])(
  "a match without an id is followed and settled after a trader has moved it to %s",
  async (day) => {
    await using book = await following("openfootball");
    const { id, ref, competition, participants } = await book.answers(oneMatch("2026-11-28"));
    const startsAt = `${day}T15:00:00.000Z`;
    await book.commands.importFixtures([{ ref, competition, participants, startsAt }]);
    await book.answers(oneMatch("2026-11-28"), 5 * DAY);
    expect(book.waiting()).toEqual([]);
    const played = oneMatch("2026-11-28", { ht: [0, 0], ft: [1, 0] });
    await book.answers(played, 4 * DAY);
    expect(await book.answers(played, HOUR)).toMatchObject({ id, startsAt, state: "final" });
  },
);

test("a match without an id stays one fixture when it moves after a trader has renamed its competition", async () => {
  await using book = await following("openfootball");
  const { id } = await book.answers(oneMatch("2026-11-28"));
  const body = { competition: "First Division", reason: "Known so" };
  await book.commands.call("PATCH /api/fixtures/:id", { params: { id }, body });
  expect(await book.answers(oneMatch("2026-12-02"))).toMatchObject({
    id,
    competition: "First Division",
    startsAt: "2026-12-02T15:00:00.000Z",
  });
});

const dated = (homeWin: number, at?: number) =>
  footballData("TIMED", "0-0", {
    odds: { homeWin, draw: 3.6, awayWin: 4.1 },
    ...(at !== undefined && { lastUpdated: new Date(at).toISOString() }),
  });
const modelAt = (homeWin: number) => ({ from: [{ odds: [homeWin, 3.6, 4.1] }] });

test.each([undefined, BEGIN])(
  "a match that is given back between two rounds gets the source's unchanged prices (dated %s)",
  async (at) => {
    await using book = await following("football-data");
    const { id } = await book.answers(dated(1.9, at));
    await book.commands.call("PUT /api/fixtures/:id/model", {
      params: { id },
      body: { expectedGoals: [3, 1] },
    });
    await book.givesBack(id);
    expect((await book.answers(dated(1.9, at))).model).toMatchObject(modelAt(1.9));
  },
);

test("no old price returns after a match is given back", async () => {
  await using book = await following("football-data");
  const { id } = await book.answers(dated(1.8, BEGIN));
  await book.givesBack(id);
  await book.copyAnswers(dated(1.9, BEGIN - HOUR));
  expect((await book.fixture({})).model).toMatchObject(modelAt(1.8));
});

test("one answer with a date far ahead does not freeze the prices", async () => {
  await using book = await following("football-data");
  await book.answers(dated(1.9, BEGIN + 365 * DAY));
  expect((await book.answers(dated(1.8, BEGIN))).model).toMatchObject(modelAt(1.8));
});

test("a cup match of OpenLigaDB waits for a person, unless its goals prove the score", async () => {
  await using book = await following("openligadb");
  const match = {
    matchID: 1,
    leagueName: "Pokal",
    matchDateTimeUTC: START,
    group: { groupName: "Finale" },
    team1: { teamName: "A" },
    team2: { teamName: "B" },
  };
  await book.answers([match]);
  const over = [
    { ...match, matchIsFinished: true, matchResults: [{ resultTypeID: 2, pointsTeam1: 5, pointsTeam2: 4 }] },
  ];
  await book.answers(over, 4 * HOUR);
  const fixture = await book.answers(over, HOUR);
  expect([fixture.state, fixture.live]).toEqual(["scheduled", undefined]);
  expect(book.waiting()).toEqual([expect.stringContaining("whether 5-4 counts extra time")]);
  const extraTime = { resultTypeID: 4, resultName: "nach Verlängerung", pointsTeam1: 0, pointsTeam2: 0 };
  const kicks = { resultTypeID: 5, resultName: "nach Elfmeterschießen", pointsTeam1: 5, pointsTeam2: 4 };
  over[0]!.matchResults.push(extraTime, kicks);
  await book.answers(over, HOUR);
  expect((await book.answers(over, HOUR)).facts).toMatchObject({ score: [0, 0], winner: 1 });
});

test("the command asks the address of its setting, and says what is wrong without showing the key", async () => {
  await using book = await bookOnAClock();
  using service = await localService((_, headers) =>
    headers["x-auth-token"] === "right"
      ? { body: footballData("TIMED") }
      : { status: 403, body: { message: "wr0ng is not a key" } },
  );
  const feed = (key: string, ...words: string[]) =>
    book.run(["feed", ...words, "--once"], {
      QUORUMBOOK_FOOTBALL_DATA_URL: service.url,
      QUORUMBOOK_FOOTBALL_DATA_KEY: key,
    });
  expect(String((await feed("right", "teletext")).error)).toContain('"teletext" is not a feed');
  expect(String((await feed("", "football-data")).error)).toContain("QUORUMBOOK_FOOTBALL_DATA_KEY");
  expect(String((await feed("wr0ng", "football-data")).error)).toContain("it answers 403: … is not a key");
  expect((await feed("right", "football-data", "PL")).out).toContain(
    "football-data:PL: North – South is offered",
  );
  expect((await book.run(["feeds"])).out).toMatch(/football-data:PL +2026-11-22T12:00Z/);
  expect((await book.node.get("/api/feeds")).body).toMatchObject({
    items: [{ credit: { text: expect.stringContaining("Football-Data.org") } }],
  });
  expect((await book.run(["feeds", "--forget", "football-data:PL"])).out).toBe("No feed has reported.\n");
});

test("with two admins required it offers and scores a match by itself, and leaves them its result", async () => {
  await using book = await following("football-data", true, { secondPerson: ["settle", "void", "bankroll"] });
  const { ref, gameIds } = await book.answers(footballData("TIMED"));
  expect(gameIds.length).toBeGreaterThan(0);
  const playing = await book.answers(footballData("IN_PLAY", "1-0", { minute: 60 }), 2 * HOUR);
  expect([playing.live?.score, book.waiting()]).toEqual([[1, 0], []]);
  await book.answers(footballData("FINISHED", "1-0"), HOUR);
  await book.answers(footballData("FINISHED", "1-0"), 5 * MINUTE);
  expect(book.waiting()).toEqual(["its result needs two admins"]);
  const { error } = await book.run(["score", ref, "1-0", "--half-time", "0-0", "--yes"]);
  const [, approval = String(error)] = /--approval (\S+)/.exec(String(error)) ?? [];
  expect((await book.run(["approve", approval, "--yes"], {}, "bob")).error, approval).toBeUndefined();
  expect((await book.answers(footballData("FINISHED", "1-0"), MINUTE)).state).toBe("final");
  expect(book.waiting()).toEqual([]);
});
