// @module-tag feature
// An approval covers the effect that the second admin saw.
import { previewApproval, QuorumbookClient, readApproval } from "@quorumbook/client";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { ProblemError } from "../../src/contract/problem-codes.ts";
import type { Route, RouteConfig } from "../../src/contract/route.ts";
import { GUARDED_LIST } from "../../src/features/guarded-list.ts";
import { ROUTE_LIST } from "../../src/features/route-list.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import {
  type Answer,
  expectProblem,
  type MemoryNodeOptions,
  startMemoryNode,
} from "../support/memory-node.ts";
import { withoutChecks } from "../support/without-checks.ts";

const reason = "A test";
const FINAL = { state: "final", score: [2, 1] };

async function start(rules: object = {}, more: MemoryNodeOptions = {}) {
  withoutChecks();
  const node = await startMemoryNode({ secondPerson: ["settle", "void", "bankroll"], rules, ...more });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  /** The first admin asks. @returns what sends the second admin's approval */
  const ask = async (path: string, body: object) => {
    const asked = await day.admin("POST", path, body);
    expectProblem(asked, 403, "second_person_required");
    const text = String(asked.body["approval"]);
    const headers = { "book-approval": text };
    return Object.assign(() => node.post(path, body, { as: "bob", role: "admin", headers }), { text });
  };
  const together = async (path: string, body: object) => {
    const answer = await (await ask(path, body))();
    expect(answer.status, answer.text).toBeLessThan(300);
    return answer;
  };
  const balance = (user: string) => node.node.services.machine.book.account(user as never)?.balance;
  return { node, day, ask, together, balance };
}

/** The code of an answer, or that of its first item. */
function codeOf({ body }: Answer): unknown {
  return body["code"] ?? (body["items"] as { code?: string }[] | undefined)?.[0]?.code ?? "accepted";
}

describe.each([
  ["/api/fixtures/1/facts", (more?: object) => ({ facts: FINAL, ...more })],
  ["/api/facts", (more?: object) => ({ results: [{ fixtureId: 1, facts: FINAL, ...more }] })],
])("facts by %s take the half-time score from the live score", (path, bodyOf) => {
  /** The friend has backed the away side for the first half, which the home side has won. */
  async function afterTheMatch() {
    const book = await start();
    const { day } = book;
    const markets = [{ type: "1x2", period: "firstHalf", pricing: { odds: [2, 2.4, 5] } }];
    await day.open({ markets, inPlay: true });
    await day.bet("friend", 1, "opt3");
    await day.pass(3 * HOUR);
    const report = async (halfTime: number[]) => {
      const live = { phase: "ended", score: [2, 1], halfTime };
      expect((await day.admin("PUT", "/api/fixtures/1/live", live)).status).toBe(200);
    };
    await report([1, 0]);
    const preview = async () =>
      (await day.admin("POST", "/api/fixtures/1/facts/preview", { facts: FINAL })).body;
    return { ...book, report, preview };
  }

  it("the approval holds while that stays, and its repeat changes nothing", async () => {
    const { ask, report, balance } = await afterTheMatch();
    const approve = await ask(path, bodyOf());
    await report([1, 0]);
    expect([codeOf(await approve()), codeOf(await approve()), balance("friend")]).toEqual([
      "accepted",
      "accepted",
      9_000,
    ]);
  });

  it("the first admin cannot change it after the second one has looked", async () => {
    const { ask, report, preview, balance } = await afterTheMatch();
    const approve = await ask(path, bodyOf());
    expect(await preview()).toMatchObject({ paid: 0 });
    await report([0, 1]);
    expect([codeOf(await approve()), balance("friend")]).toEqual(["preview_stale", 9_000]);
  });

  it("nor can he show the true score only while the second one looks", async () => {
    const { ask, report, preview, balance } = await afterTheMatch();
    await report([0, 1]);
    const approve = await ask(path, bodyOf());
    await report([1, 0]);
    expect(await preview()).toMatchObject({ paid: 0 });
    await report([0, 1]);
    expect([codeOf(await approve()), balance("friend")]).toEqual(["preview_stale", 9_000]);
  });

  it("the client says whether its preview is the bound one", async () => {
    const { node, ask, report, preview } = await afterTheMatch();
    const url = `http://127.0.0.1:${await node.port()}`;
    const { commands } = new QuorumbookClient({ url, key: await node.token("bob", "admin") });
    const isBinding = async (text: string) => {
      const answer = await previewApproval(commands, readApproval(text)!);
      return answer.ok && answer.value?.isBinding;
    };
    const { previewHash } = await preview();
    const [bare, hashed] = [await ask(path, bodyOf()), await ask(path, bodyOf({ previewHash }))];
    expect([await isBinding(bare.text), await isBinding(hashed.text)]).toEqual([true, true]);
    await report([0, 1]);
    const late = await ask(path, bodyOf({ previewHash }));
    expect([await isBinding(bare.text), await isBinding(hashed.text), await isBinding(late.text)]).toEqual([
      false,
      false,
      false,
    ]);
    expect(codeOf(await late())).toBe("preview_stale");
  });
});

