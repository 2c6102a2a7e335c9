// @module-tag feature
// Whatever happens while requests wait, nobody gains from knowing of them, and their end leaves nothing behind.
import { type Book, gameId, restoreBook, SYSTEM, type UserId } from "@quorumbook/betting-core";
import { budget } from "@quorumbook/test-support/budget";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { Protections } from "../../src/features/approvals/protections.ts";
import type { WaitingRequest } from "../../src/features/inbox/contract.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { type Answer, freshKey, startMemoryNode } from "../support/memory-node.ts";

const CUSTOMERS = ["ann", "ben", "cleo"] as const;
const [ADMIN, DEPUTY] = [{ as: "admin" }, { as: "deputy", role: "admin" }];
const PRICES = [1.95, 3.6, 4.1];
const SCORES = [
  [1, 0],
  [0, 0],
  [0, 1],
];
const KINDS = [
  "result",
  "result",
  "start",
  "settle",
  "chargeback",
  "reject",
  "approve",
  "approve",
  "decline",
  "bet",
  "bet",
  "double",
  "cashOut",
  "cashOut",
  "withdraw",
  "withdraw",
  "claim",
  "claim",
  "claim",
  "failover",
  "lostAnswer",
  "wait",
  "prices",
] as const;

const step = fc.record({ kind: fc.constantFrom(...KINDS), one: fc.nat(59), other: fc.nat(59) });
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

it.each([10, 9])(
  "in a book of version %i, a waiting request stops its markets and holds its money",
  async (version) => {
    const met = new Set<string>();
    await fc.assert(
      fc.property(fc.array(step, { minLength: 40, maxLength: 60 }), async (steps) => {
        const desk = await openDesk(version, met);
        try {
          for (const each of steps) await desk.take(each);
          await desk.declineAll();
        } finally {
          await desk.close();
        }
      }),
      { seed: version, numRuns: budget(32, 1_000, 10), endOnFailure: true },
    );
    expect([...met]).toEqual(
      expect.arrayContaining([
        "approved",
        "bet stopped",
        "cashOut stopped",
        "claim held",
        "claim taken",
        "bet taken",
      ]),
    );
  },
);

