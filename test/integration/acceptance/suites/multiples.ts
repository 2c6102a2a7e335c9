// 60 worked multiples through the running system: place, results, payout, statement. A script that lists every line has
// computed them. Where a row has `published`, that is the figure of its `source`; four sources round up.
import { readFileSync } from "node:fs";
import {
  type Answer,
  type Commands,
  type MultipleRequest,
  newKey,
  QuorumbookClient,
} from "@quorumbook/client";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runProgram } from "../../../../packages/system/test/operator/support/run-program.ts";
import { PASSWORD, type World } from "../support/people.ts";
import { ADMIN } from "../support/system.ts";
import { inSequence } from "../../support/in-sequence.ts";

interface Graded {
  readonly odds: number;
  readonly grade?: string;
  readonly deduction?: number;
}
interface ExampleLeg extends Graded {
  readonly place?: Graded;
  /** The grades of a builder's picks. */
  readonly picks?: readonly (string | null)[];
  /** The odds of the other outcomes, for a sale. */
  readonly others?: readonly number[];
}
interface Example {
  readonly name: string;
  readonly stake: number;
  readonly folds?: readonly number[];
  readonly legs: readonly ExampleLeg[];
  readonly lines: number;
  readonly cost: number;
  readonly potentialPayout: number;
  readonly status: string;
  readonly payout: number | null;
  readonly cashOut?: number;
}

const EXAMPLES = readFileSync(new URL("multiples.jsonl", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line) as Example);
const MOST = 100_000_000_000;
const RUNNERS = 6;
const reason = "Examples";

export function multiplesSuite(world: () => World): void {
  describe("a multiple", () => {
    const assertStillNo = inSequence();
    let admin: Commands;
    let bettor: Commands;
    let bettorId: string;

    beforeAll(async () => {
      const signIn = async (username: string, password: string): Promise<Commands> => {
        const client = new QuorumbookClient({ url: `http://127.0.0.1:${world().system.port}` });
        expect(await client.login(username, password)).toBeNull();
        return client.commands;
      };
      await world().admin.http.post("/api/admin/bankroll", { amount: MOST, reason });
      admin = await signIn(ADMIN.username, ADMIN.password);
      valueOf(await admin.call("POST /api/admin/multiples/fund", { body: { amount: MOST, reason } }));
      valueOf(
        await admin.setRules({ multiples: { payoutMax: MOST, loadFactor: 1_000, builderCutBp: 0 }, reason }),
      );
      // An example fixes the odds of one outcome, and the others' are arbitrary.
      valueOf(await admin.setRules({ refuseImplausibleOdds: false, reason }));
      const rich = await world().richBettor(MOST / 2);
      bettorId = rich.id;
      bettor = await signIn(rich.username, PASSWORD);
    });
    afterAll(
      async () => void valueOf(await admin.setRules({ multiples: {}, refuseImplausibleOdds: true, reason })),
    );

    it.each(EXAMPLES)("$name", async (example) => {
      const { stake, folds, lines, cost, potentialPayout, status, payout, cashOut } = example;
      const { items } = valueOf(await admin.importFixtures(example.legs.map(fixtureOf)));
      const games = items.map((item) =>
        item.result === "created" ? item.gameIds : expect.fail(JSON.stringify(item)),
      );
      const legs = example.legs.map((leg, at) => legOf(leg, games[at]!));
      // The bettor's next node may be behind the admin's.
      await expect.poll(async () => (await bettor.game(games.at(-1)!.at(-1)!)).ok).toBe(true);
      const { multiple, balance } = valueOf(
        await bettor.placeMultiple({ stake, legs, ...(folds && { folds }) }, newKey()),
      );
      expect(multiple).toMatchObject({ lines, cost, potentialPayout, status: "open", payout: null });

      await Promise.all(example.legs.map((leg, at) => giveResults(admin, leg, games[at]!)));
      await expect.poll(async () => valueOf(await admin.book()).multiples?.pending).toBe(0);
      const params = { id: multiple.id };
      // If no leg has a result, the admin has seen no entry since the bet.
      const query = { consistency: "linearizable" } as const;
      expect(valueOf(await admin.call("GET /api/admin/multiples/:id", { params, query }))).toMatchObject({
        status,
        payout,
      });
      const paid = valueOf(await admin.customerTransactions(bettorId, { limit: 20 })).items.filter(
        ({ multipleId, cause }) => multipleId === multiple.id && cause !== "stake",
      );
      const cause = status === "void" ? "refund" : "payout";
      assertStillNo("lost or doubled write", () =>
        expect(paid).toMatchObject(payout ? [{ cause, amount: payout, balance: balance + payout }] : []),
      );

      if (cashOut === undefined) return;
      const sale = valueOf(await bettor.cashOutMultiple(multiple.id, cashOut, "exact", newKey()));
      assertStillNo("lost or doubled write", () =>
        expect(sale).toMatchObject({
          multiple: { status: "cashedOut", payout: cashOut },
          balance: balance + cashOut,
        }),
      );
    });

    it("is shown and voided on the command line, which also moves the fund", async () => {
      const env = { QUORUMBOOK_URL: world().system.origin, QUORUMBOOK_TOKEN: world().admin.token };
      const run = async (line: string): Promise<string> => {
        const { out, error } = await runProgram(`multiple ${line}`.split(" "), env);
        return error instanceof Error ? error.message : out;
      };
      const [, id] = /^(\d+) .* open /m.exec(await run(`list --customer id:${bettorId} --status open`)) ?? [];
      expect(await run(`show ${id}`)).toMatch(/leg +game +outcome +odds +grade\n1 +Example/);
      expect(await run("fund")).toMatch(/reserved.*dearest result.*could win/s);
      const [, sold] = /^(\d+) /m.exec(await run(`list --customer id:${bettorId} --status cashedOut`)) ?? [];
      expect(await run(`void-sale ${sold} --reason Wrong --public-reason Sorry`)).toMatch(/ open .*Sorry/s);
      expect(await run(`void-sale ${sold} --reason Again`)).toContain(
        `Accumulator ${sold} is not cashed out`,
      );
      expect(await run(`void ${id} --reason Wrong --public-reason Sorry`)).toMatch(/ void .*Sorry/s);
      expect(await run("fund --take 1.00 --reason Less")).toContain("free");
      await run("fund --take 999999999 --reason All");
      expect(await run("fund --take 999999999 --reason All")).toContain("less than it reserves");
    });
  });
}

