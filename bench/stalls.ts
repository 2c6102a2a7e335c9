// `stalls`: the longest entry and the longest query of one book, in CPU time, at ten times the usual size.
import {
  type ArchiveFiles,
  type Book,
  BOOK_VERSION,
  type Command,
  createBook,
  type Entry,
  gameId,
  minorUnits,
  type Outcome,
  unixMillis,
  userId,
} from "@quorumbook/betting-core";
import { threadUs } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";

const DAY_MS = 86_400_000;
const MARKETS_OF_MATCH = 25;
const MATCHES = 200;
const REGULAR = "regular";

export async function benchStalls(): Promise<Row[]> {
  const longest = new Map<string, number>();
  paying(new TimedBook(longest));
  for (const pricing of [{ odds: [19_000, 19_000] }, { strategy: "ratio/pre", virtualStake: 1e9 }])
    recalling(new TimedBook(longest), pricing);
  naming(new TimedBook(longest, 3));
  limiting(new TimedBook(longest));
  reviewing(new TimedBook(longest));
  return Array.from(longest, ([name, ms]) => rowOf(`stalls.${name}_ms`, "ms", [ms]));
}

/** 5 000 markets with 600 000 bets are paid at once. One customer has 200 000 of the bets. */
function paying(timed: TimedBook): void {
  const markets = Array.from({ length: MARKETS_OF_MATCH }, (_, at) => ({
    type: "total",
    line: 2 + 4 * at,
    pricing: { odds: [19_000, 19_000], margin: 1e9 },
  }));
  const match = {
    competition: "League",
    participants: ["A", "B"],
    startsAt: timed.now,
    inPlay: true,
    markets,
  };
  for (let id = 1; id <= MATCHES; id++) timed.apply({ type: "putFixture", ...match, ref: `match-${id}` });
  const open = timed.game({ odds: [19_000, 19_000] });
  for (let bet = 0; bet < 600_000; bet++)
    timed.bet(
      bet % 3 === 0 ? REGULAR : `user-${bet % 20_000}`,
      1 + (bet % (MATCHES * MARKETS_OF_MATCH)),
      bet,
    );
  for (let fixtureId = 1; fixtureId <= MATCHES; fixtureId++)
    timed.apply({ type: "recordFacts", fixtureId, facts: { state: "final", score: [2, 1] } }, "result");
  for (let bet = 0; bet < 200; bet++)
    timed.time("bet_while_paying", () => timed.bet(`user-${bet}`, open, bet));
  timed.time("regular_bet_while_paying", () => timed.bet(REGULAR, open, 0));
  let cursor: number | null | undefined;
  for (let page = 0; page < 50 && cursor !== null; page++) {
    const query = { limit: 200, ...(cursor !== undefined && { cursor }) };
    cursor = timed.time("statement_page", () => timed.book.transactions(userId(REGULAR), query)).nextCursor;
  }
  const ranking = timed.book.winners.ranking("profit", 0);
  timed.time("winners_in_all", () => {
    while (timed.time("winners_step", () => ranking.next()).done !== true);
  });
  timed.time("snapshot", () => timed.book.snapshot());
  timed.tick("tick");
}

/** A game of 500 000 bets is archived, recalled and corrected. */
function recalling(timed: TimedBook, pricing: object): void {
  const { archive } = timed.book;
  const id = timed.game(pricing);
  for (let bet = 0; bet < 500_000; bet++) timed.bet(`user-${bet % 20_000}`, id, bet);
  timed.apply({ type: "closeGame", gameId: id });
  timed.apply({ type: "settleGame", gameId: id, winner: "opt1" }, "result");
  timed.tick("tick");
  timed.now += 40 * DAY_MS;
  timed.apply({ type: "expire" });
  while (archive.gamesAtRest({ gameId: id }).length === 0) {
    const draft = archive.next() ?? archive.next({ rows: 128 });
    if (draft === undefined) throw new Error("the game is not archived");
    timed.files[draft.number] = [...draft.blocks()].filter((block) => block !== undefined);
    timed.apply(draft.stored({ hash: `${draft.number}`, node: "a", voters: ["a"] }), "segment");
  }
  for (const part of archive.recall(gameId(id))) if (part !== undefined) timed.apply(part, "recall");
  timed.apply({ type: "resettleGame", gameId: id, winner: "opt2", reason: "A correction" }, "correction");
  timed.time("bet_while_correcting", () => timed.bet("user-1", timed.game(pricing), 500_000));
  timed.tick("tick");
}

