// @module-tag feature
// Two admins work at once: on results, on requests that the book would refuse, on one statement, and on the same settings.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { WaitingRequest } from "../../src/features/inbox/contract.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { type Call, expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";

const [ANN, BOB] = [{ as: "admin" }, { as: "bob", role: "admin" }];
const reason = "A test";
const WIN = { facts: { state: "final", score: [1, 0] } };

async function start(isGuarded = true) {
  const node = await startMemoryNode({
    secondPerson: isGuarded ? ["settle", "void", "bankroll"] : [],
    rules: { payments: "cashier", welcome: { amount: 0 as never, stakeFirst: false } },
  });
  onTestFinished(() => node.close());
  for (const who of [ANN, BOB, { as: "cy" }]) await node.get("/api/balance", who);
  const waiting = async () => (await node.get("/api/admin/inbox", BOB)).body["approvals"] as WaitingRequest[];
  const press = ({ method, path, body, approval }: WaitingRequest) =>
    node.call(method, path, {
      ...BOB,
      body,
      key: freshKey(),
      headers: { "book-approval": String(approval) },
    });
  const send = (method: string, path: string, body: object, who: Call = ANN) =>
    node.call(method, path, { ...who, body, key: freshKey() });
  const both = async (path: string, body: object, method = "POST") => {
    const { body: asked } = await send(method, path, body);
    const answer = await press((await waiting()).find(({ id }) => id === asked["inboxId"])!);
    expect(answer.status, answer.text).toBeLessThan(300);
    return answer;
  };
  const summary = async (path: string, body: object, isDraft = false) =>
    (await node.post("/api/admin/approvals/preview", { method: "POST", path, body, isDraft }, ANN)).body;
  const deposit = (amount: number) =>
    both("/api/admin/payments", { userId: "cy", kind: "deposit", amount, reference: freshKey() });
  const book = () => node.node.services.machine.book;
  return { node, day: new MatchDay(node), waiting, press, send, both, summary, deposit, book };
}

describe("results", () => {
  it.each([1, 7, 19])(
    "twenty that share accumulators are approved in steps of %i, with no refusal",
    async (step) => {
      const { node, day, waiting, press, send, both, deposit, book } = await start();
      await deposit(100_000);
      await both("/api/admin/multiples/fund", { amount: 500_000, reason });
      const matches: Awaited<ReturnType<MatchDay["open"]>>[] = [];
      for (let at = 0; at < 20; at++)
        matches.push(await day.open({ participants: [`Home ${at}`, `Away ${at}`] }));
      for (const at of matches.keys()) {
        const legs = [0, 1, 5].map((ahead) => ({
          picks: [{ gameId: matches[(at + ahead) % 20]!.result, outcome: "opt1" }],
          odds: 1.95,
        }));
        const placed = await send(
          "POST",
          "/api/multiples",
          { stake: 100, accept: "any", legs },
          { as: "cy" },
        );
        expect(placed.status, placed.text).toBe(201);
      }
      await day.pass(3 * HOUR);
      for (const [at, { path }] of matches.entries())
        await send("POST", `${path}/facts`, {
          facts: { state: "final", score: at % 4 === 0 ? [0, 1] : [1, 0] },
        });
      const requests = await waiting();
      const statuses = [];
      for (let at = 0; at < 20; at++) {
        statuses.push((await press(requests[(at * step) % 20]!)).status);
        // Ticks pay some of the accumulators between two approvals.
        if (at % 3 === 0) await day.pass(1_000);
      }
      expect(statuses).toEqual(Array(20).fill(200));
      expect(matches.map(({ fixtureId }) => book().fixture(fixtureId)?.state)).toEqual(
        Array(20).fill("final"),
      );
      expect((await node.get("/api/admin/inbox", BOB)).body["approvals"]).toEqual([]);
    },
  );

  it("a stale one says what has changed, in the inbox and in its refusal", async () => {
    const { day, waiting, press, send, both, deposit } = await start();
    await deposit(10_000);
    const { path, result } = await day.open();
    await day.bet("cy", result);
    await day.pass(3 * HOUR);
    await send("POST", `${path}/facts`, WIN);
    await both("/api/admin/bets/1/void", { reason });
    const [request] = await waiting();
    expect(request?.changes).toMatch(/The stakes of single bets went from .*10\.00 to .*0\.00\. Resubmit it/);
    expect((await press(request!)).body).toMatchObject({ code: "preview_stale", detail: request?.changes });
  });

  it("a list is filed with a row that the book would refuse, and its summary names that row", async () => {
    const { day, send, summary } = await start();
    const { fixtureId } = await day.open();
    await day.pass(3 * HOUR);
    const body = {
      results: [
        { fixtureId, ...WIN },
        { fixtureId: 99, ...WIN },
      ],
    };
    expect((await send("POST", "/api/facts", body)).body["inboxId"]).toBeDefined();
    expect((await summary("/api/facts", body))["warnings"]).toEqual([
      expect.stringContaining("refuse Match 99"),
    ]);
  });
});

