// `reports`: Today, the reports and the list of customers, in a book with 100 000 customers and a year of bets.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import {
  type Book,
  BOOK_VERSION,
  type Command,
  createBook,
  logIndex,
  minorUnits,
  unixMillis,
} from "@quorumbook/betting-core";
import { ArchiveFolder } from "@quorumbook/node-server/archive";
import { customersAnswer, DaybookKeeper, reportAnswer, todayAnswer } from "@quorumbook/node-server";
import { threadUs } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";

const [CUSTOMERS, MATCHES_A_DAY, COMPETITIONS, PAYMENTS_A_DAY] = [100_000, 40, 20, 300];
const DAY_MS = 86_400_000;
const BEGINS_AT = Date.UTC(2027, 0, 1, 8);
const MARKETS = [
  { type: "1x2", pricing: { odds: [24_000, 33_000, 29_000] } },
  { type: "total", line: 10, pricing: { odds: [19_000, 19_000] } },
];

export async function benchReports({ years = 1, betsADay = 10_000 }): Promise<Row[]> {
  const files = new ArchiveFolder(await mkdtemp(join(tmpdir(), "quorumbook-reports-")));
  try {
    const book = await filledBook(files, Math.ceil(365 * years), betsADay);
    const newKeeper = () =>
      new DaybookKeeper({ book: () => book, bookId: () => "bench", dataDir: files.path });
    let keeper = newKeeper();
    const customers = (query: object) => () =>
      keeper.read((counted) => customersAnswer(counted, book.at, query, { staff: [], blocked: [] }));
    const report = (query: object) => () =>
      keeper.read((counted) =>
        reportAnswer(counted, book.at, { from: "2027-01-01", sort: "turnover", limit: 2_000, ...query }),
      );
    const reads = {
      today: () => keeper.read((counted) => todayAnswer(counted, book.at)),
      customers: customers({}),
      "customers.by_result": customers({ sort: "result" }),
      "customers.active": customers({ state: "active", order: "asc" }),
      "year.day": report({ by: "day" }),
      "year.competition": report({ by: "competition" }),
      "year.customer": report({ by: "customer" }),
    };
    const rows: Row[] = [];
    const all: Cost[] = [];
    for (const [name, read] of Object.entries(reads)) {
      const [first, again]: [Cost[], Cost[]] = [[], []];
      while (first.at(-1)?.progress !== 1) first.push(await costOf(read));
      while (again.length < 5) again.push(await costOf(read));
      all.push(...first, ...again);
      rows.push(
        rowOf(`reports.${name}.first_ms`, "ms", [first.reduce((sum, { ms }) => sum + ms, 0)]),
        rowOf(
          `reports.${name}.again_ms`,
          "ms",
          again.map(({ ms }) => ms),
        ),
      );
    }
    const saving = await costOf(() => keeper.save(1).then(() => ({ progress: 1 })));
    rows.push(rowOf("reports.save_ms", "ms", [saving.ms]));
    all.push(saving);
    for (const name of ["customers", "year.customer"] as const) {
      keeper = newKeeper();
      const cost = await costOf(reads[name]);
      if (cost.progress < 1) throw new Error(`${name} was counted again after a restart`);
      // Without the file, this read would also do the counting that earlier ones have done for it.
      const upTo = rows.findIndex((row) => row.name === `reports.${name}.first_ms`);
      const firsts = rows.slice(0, upTo + 1).filter((row) => row.name.endsWith("first_ms"));
      const recountMs = firsts.reduce((sum, { value }) => sum + value, 0);
      rows.push(rowOf(`reports.${name}.restart_ms`, "ms", [cost.ms], [recountMs]));
      all.push(cost);
    }
    return [
      ...rows,
      rowOf("reports.longest_request_ms", "ms", [Math.max(...all.map(({ ms }) => ms))]),
      rowOf("reports.longest_pause_ms", "ms", [Math.max(...all.map(({ pauseMs }) => pauseMs))]),
    ];
  } finally {
    await rm(files.path, { recursive: true });
  }
}

type Cost = Readonly<Record<"progress" | "ms" | "pauseMs", number>>;