async function openDesk(version: number, met: Set<string>) {
  const node = await startMemoryNode({
    version,
    secondPerson: ["settle", "void", "payments"],
    rules: { payments: "cashier" },
  });
  const { services } = node.node;
  const book = (): Book => services.machine.book;
  const day = new MatchDay(node);
  const inbox = async () =>
    (await node.get("/api/admin/inbox", DEPUTY)).body["approvals"] as WaitingRequest[];
  const approve = ({ method, path, body, approval = "" }: WaitingRequest) =>
    node.call(method, path, { ...DEPUTY, body, headers: { "book-approval": approval } });
  const withBoth = async (path: string, body: object) => {
    await node.post(path, body, ADMIN);
    expect((await approve((await inbox())[0]!)).status).toBeLessThan(300);
  };
  for (const userId of CUSTOMERS) {
    await node.get("/api/balance", { as: userId });
    await withBoth("/api/admin/payments", { userId, kind: "deposit", amount: 30_000, reference: freshKey() });
  }
  await node.post("/api/admin/multiples/fund", { amount: 1_000_000, reason: "Doubles" }, ADMIN);
  const market = { type: "1x2", pricing: { odds: PRICES, margin: 500_000 } };
  const open = (name: string, fields: object) =>
    day.open({ participants: [`${name} North`, `${name} South`], markets: [market], ...fields });
  const [settled, live, coming] = [
    await open("Old", {}),
    await open("Live", { inPlay: true }),
    await open("Late", { startsAt: day.time(900 * HOUR) }),
  ];
  const question = await node.openGame();
  const games = [live.result, coming.result, question];
  const double = (as: string, ids: number[]) => {
    const legs = ids.map((id) => ({ picks: [{ gameId: id, outcome: "opt1" }], odds: 1.95 }));
    return node.post("/api/multiples", { stake: 1_000, accept: "any", legs }, { as });
  };
  for (const [place, as] of CUSTOMERS.entries()) {
    for (const id of [settled.result, ...games])
      await day.bet(as, id, `opt${place + 1}`, id === settled.result ? 5_000 : 500);
    for (const id of [settled.result, coming.result])
      expect((await double(as, [id, live.result])).status).toBe(201);
  }
  await day.kickOff(live.path);
  await withBoth(`${settled.path}/facts`, { facts: { state: "final", score: [1, 0] } });

  /** All that was staked or cashed out on a game while it has no result. */
  const positionsOn = (id: number): string => {
    const singles = book().bets({ gameId: gameId(id), limit: 200 }).items;
    const multiples = Array.from({ length: 80 }, (_, place) => book().multiples.get(place + 1) ?? [])
      .flat()
      .filter(({ legs }) => legs.some(({ picks }) => picks.some((pick) => pick.gameId === id)));
    return JSON.stringify([...singles, ...multiples].map((bet) => [bet.id, bet.status === "cashedOut"]));
  };
  const decidedBy = ({ path }: WaitingRequest): number[] =>
    ({
      [`${live.path}/facts`]: [live.result],
      [`${coming.path}/start`]: [coming.result],
      [`/api/games/${question}/settle`]: [question],
    })[path] ?? [];

  /** Carries the request out on a copy of the book, and looks whether that leaves the withdrawal's owner in debt. */
  const needs = async ({ path, body }: WaitingRequest, { id, userId }: { id: number; userId: UserId }) => {
    if (path === `/api/admin/payments/${id}/fail`) return true;
    const match = [settled, live].find(
      (each) => path === `${each.path}/facts` && book().fixture(each.fixtureId)?.facts,
    );
    const isCorrection = match !== undefined && corrections.has(JSON.stringify([path, body]));
    if (!isCorrection && path !== "/api/admin/payments") return false;
    const copy = await restoreBook(book().snapshot().encode());
    const apply = (command: object) =>
      copy.apply({ actor: SYSTEM, ...command } as never, { index: copy.index + 1, at: copy.at } as never);
    apply(
      match
        ? { type: "recordFacts", fixtureId: match.fixtureId, ...body }
        : { type: "enterPayment", ...body },
    );
    for (let ticks = 0; ticks < 3; ticks++) apply({ type: "expire" });
    return copy.account(userId)!.balance < Math.min(0, book().account(userId)!.balance);
  };
  const corrections = new Set<string>();
  const withdrawals = () => book().payments({ state: "requested", kind: "withdrawal" }).items;
  const claim = (id: number) => node.post(`/api/admin/payments/${id}/claim`, {}, ADMIN);
  const pick = <Item>(items: readonly Item[], number: number): Item | undefined =>
    items[number % items.length];
  const note = (kind: string, { status, body }: Answer) =>
    met.add(`${kind} ${status < 300 ? "taken" : body["code"] === "betting_closed" ? "stopped" : "refused"}`);
  const setPrices = (id: number) => day.admin("PUT", `/api/games/${id}/prices`, { odds: PRICES });

  const act = async ({ kind, one, other }: Step, waiting: WaitingRequest[]): Promise<unknown> => {
    const as = pick(CUSTOMERS, one)!;
    const [request, withdrawal] = [
      pick(waiting, other),
      pick(
        withdrawals().filter((each) => !each.claim),
        other,
      ),
    ];
    const ask = (path: string, body: object) => node.post(path, body, ADMIN);
    switch (kind) {
      case "result": {
        const { path, fixtureId } = pick([settled, live], one)!;
        const body = { facts: { state: "final", score: pick(SCORES, other) }, reason: "The league says so" };
        const key = JSON.stringify([`${path}/facts`, body]);
        const isCorrection = Boolean(book().fixture(fixtureId)?.facts);
        const { status } = await ask(`${path}/facts`, body);
        return status === 403 && isCorrection && corrections.add(key);
      }
      case "start":
        return await ask(`${coming.path}/start`, { startsAt: day.time(-1_000) });
      case "settle":
        return await ask(`/api/games/${question}/settle`, { winner: "opt1" });
      case "chargeback":
        return await ask("/api/admin/payments", {
          userId: as,
          kind,
          amount: 500 * (other + 1),
          reference: freshKey(),
        });
      case "reject":
        return (
          withdrawal &&
          (await ask(`/api/admin/payments/${withdrawal.id}/fail`, { reason: "Stolen password" }))
        );
      case "approve":
        return request?.approval && (await approve(request)).status < 300 && met.add("approved");
      case "decline":
        return request && (await node.call("DELETE", `/api/admin/inbox/${request.id}`, DEPUTY));
      case "bet":
        return note(kind, await day.bet(as, pick(games, other)!, "opt1", 200));
      case "double":
        return note("bet", await double(as, [live.result, coming.result]));
      case "cashOut": {
        const own = book().bets({ userId: as as UserId, status: "open" }).items;
        const path =
          other % 2 === 0
            ? `bets/${pick(own, other / 2)?.id}`
            : `multiples/${2 * (one % 3) + 1 + (other % 4 === 1 ? 1 : 0)}`;
        return note(
          kind,
          await node.post(
            `/api/${path}/cash-out`,
            { price: 1, accept: "any", ...(other % 2 === 0 && { wait: true }) },
            { as },
          ),
        );
      }
      case "withdraw": {
        const amount = Math.floor(book().account(as as UserId)!.withdrawable / (1 + (other % 2)));
        return amount > 0 && (await node.post("/api/withdrawals", { amount }, { as }));
      }
      case "claim": {
        if (withdrawal === undefined) return undefined;
        const needing = [];
        for (const each of waiting) if (await needs(each, withdrawal)) needing.push(each.path);
        const { status, body } = await claim(withdrawal.id);
        if (status < 300)
          expect(needing, `requests that need the claimed withdrawal ${withdrawal.id}`).toEqual([]);
        if (waiting.length === 0) expect(body["code"]).not.toBe("review_required");
        return met.add(
          `claim ${status < 300 ? "taken" : body["code"] === "review_required" ? "held" : "refused"}`,
        );
      }
      case "failover": {
        // The successor has the replicated state, and nothing that the old leader kept in memory.
        const digest = node.digest();
        await services.machine.restore(services.machine.snapshot().encode());
        Object.assign(services, {
          protections: new Protections(() => services, services.protections.routes),
        });
        return expect(node.digest()).toBe(digest);
      }
      case "lostAnswer":
        node.log.failNext({ code: "outcome_unknown", applied: other % 2 === 0 });
        return await ask(`${live.path}/facts`, { facts: { state: "final", score: [1, 0] } });
      case "wait":
        return await day.pass(other < 6 ? 25 * HOUR : other < 30 ? 1_000 : 20_000);
      case "prices":
        return await setPrices(live.result);
    }
  };

  return {
    async take(each: Step) {
      const waiting = await inbox();
      const stopped = waiting
        .flatMap(decidedBy)
        .filter((id) => book().game(gameId(id))?.settledAt === undefined);
      const before = stopped.map(positionsOn);
      await act(each, waiting);
      // An approved start undoes late cash-outs, and that is no customer's doing.
      if (each.kind !== "approve")
        expect(stopped.map(positionsOn), `the markets ${stopped.join()} after ${each.kind}`).toEqual(before);
    },
    async declineAll() {
      for (const { id, state } of await inbox()) {
        if (state === "approved") await day.pass(25 * HOUR);
        await node.call("DELETE", `/api/admin/inbox/${id}`, DEPUTY);
      }
      expect(await inbox()).toEqual([]);
      await setPrices(live.result);
      expect(games.filter((id) => book().game(gameId(id))?.status === "suspended")).toEqual([]);
      for (const { id } of withdrawals()) expect((await claim(id)).body["code"]).not.toBe("review_required");
    },
    close: () => node.close(),
  };
}