describe("a request that the book would refuse", () => {
  it.each<[string, string, object, string]>([
    ["POST", "/api/admin/users/cy/reverse-credit", { creditId: 1, amount: 900, reason }, "invalid_request"],
    ["POST", "/api/admin/users/cy/credit", { amount: 99_000_000_000, reason }, "house_underfunded"],
    ["POST", "/api/admin/payments/9/confirm", { reference: "a" }, "payment_not_found"],
    ["POST", "/api/admin/payments/1/fail", { reason }, "payment_closed"],
    [
      "POST",
      "/api/admin/payments",
      { userId: "cy", kind: "withdrawal", amount: 99_000, reference: "b" },
      "insufficient_balance",
    ],
    ["POST", "/api/admin/bets/9/void", { reason }, "bet_not_found"],
    ["POST", "/api/admin/bets/1/void-sale", { reason }, "no_cash_out"],
    ["POST", "/api/admin/multiples/9/void", { reason }, "bet_not_found"],
    ["POST", "/api/admin/multiples/fund", { amount: -500, reason }, "margin_exceeded"],
    ["POST", "/api/fixtures/1/facts", WIN, "wrong_status"],
    ["POST", "/api/games/1/settle", { winner: "opt1" }, "wrong_status"],
    ["POST", "/api/games/1/resettle", { winner: "opt1", reason }, "wrong_status"],
    ["POST", "/api/games/9/void", { reason }, "game_not_found"],
    ["PUT", "/api/admin/rules", { timeZone: "Nowhere", reason }, "invalid_request"],
    ["PUT", "/api/games/1/prices", { odds: [9, 9, 9], ifPriceVersion: 7 }, "prices_changed"],
    [
      "POST",
      "/api/games",
      { question: "Rain?", outcomes: ["Yes", "No"], pricing: { odds: [1.9, 1.9], margin: 99_000_000_000 } },
      "house_underfunded",
    ],
    ["POST", "/api/games/1/draw", {}, "not_play_money"],
    ["POST", "/api/admin/seasons", { season: 2, voidOpen: true }, "not_play_money"],
    ["POST", "/api/admin/archive/forget", { before: "2099-01-01T00:00:00Z", reason }, "invalid_request"],
    ["POST", "/api/admin/users/cy/unlink", { reason }, "invalid_request"],
    ["POST", "/api/teams/1/part", { name: "Nobody", reason }, "invalid_request"],
  ])("%s %s is not filed, and changes nothing", async (method, path, body, code) => {
    const { day, waiting, send, both, deposit, book } = await start();
    await deposit(1_000);
    await day.bet("cy", (await day.open()).result, "opt1", 100);
    await both("/api/admin/users/cy/credit", { amount: 400, reason });
    const before = book().digest();
    expect((await send(method, path, body)).body["code"]).toBe(code);
    expect([await waiting(), book().digest()]).toEqual([[], before]);
  });

  it("is still recognised by its retry while it waits, and its summary promises nothing", async () => {
    const { node, both, summary } = await start();
    await both("/api/admin/users/cy/credit", { amount: 900, reason });
    const [path, body] = ["/api/admin/users/cy/reverse-credit", { creditId: 1, amount: 900, reason }];
    const ask = () => node.post(path, body, { ...ANN, key: "the-same-key" });
    const { inboxId } = (await ask()).body;
    await both(path, { ...body, amount: 500 });
    expect((await ask()).body).toMatchObject({ code: "second_person_required", inboxId });
    expect(await summary(path, body)).toMatchObject({
      takenBack: 0,
      refusal: expect.stringContaining("400"),
    });
  });
});