it("a result without a hash is refused if the bets have changed since the request", async () => {
  const { node, day, ask, together, balance } = await start();
  const id = await node.openGame();
  await day.bet("friend", id);
  await day.bet("rival", id, "opt2");
  const approve = await ask(`/api/games/${id}/settle`, { winner: "opt1" });
  await together("/api/admin/bets/2/void", { reason });
  await day.admin("POST", `/api/games/${id}/close`);
  expectProblem(await approve(), 409, "preview_stale");
  await together(`/api/games/${id}/settle`, { winner: "opt2" });
  await together(`/api/games/${id}/resettle`, { winner: "opt1", reason });
  expect(balance("friend")).toBeGreaterThan(10_000);
});

it.each(["games", "fixtures"])(
  "voiding the bets of %s by time reaches no bet that came after the request",
  async (kind) => {
    const { day, ask, together } = await start();
    await day.open();
    await day.bet("late", 1);
    const request = [`/api/${kind}/1/void-bets`, { from: day.time(-HOUR), reason }] as const;
    const approve = await ask(...request);
    await day.bet("honest", 1);
    expectProblem(await approve(), 409, "preview_stale");
    expect((await together(...request)).body).toMatchObject({ voided: 2 });
  },
);

it("a result for a game that is opened only afterwards pays nothing", async () => {
  const { node, day, ask } = await start();
  const approve = await ask("/api/games/1/settle", { winner: "opt1" });
  expectProblem(await approve(), 404, "game_not_found");
  const again = await ask("/api/games/1/settle", { winner: "opt1" });
  await day.bet("friend", await node.openGame());
  await day.admin("POST", "/api/games/1/close");
  expectProblem(await again(), 409, "preview_stale");
});

it("the approval of the longest list fits into a header", async () => {
  const { ask } = await start();
  const results = Array.from({ length: 400 }, (_, at) => ({ fixtureId: at + 1, facts: FINAL }));
  const { text } = await ask("/api/facts", { results });
  expect([text.length < 7_000, readApproval(text)?.previewHashes?.length]).toEqual([true, 400]);
});

it("a list whose own hashes hold needs none in its approval", async () => {
  const { day, ask } = await start();
  await day.open();
  await day.pass(3 * HOUR);
  const { previewHash } = (await day.admin("POST", "/api/fixtures/1/facts/preview", { facts: FINAL })).body;
  const { text } = await ask("/api/facts", { results: [{ fixtureId: 1, facts: FINAL, previewHash }] });
  expect(readApproval(text)).not.toHaveProperty("previewHashes");
});

it("a node catches up before it binds an effect, and gives no approval if it cannot preview", async () => {
  const { node, day } = await start();
  const path = `/api/games/${await node.openGame()}/settle`;
  const { gateway, archiveAccess } = node.node.services;
  const barrier = vi.spyOn(gateway, "barrier");
  await node.call("POST", path, { as: "admin", body: { winner: "opt1" } });
  expect(barrier).toHaveBeenCalledOnce();
  const read = vi.spyOn(archiveAccess, "read");
  read.mockRejectedValueOnce(new ProblemError({ code: "no_leader", detail: "There is no leader." }));
  expect((await day.admin("POST", path, { winner: "opt1" })).body).toMatchObject({ code: "no_leader" });
});