/** A book of version 3 with 100 seasons of one league is raised. Two of its teams are joined, and one is parted. */
function naming(timed: TimedBook): void {
  for (let id = 1; id <= 38_000; id++) {
    const participants = [`Home ${id % 20} FC`, `Away ${id % 19} FC`];
    const match = { ref: `match-${id}`, competition: "League", participants, inPlay: true, markets: [] };
    timed.apply({ type: "putFixture", ...match, startsAt: timed.now - ((38_000 - id) * DAY_MS) / 10 });
    timed.apply({ type: "recordFacts", fixtureId: id, facts: { state: "final", score: [id % 3, 1] } });
  }
  timed.version = BOOK_VERSION;
  timed.apply({ type: "expire" }, "names_tick");
  timed.tick("names_tick");
  timed.apply({ type: "joinTeams", teamId: 1, otherId: 3, reason: "One club" }, "join");
  timed.apply({ type: "partTeam", teamId: 1, competitionId: 1, reason: "Two clubs" }, "join");
  for (let id = 37_990; id <= 38_000; id++) timed.time("form", () => timed.book.form(id));
}

/** The rule `risk` is turned on over a match with 500 000 bets of 200 000 customers, who then go on betting. */
function limiting(timed: TimedBook): void {
  const markets = Array.from({ length: MARKETS_OF_MATCH }, (_, at) => ({
    type: "total",
    line: 2 + at,
    pricing: { odds: [19_000, 19_000], margin: 1e9 },
  }));
  const match = { ref: "final", competition: "Cup", participants: ["A", "B"], startsAt: timed.now + DAY_MS };
  timed.apply({ type: "putFixture", ...match, markets });
  const place = (bet: number): void => timed.bet(`user-${bet % 200_001}`, 1 + (bet % MARKETS_OF_MATCH), bet);
  for (let bet = 0; bet < 500_000; bet++) place(bet);
  timed.apply({ type: "setRules", risk: { matchMax: 1e9 }, reason: "Bench" }, "risk_on");
  timed.time("risk_bet", () => place(500_000));
  timed.tick("risk_tick");
  for (let bet = 500_001; bet < 550_000; bet++) timed.time("risk_bet", () => place(bet));
}

/** 20 000 customers have 100 000 bets at odds that a trader then halves, so every win is unusual. One has a tenth of them. */
function reviewing(timed: TimedBook): void {
  timed.apply({ type: "setRules", pendingMoney: true, reviewGains: true, reason: "Bench" });
  const [id, open] = [timed.game({ odds: [40_000, 12_000] }), timed.game({ odds: [19_000, 19_000] })];
  for (let bet = 0; bet < 100_000; bet++)
    timed.bet(bet % 10 === 0 ? REGULAR : `user-${bet % 20_001}`, id, bet);
  timed.apply({ type: "setPrices", gameId: id, odds: [19_000, 19_000] });
  timed.apply({ type: "closeGame", gameId: id });
  timed.apply({ type: "settleGame", gameId: id, winner: "opt1" }, "unusual_result");
  timed.time("unusual_bet", () => timed.bet(REGULAR, open, 0));
  timed.tick("unusual_tick");
  const { customers } = timed.time("unusual_list", () => timed.book.gains.unapproved());
  if (customers.length === 0) throw new Error("no gain was found unusual");
}

class TimedBook {
  /** By segment. */
  readonly files: Uint8Array[][] = [];
  readonly #archive: ArchiveFiles = {
    read: ({ number }, block) => this.files[number]?.[block] as Uint8Array,
  };
  readonly book: Book;
  version: number;
  now = Date.parse("2027-08-14T12:00:00Z");
  readonly #longest: Map<string, number>;

  constructor(longest: Map<string, number>, version = BOOK_VERSION) {
    this.#longest = longest;
    this.version = version;
    this.book = createBook(
      { version, openingBankroll: minorUnits(1e14), welcomeBalance: minorUnits(1e8), rules: {} },
      { archive: this.#archive },
    );
  }

  /** Counts the time of this thread, without the collector's helpers. */
  time<Result>(name: string, work: () => Result): Result {
    const before = threadUs();
    const result = work();
    this.#longest.set(name, Math.max(this.#longest.get(name) ?? 0, (threadUs() - before) / 1_000));
    return result;
  }

  apply(fields: object, timedAs?: string): Outcome {
    const entry = { index: this.book.index + 1, at: this.now, version: this.version } as Entry;
    const apply = (): Outcome => this.book.apply({ actor: "admin", ...fields } as Command, entry).outcome;
    const outcome = timedAs === undefined ? apply() : this.time(timedAs, apply);
    if (outcome.status === "rejected") throw new Error(`refused: ${JSON.stringify(outcome.rejection)}`);
    return outcome;
  }

  game(pricing: object): number {
    const question = { question: "Who wins?", category: "real", outcomes: ["A", "B"] };
    this.apply({ type: "createGame", ...question, pricing: { ...pricing, margin: 1e9 } });
    return this.book.totals().games;
  }

  bet(actor: string, game: number, number: number): void {
    const slip = {
      gameId: game,
      outcome: `opt${1 + ((number % 7) % 2)}`,
      stake: 10,
      odds: 10_100,
      accept: "any",
    };
    this.apply({ type: "placeBet", actor, key: `${game}-${number}`, ...slip });
  }

  tick(timedAs: string): void {
    for (; this.book.tickDue(unixMillis(this.now)); this.now += 40) this.apply({ type: "expire" }, timedAs);
  }
}