it("a request that repeats a waiting one says so first, and again when it takes its place", async () => {
  const { send, summary } = await start();
  const [path, body] = ["/api/admin/users/cy/credit", { amount: 500, reason }];
  expect((await send("POST", path, body, BOB)).body).not.toHaveProperty("replaces");
  expect((await summary(path, body))["warnings"]).toEqual([]);
  expect((await summary(path, { ...body, reason: "…" }, true))["warnings"]).toEqual([
    expect.stringContaining("A colleague's request for the same"),
  ]);
  expect((await send("POST", path, body)).body["replaces"]).toBe(true);
});

it("two requests with one reference warn of each other", async () => {
  const { send, summary } = await start();
  const entry = (amount: number) => ({ userId: "cy", kind: "deposit", amount, reference: "t-1" });
  for (const amount of [100, 200]) await send("POST", "/api/admin/payments", entry(amount));
  expect((await summary("/api/admin/payments", entry(100)))["warnings"]).toEqual([
    expect.stringContaining("has the same reference"),
  ]);
});

describe("a statement", () => {
  async function withDeposit(amount: number, ...balances: string[]) {
    const made = await start();
    const { payment } = (await made.send("POST", "/api/deposits", { amount }, { as: "cy" }))
      .body as never as {
      payment: { id: number; payReference: string };
    };
    const statement = [
      "Transaction Date,Transaction Type,Transaction Description,Debit Amount,Credit Amount,Balance",
      ...balances.map(
        (balance) => `${made.day.time().slice(0, 10)},FPI,${payment.payReference},,60.00,${balance}`,
      ),
      "",
    ].join("\n");
    const compare = async (more = {}) =>
      (await made.send("POST", "/api/admin/payments/reconcile?dryRun=true", { statement, ...more })).body;
    const { kinds } = (await compare())["file"] as { kinds: { id: string }[] };
    const incoming = kinds.map(({ id }) => id);
    const rows = async () =>
      (await compare({ incoming }))["differences"] as { reference: string; confirms?: number }[];
    return {
      ...made,
      payment,
      rows,
      file: { statement, incoming },
      balance: () => made.book().account("cy" as never)?.balance,
    };
  }

  it.each([
    [6_000, false],
    [6_000, true],
    [12_000, false],
    [12_000, true],
  ])(
    "offers a second transfer to a deposit of %i as a new one (approved in reverse: %s)",
    async (asked, isReverse) => {
      const { send, waiting, press, payment, rows, file, balance } = await withDeposit(
        asked,
        "1060.00",
        "1120.00",
      );
      const offered = await rows();
      // A transfer of the deposit's own amount needs no person.
      const isWhole = asked === 6_000;
      expect(offered).toMatchObject([
        isWhole ? { verdict: "confirmed" } : { confirms: payment.id },
        { verdict: "conflict" },
      ]);
      expect(offered[1]).not.toHaveProperty("confirms");
      if (isWhole) await send("POST", "/api/admin/payments/reconcile", file);
      for (const { reference, confirms } of offered.slice(Number(isWhole)))
        await send("POST", "/api/admin/payments", {
          userId: "cy",
          kind: "deposit",
          amount: 6_000,
          reference,
          ...(confirms && { paymentId: confirms }),
        });
      const requests = await waiting();
      for (const request of isReverse ? requests.toReversed() : requests)
        expect((await press(request)).status).toBeLessThan(300);
      expect([balance(), await rows()]).toEqual([12_000, []]);
    },
  );

  it.each([false, true])(
    "credits both transfers if the second is asked for first (in reverse: %s)",
    async (isReverse) => {
      const { send, waiting, press, rows, file, balance } = await withDeposit(6_000, "1060.00", "1120.00");
      const { reference } = (await rows())[1]!;
      await send("POST", "/api/admin/payments", { userId: "cy", kind: "deposit", amount: 6_000, reference });
      await send("POST", "/api/admin/payments/reconcile", file);
      const requests = await waiting();
      for (const request of isReverse ? requests.toReversed() : requests)
        expect((await press(request)).status).toBeLessThan(300);
      expect([balance(), await rows()]).toEqual([12_000, []]);
    },
  );

  it("matches a row to a deposit that was confirmed by hand, and that row then credits nothing", async () => {
    const { send, both, payment, rows, balance } = await withDeposit(6_000, "1060.00");
    const confirm = `/api/admin/payments/${payment.id}/confirm`;
    const same = { reference: "any", sameTransfer: true };
    expectProblem(await send("POST", confirm, same), 400, "invalid_request");
    await both(confirm, { reference: "by hand" });
    const { reference } = (await rows())[0]!;
    expectProblem(await send("POST", confirm, { ...same, amount: 5_000 }), 400, "invalid_request");
    await both(confirm, { ...same, reference, amount: 6_000 });
    expect(await rows()).toEqual([]);
    await both("/api/admin/payments", {
      userId: "cy",
      kind: "deposit",
      amount: 6_000,
      reference,
      asNew: true,
    });
    expect(balance()).toBe(6_000);
  });
});