/** Each leg has a fixture of its own. The pick is the first outcome of the first market. */
function fixtureOf({ odds, place, picks, others, grade = "", deduction }: ExampleLeg) {
  const ref = newKey();
  const priced = (...prices: number[]) => ({ odds: prices, tick: 1, margin: 100, marginMax: MOST });
  const fixture = { ref, competition: "Multiples", name: "Example", startsAt: "2099-01-01T15:00:00Z" };
  if (place !== undefined || deduction !== undefined || grade.includes("/")) {
    const field = Array<number>(RUNNERS - 1).fill(1.5);
    const markets = [
      { type: "outright" as const, line: grade === "2/3" ? 2 : 1, pricing: priced(odds, ...field) },
      { type: "outright" as const, line: 3, pricing: priced(place?.odds ?? 1.5, ...field) },
    ];
    return { ...fixture, participants: Array.from({ length: RUNNERS }, (_, at) => `${ref} ${at}`), markets };
  }
  const match = { ...fixture, participants: [`${ref} 1`, `${ref} 2`] };
  const total = (line: number, ...prices: number[]) => ({
    type: "total" as const,
    line,
    pricing: priced(...prices),
  });
  if (picks === undefined) {
    const market =
      others?.length === 2
        ? { type: "1x2" as const, pricing: priced(odds, ...others) }
        : total(2.5, odds, others?.[0] ?? 1.5);
    return { ...match, markets: [market] };
  }
  // The first pick implies the others, whose odds are above fair. So the builder has the odds of the first.
  const source = [{ type: "1x2" as const, pricing: priced(1.95, 3.6, 4.1) }, total(2.5, 1.9, 1.95)];
  return { ...match, markets: [total(5.5, odds, 1.01), total(0.5, 2, 9), total(1.5, 2, 9), ...source] };
}

function legOf(
  { odds, place, picks = [null] }: ExampleLeg,
  games: readonly number[],
): MultipleRequest["legs"][number] {
  return {
    picks: picks.map((_, at) => ({ gameId: games[at]!, outcome: "opt1" })),
    odds,
    ...(place && { place: { gameId: games[1]!, odds: place.odds } }),
  };
}

async function giveResults(admin: Commands, leg: ExampleLeg, games: readonly number[]): Promise<void> {
  const graded = leg.picks?.map((grade) => ({ grade, deduction: undefined })) ?? [
    leg,
    ...(leg.place ? [leg.place] : []),
  ];
  for (const [at, { deduction }] of graded.entries()) {
    if (deduction !== undefined)
      valueOf(await admin.withdrawOutcome(games[at]!, `opt${RUNNERS}`, reason, false, newKey(), deduction));
  }
  for (const [at, { grade }] of graded.entries()) {
    if (grade === undefined || grade === null) continue;
    const id = games[at]!;
    const { outcomes } = valueOf(await admin.changeStatus(id, "close", reason));
    const rest = { void: "void", halfWon: "halfLost", halfLost: "halfWon" }[grade] ?? "lost";
    const second = grade === "lost" ? "won" : rest;
    const grades = outcomes.map(({ withdrawn }, position) =>
      withdrawn ? "void" : ([grade, second][position] ?? rest),
    );
    valueOf(await admin.call("POST /api/games/:id/settle", { params: { id }, body: { grades } }));
  }
}

function valueOf<Value>(answer: Answer<Value>): Value {
  if (!answer.ok) throw new Error(JSON.stringify(answer.problem));
  return answer.value;
}