/** The CPU time of one answer, and the most of it that was used between two turns of the event loop. */
async function costOf(read: () => Promise<{ progress: number }>): Promise<Cost> {
  const began = threadUs();
  let [last, pauseUs] = [began, 0];
  const turn = (): void => {
    const now = threadUs();
    [last, pauseUs] = [now, Math.max(pauseUs, now - last)];
  };
  let next = setImmediate(function watch() {
    turn();
    next = setImmediate(watch);
  });
  const answer = await read();
  JSON.stringify(answer);
  clearImmediate(next);
  turn();
  return { progress: answer.progress, ms: (last - began) / 1_000, pauseMs: pauseUs / 1_000 };
}

/** One bet in ten is a double, and one in a hundred is cashed out. The last day's bets stay open. */
async function filledBook(files: ArchiveFolder, days: number, betsADay: number): Promise<Book> {
  const rules = { timeZone: "Europe/London", welcome: { amount: minorUnits(200_000), stakeFirst: false } };
  const book = createBook(
    { openingBankroll: minorUnits(1e12), version: BOOK_VERSION, rules },
    { archive: files },
  );
  let [now, seed] = [BEGINS_AT, 1];
  const below = (limit: number): number => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  const send = (command: object): void => {
    const { outcome } = book.applyAll([command as Command], {
      index: logIndex(book.index + 1),
      at: unixMillis((now += 50)),
    })[0]!;
    if (outcome.status !== "accepted")
      throw new Error(`the book refused: ${JSON.stringify([command, outcome])}`);
  };
  send({ type: "fundMultiples", actor: "admin", amount: 1e10, reason: "Bench" });
  for (let customer = 0; customer < CUSTOMERS; customer++)
    send({ type: "openAccount", actor: `${customer}` });
  for (let day = 0; day < days; day++) {
    now = Math.max(now, BEGINS_AT + day * DAY_MS);
    const startsAt = now + DAY_MS / 2;
    const matches = Array.from({ length: MATCHES_A_DAY }, (_, place) => day * MATCHES_A_DAY + place);
    for (const match of matches) {
      const names = {
        competition: `League ${match % COMPETITIONS}`,
        participants: [`Home ${match % 400}`, `Away ${match % 380}`],
      };
      send({
        type: "putFixture",
        actor: "admin",
        ref: `match-${match}`,
        ...names,
        startsAt,
        markets: MARKETS,
      });
    }
    const pickIn = (place: number) => ({
      gameId: 2 * matches[place % MATCHES_A_DAY]! + 1 + below(2),
      outcome: `opt${1 + below(2)}`,
    });
    for (let bet = 0; bet < betsADay; bet++) {
      const [actor, stake, place, accept] = [
        `${below(CUSTOMERS)}`,
        100 + below(900),
        below(MATCHES_A_DAY),
        "any",
      ];
      const { gameId, outcome } = pickIn(place);
      if (bet % 10 === 0) {
        const legs = [place, place + 1].map((each) => ({ picks: [pickIn(each)], odds: 20_000 }));
        send({ type: "placeMultiple", actor, legs, stake, accept });
      } else send({ type: "placeBet", actor, gameId, outcome, stake, odds: 20_000, accept });
      if (bet % 100 === 1) send({ type: "cashOut", actor, betId: book.totals().bets, price: 1, accept });
      if (bet < PAYMENTS_A_DAY) send({ type: "deposit", actor, amount: 2_000 });
    }
    if (day === days - 1) break;
    now = startsAt;
    for (const match of matches)
      send({
        type: "recordFacts",
        actor: "admin",
        fixtureId: match + 1,
        facts: { state: "final", score: [below(4), below(3)] },
      });
    while (book.tickDue(unixMillis(now))) send({ type: "expire", actor: "system" });
    for (let draft; (draft = book.archive.next()) !== undefined; ) {
      const hash = await files.write(draft.number, Readable.from([...draft.blocks()].filter(Boolean)));
      send(draft.stored({ hash, node: "a", voters: ["a"] }));
    }
  }
  return book;
}