describe("a save with `ifUnchanged`", () => {
  const risk = { matchMax: 9_000, personMax: 5_000, dayMax: 7_000, smallStake: 100 };
  const saving = (name: keyof typeof risk, value: number) => ({
    risk: { ...risk, [name]: value },
    ifUnchanged: { [`risk.${name}`]: risk[name] },
    reason,
  });

  it("keeps a colleague's other field, and refuses their own with both values, also at the same moment", async () => {
    const { send, book } = await start(false);
    const put = (body: object, who = ANN) => send("PUT", "/api/admin/rules", body, who);
    await put({ risk, reason });
    const answers = await Promise.all([
      put(saving("dayMax", 6_000)),
      put(saving("matchMax", 8_000), BOB),
      put(saving("dayMax", 6_500), BOB),
    ]);
    expect(answers.map(({ status }) => status)).toEqual([200, 200, 409]);
    expect(answers[2]?.body).toMatchObject({
      code: "changed_meanwhile",
      fields: [{ path: "risk.dayMax", now: 6_000 }],
      detail: expect.stringMatching(/60\.00.*65\.00/),
    });
    expect(book().rules().risk).toEqual({ ...risk, dayMax: 6_000, matchMax: 8_000 });
    expectProblem(await put({ stakeMin: 5, ifUnchanged: { stakeMinn: 1 }, reason }), 400, "invalid_request");
  });

  const inHours = (hours: number) => new Date(Date.UTC(2100, 0, 1, hours)).toISOString();
  const MATCH = { ref: "m", competition: "Cup", participants: ["A", "B"], startsAt: inHours(0) };
  const markets = [{ type: "1x2", pricing: { odds: [2, 3.5, 4] } }];
  const lower = (name: string) => (step: number) => ({ [name]: 900 - step * 100, reason });
  it.each<[string, string, string, (step: number) => object]>([
    ["PUT", "/api/admin/rules", "shareBp", lower("shareBp")],
    ["PUT", "/api/admin/users/cy/terms", "stakeMax", lower("stakeMax")],
    ["PUT", "/api/admin/winners/cy/terms", "stakeMax", lower("stakeMax")],
    ["PUT", "/api/fixtures/1/limit", "marginMax", (step) => ({ marginMax: 9e6 - step, reason })],
    ["POST", "/api/games/2/reschedule", "startsAt", (step) => ({ startsAt: inHours(step), reason })],
    ["POST", "/api/games/2/description", "text", (step) => ({ text: `Text ${step}` })],
    ["PATCH", "/api/teams/1", "shortName", (step) => ({ shortName: `A${step}` })],
    ["POST", "/api/fixtures", "round", (step) => ({ fixtures: [{ ...MATCH, round: `R${step}` }] })],
  ])("%s %s is refused if another node's save overtakes it", async (method, path, field, bodyOf) => {
    const { node, send } = await start(false);
    await send("POST", "/api/fixtures", { fixtures: [{ ...MATCH, markets }] });
    await send("POST", "/api/games", { question: "Rain?", outcomes: ["Yes", "No"] });
    const valueOf = (step: number): unknown => {
      const body = bodyOf(step) as { fixtures?: object[] };
      return Reflect.get(body.fixtures?.[0] ?? body, field);
    };
    const saved = await send(method, path, bodyOf(1));
    expect(saved.status, saved.text).toBe(200);
    const { gateway } = node.node.services;
    vi.spyOn(gateway, "submit").mockImplementationOnce(async (command, deadline) => {
      // A node's own saves with `ifUnchanged` take turns, so the other one has none, or goes straight to the book.
      if (field === "round") await gateway.submit({ ...command, round: "R2", key: freshKey() } as never);
      else await send(method, path, bodyOf(2), BOB);
      return await gateway.submit(command, deadline);
    });
    const answer = await send(method, path, { ...bodyOf(3), ifUnchanged: { [field]: valueOf(1) } });
    expect(answer.body).toMatchObject({ code: "changed_meanwhile", fields: [{ now: valueOf(2) }] });
  });

  it("keeps the other field of a save that overtakes it, and is still done only once", async () => {
    const { node, send, book } = await start(false);
    await send("PUT", "/api/admin/rules", { risk, reason });
    const { gateway } = node.node.services;
    vi.spyOn(gateway, "submit").mockImplementationOnce(async (command, deadline) => {
      await send("PUT", "/api/admin/rules", { risk: { ...risk, matchMax: 8_000 }, reason }, BOB);
      return await gateway.submit(command, deadline);
    });
    const save = () =>
      node.call("PUT", "/api/admin/rules", { ...ANN, body: saving("dayMax", 6_000), key: "the-same-key" });
    const [first, again] = [await save(), await save()];
    expect([first.status, again.status]).toEqual([200, 200]);
    expect(again.headers["book-command-index"]).toBe(first.headers["book-command-index"]);
    expect(book().rules().risk).toEqual({ ...risk, dayMax: 6_000, matchMax: 8_000 });
  });

  it("is never refused when it is retried", async () => {
    const { node, send } = await start(false);
    await send("PUT", "/api/admin/rules", { risk, reason });
    const first = () =>
      node.call("PUT", "/api/admin/rules", { ...ANN, body: saving("dayMax", 6_000), key: "the-same-key" });
    expect([(await first()).status, (await first()).status]).toEqual([200, 200]);
    await send("PUT", "/api/admin/rules", { risk: { ...risk, dayMax: 1_000, matchMax: 2_000 }, reason }, BOB);
    expectProblem(await first(), 409, "already_done");
  });

  it("is compared again when it is approved", async () => {
    const { send, both, waiting, press, book } = await start();
    await both("/api/admin/rules", { risk, reason }, "PUT");
    for (const body of [saving("dayMax", 6_000), saving("matchMax", 8_000), saving("dayMax", 6_500)])
      await send("PUT", "/api/admin/rules", body);
    const statuses = [];
    for (const request of await waiting()) statuses.push((await press(request)).status);
    expect([statuses, book().rules().risk]).toEqual([
      [200, 200, 409],
      { ...risk, dayMax: 6_000, matchMax: 8_000 },
    ]);
  });

  it("loosens no term without a second admin by leaving it out", async () => {
    const { send, book } = await start();
    const put = (body: object) => send("PUT", "/api/admin/users/cy/terms", { ...body, reason });
    await put({ stakeMax: 500, ifUnchanged: { stakeMax: null } });
    await put({ shareBp: 100, ifUnchanged: { shareBp: null } });
    expectProblem(await put({ ifUnchanged: { stakeMax: 500 } }), 403, "second_person_required");
    expect(book().terms("cy" as never)).toEqual({ stakeMax: 500, shareBp: 100 });
  });
});