it.each([
  ["/api/games/1/withdraw", { outcome: "opt2" }],
  ["/api/fixtures/1/withdraw", { participant: 2 }],
])("rule4 by %s deducts the percent that its approval names", async (path, runner) => {
  const { day, ask, together, balance } = await start();
  const markets = [{ type: "outright", pricing: { odds: [9, 4, 3, 2.5] } }];
  await day.open({ name: "Derby", participants: ["Ash", "Birch", "Cedar", "Dale"], markets });
  await day.bet("friend", 1);
  const approve = await ask(path, { ...runner, deduction: "rule4", reason });
  expect(readApproval(approve.text)?.why).toBe("Rule 4 deducts 25 %.");
  expect((await day.admin("PUT", "/api/games/1/prices", { odds: [4, 16, 3, 2.5] })).status).toBe(200);
  expect([codeOf(await approve()), codeOf(await approve())]).toEqual(["accepted", "accepted"]);
  await day.admin("POST", "/api/games/1/close");
  await together("/api/games/1/settle", { winner: "opt1" });
  expect(balance("friend")).toBe(9_000 + 7_000);
});

describe("with a cashier", () => {
  const rules = { payments: "cashier", welcome: { amount: 0, stakeFirst: true } };
  const pay = (kind: string, amount: number, reference: string) =>
    ["/api/admin/payments", { userId: "cy", kind, amount, reference }] as const;

  it("a write-off covers the debt that it was asked for", async () => {
    const { node, ask, together, balance } = await start(rules);
    await node.get("/api/balance", { as: "cy" });
    await together(...pay("chargeback", 500, "one"));
    const approve = await ask("/api/admin/users/cy/write-off", { reason });
    await together(...pay("chargeback", 1, "two"));
    expectProblem(await approve(), 400, "invalid_request");
    expectProblem(
      await (await ask("/api/admin/users/cy/write-off", { reason, debtMax: 500 }))(),
      400,
      "invalid_request",
    );
    expect(balance("cy")).toBe(-501);
    expect((await together("/api/admin/users/cy/write-off", { reason })).body).toMatchObject({
      written: 501,
    });
  });

  it("a write-off that names more than the debt covers no later debt", async () => {
    const { node, ask, together, balance } = await start(rules);
    await node.get("/api/balance", { as: "cy" });
    await together(...pay("chargeback", 500, "one"));
    const approve = await ask("/api/admin/users/cy/write-off", { reason, debtMax: 9_000 });
    await together(...pay("chargeback", 1, "two"));
    expectProblem(await approve(), 400, "invalid_request");
    expect(balance("cy")).toBe(-501);
  });

  it("failing a withdrawal does not return it once it has been paid, unless the request says that the bank has returned it", async () => {
    const { node, ask, together, balance } = await start(rules);
    await node.get("/api/balance", { as: "cy" });
    await together(...pay("deposit", 500, "one"));
    await node.post("/api/withdrawals", { amount: 500 }, { as: "cy" });
    const approve = await ask("/api/admin/payments/2/fail", { reason });
    await together("/api/admin/payments/2/confirm", { reference: "sent" });
    expectProblem(await approve(), 409, "payment_closed");
    expect(balance("cy")).toBe(0);
    expectProblem(
      await node.post("/api/admin/payments/2/fail", { reason }, { as: "admin" }),
      409,
      "payment_closed",
    );
    await together("/api/admin/payments/2/fail", { reason, returned: true });
    expect(balance("cy")).toBe(500);
  });
});

it("every guarded route that takes a previewHash is bound to its preview", () => {
  const routes = ROUTE_LIST.flatMap(
    (list) => Object.entries<object>(list) as [string, Route & RouteConfig][],
  );
  const previewed = routes.filter(
    ([, { body, secondPerson }]) => secondPerson && JSON.stringify(body ?? {}).includes('"previewHash"'),
  );
  expect(previewed.filter(([name]) => GUARDED_LIST.get(name)!.effect === undefined)).toEqual([]);
  expect(previewed.length).toBeGreaterThan(3);
});
