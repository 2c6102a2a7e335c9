// @module-tag feature
// A summary says what its approval then does, and a request or a proposal protects only what it concerns.
import { gameId, minorUnits, SYSTEM, type UserId } from "@quorumbook/betting-core";
import { newFolder } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import { SUMMARY_ROUTES, type WaitingRequest } from "../../src/features/inbox/contract.ts";
import { HOUR, MatchDay, RESULT } from "../support/match-day.ts";
import {
  conforms,
  expectProblem,
  freshKey,
  type MemoryNodeOptions,
  startMemoryNode,
} from "../support/memory-node.ts";
import { withoutChecks } from "../support/without-checks.ts";

const [ANN, BOB] = [{ as: "admin" }, { as: "bob", role: "admin" }];
const reason = "The league says so";
const final = (...score: number[]) => ({ facts: { state: "final", score }, reason });

async function start(version = 9, archive?: MemoryNodeOptions["archive"]) {
  const rules = {
    payments: "cashier",
    welcome: { amount: minorUnits(0), stakeFirst: false },
    currency: { code: "EUR", exponent: 2 },
  } as const;
  const node = await startMemoryNode({
    version,
    ...(archive && { archive }),
    listedUsers: { staff: ["tom"] },
    secondPerson: ["settle", "void", "payments"],
    rules,
  });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const book = () => node.node.services.machine.book;
  const inbox = async () => (await node.get("/api/admin/inbox", BOB)).body;
  const requests = async () => (await inbox())["approvals"] as WaitingRequest[];
  const ask = async (path: string, body: object) => {
    const { body: refusal, text } = await node.post(path, body, ANN);
    expect(refusal["inboxId"], text).toBeDefined();
    return (await requests()).find(({ id }) => id === refusal["inboxId"])!;
  };
  const approve = ({ method, path, body, approval = "" }: WaitingRequest) =>
    node.call(method, path, { ...BOB, body, key: freshKey(), headers: { "book-approval": approval } });
  const summary = async (path: string, body: object, method = "POST", who: object = BOB) => {
    const answer = await node.post("/api/admin/approvals/preview", { method, path, body }, who);
    conforms(SUMMARY_ROUTES["POST /api/admin/approvals/preview"].answer, answer.body);
    return answer.body;
  };
  const balances = () => ["cy", "di"].map((id) => book().account(id as UserId)!.balance);
  /** Approves a request, and fails unless each balance changes as its summary has said. */
  const both = async (path: string, body: object) => {
    const [request, said, before] = [await ask(path, body), await summary(path, body), balances()];
    const { status, text } = await approve(request);
    expect(status, text).toBeLessThan(300);
    await day.pass(1);
    expect(balances().map((balance, at) => balance - before[at]!)).toEqual(
      ["cy", "di"].map((id) => said.customers.find(({ userId }) => userId === id)?.change ?? 0),
    );
    return said;
  };
  for (const as of ["cy", "di"]) await node.get("/api/balance", { as });
  for (const userId of ["cy", "di"])
    await both("/api/admin/payments", { userId, kind: "deposit", amount: 10_000, reference: freshKey() });
  const withdraw = async (as: string, amount: number) =>
    ((await node.post("/api/withdrawals", { amount }, { as })).body["payment"] as { id: number }).id;
  return {
    node,
    day,
    book,
    inbox,
    requests,
    ask,
    approve,
    summary,
    both,
    withdraw,
    claim: async (id: number) =>
      (await node.post(`/api/admin/payments/${id}/claim`, {}, ANN)).body["code"] ?? "ok",
    decline: ({ id }: WaitingRequest) => node.call("DELETE", `/api/admin/inbox/${id}`, BOB),
    status: (id: number) => book().game(gameId(id))!.status,
    propose: (fixtureId: number, kind: string, ...score: number[]) =>
      day.admin("PUT", "/api/feeds/own", {
        proposals: [{ kind, fixtureId, reason, since: "2026-11-22T12:00:00Z", facts: final(...score).facts }],
      }),
    declineProposal: (fixtureId: number) =>
      node.post(
        "/api/admin/proposals/decline",
        { feed: "own", fixtureId, since: "2026-11-22T12:00:00Z" },
        BOB,
      ),
  };
}

/** Cy has won 41.00 on the away side, and Di has lost 10.00 on the home side. */
async function afterWrongResult(...options: Parameters<typeof start>) {
  const desk = await start(...options);
  const match = await desk.day.open();
  await desk.day.bet("cy", match.result, "opt3");
  await desk.day.bet("di", match.result, "opt1");
  await desk.day.pass(2 * HOUR);
  await desk.both(`${match.path}/facts`, final(1, 2));
  return { ...desk, match };
}

it("a correction names both scores, who gains and loses, and the debt", async () => {
  const { match, both, withdraw, summary } = await afterWrongResult();
  await withdraw("cy", 12_000);
  const forTrader = await summary(`${match.path}/facts`, final(2, 1), "POST", { as: "tom", role: "trader" });
  expect(forTrader.customers.map(({ text }) => text)).toEqual(["Loses €41.00.", "Gets €19.50."]);
  expect(await both(`${match.path}/facts`, final(2, 1))).toMatchObject({
    title: "Correct a result",
    values: [{ name: "Result", before: "1–2", after: "2–1" }, { after: reason }],
    paid: 1_950,
    takenBack: 4_100,
    debts: 3_000,
    customers: [
      {
        text: "Loses €41.00. The balance goes from €11.00 to a debt of €30.00. Withdrawal 3 of €120.00 is not sent yet.",
      },
      { userId: "di" },
    ],
  });
});

it("voids, payments and credits change each balance as their summaries say", async () => {
  const { node, day, match, both, withdraw } = await afterWrongResult();
  await both(`/api/games/${match.result}/resettle`, { winner: "opt1", reason });
  await both("/api/admin/bets/2/void", { reason, odds: 1.5 });
  await both(`${match.path}/void-bets`, { from: day.time(-3 * HOUR), reason, force: true });
  const open = await day.open();
  await day.bet("cy", open.result);
  await node.post("/api/bets/4/cash-out", { price: 1, accept: "any" }, { as: "cy" });
  expect((await both("/api/admin/bets/4/void-sale", { reason })).takenBack).toBeGreaterThan(0);
  await both(`/api/games/${open.result}/void`, {});
  await day.bet("di", open.total);
  await day.pass(1_000);
  expect((await both(`${open.path}/start`, { startsAt: day.time(-2_000) })).paid).toBe(1_000);
  await both(`/api/admin/payments/${await withdraw("di", 500)}/fail`, { reason });
  await both("/api/admin/users/di/credit", { amount: 700, reason });
  await both("/api/admin/payments", { userId: "cy", kind: "chargeback", amount: 20_000, reference: "back" });
});

it("a rule's values have their units", async () => {
  const { node, summary } = await start();
  const change = { reviewProfit: { personMax: 5_000_000 }, saleCutBp: 250, reason };
  const { values } = await summary("/api/admin/rules", change, "PUT");
  expect(values).toContainEqual({
    name: expect.stringMatching(/one person/),
    before: "not set",
    after: "€50,000.00",
  });
  expect(values).toContainEqual(expect.objectContaining({ after: "2.5 %" }));
  const asked = { method: "PUT", path: "/api/admin/rules", body: change };
  expectProblem(
    await node.post("/api/admin/approvals/preview", asked, { as: "tom", role: "trader" }),
    403,
    "forbidden",
  );
});

it("a half-time result stops only its half, and a decline leaves a trader's suspension and asks for new prices", async () => {
  const { day, ask, decline, status } = await start();
  const {
    path,
    result,
    total: half,
  } = await day.open({ inPlay: true, delayMs: 0, markets: [RESULT, { ...RESULT, period: "firstHalf" }] });
  await day.kickOff(path);
  await ask(`${path}/facts`, { facts: { state: "halfTime", halfTime: [0, 0] } });
  expect([status(result), status(half)]).toEqual(["open", "suspended"]);
  const request = await ask(`${path}/facts`, { facts: { ...final(0, 0).facts, halfTime: [0, 0] } });
  const setPrices = () => day.admin("PUT", `/api/games/${result}/prices`, { odds: [2, 3.5, 4] });
  await setPrices();
  await day.admin("POST", `${path}/resume`, { keepPrices: true });
  expect(status(result)).toBe("suspended");
  await decline(request);
  expect(status(result)).toBe("suspended");
  await setPrices();
  expect([status(result), status(half)]).toEqual(["open", "suspended"]);
});

it("a game that staff suspend while its result waits stays suspended after a decline", async () => {
  withoutChecks();
  const { node, day, ask, decline, status } = await start();
  const ids = [await node.openGame(), await node.openGame()];
  const requests = await Array.fromAsync(ids, (id) => ask(`/api/games/${id}/settle`, { winner: "opt1" }));
  await day.admin("POST", `/api/games/${ids[0]}/suspend`, { reason: "Under investigation" });
  for (const request of requests) await decline(request);
  expect(ids.map(status)).toEqual(["suspended", "open"]);
});

it("an expired request holds until a person ends it, and staff see why", async () => {
  withoutChecks();
  const { node, day, match, ask, requests, decline, withdraw, claim, inbox } = await afterWrongResult();
  await ask(`${match.path}/facts`, final(2, 1));
  const [needed, spare] = [await withdraw("cy", 9_001), await withdraw("di", 9_000)];
  await day.pass(48 * HOUR);
  await ask("/api/admin/users/di/credit", { amount: 1, reason });
  const [expired] = await requests();
  expect(expired).toMatchObject({
    state: "outdated",
    protects: [expect.stringMatching(/nobody can stake or pay out/)],
  });
  expect((await inbox())["payments"]).toMatchObject([
    { waitsFor: expect.stringContaining(`Request ${expired!.id}`) },
    {},
  ]);
  expect([await claim(needed), await claim(spare)]).toEqual(["review_required", "ok"]);
  const entered = { userId: "cy", kind: "withdrawal", amount: 1, reference: "till" };
  expectProblem(
    await node.call("POST", "/api/admin/payments", {
      ...BOB,
      body: entered,
      headers: {
        "book-approval": String((await node.post("/api/admin/payments", entered, ANN)).body["approval"]),
      },
    }),
    409,
    "review_required",
  );
  await decline(expired!);
  expect(await claim(needed)).toBe("ok");
});

it("a withdrawal that leaves enough for the correction, to the cent, can be claimed", async () => {
  const { match, ask, withdraw, claim, propose } = await afterWrongResult();
  await ask(`${match.path}/facts`, final(2, 1));
  await propose(match.fixtureId, "correction", 2, 1);
  expect(await claim(await withdraw("cy", 9_000))).toBe("ok");
});

it.each([10, 9])(
  "at version %i, a feed's correction holds money until an admin declines it",
  async (version) => {
    const { match, propose, declineProposal, withdraw, claim, inbox } = await afterWrongResult(version);
    const id = await withdraw("cy", 13_100);
    await propose(match.fixtureId, "correction", 2, 1);
    expect(await claim(id)).toBe("review_required");
    await declineProposal(match.fixtureId);
    await propose(match.fixtureId, "correction", 2, 1);
    expect([await claim(id), (await inbox())["proposals"]]).toEqual(["ok", []]);
  },
);

it("a feed's correction holds money also if its match is in the archive, however long it waits", async () => {
  const archive = {
    folder: newFolder(),
    policy: { rows: 4 },
    pace: { idleMs: 5, slowMs: 20, freeBytesMin: 0 },
  };
  const { day, book, match, both, propose, withdraw, claim } = await afterWrongResult(9, archive);
  const archiveAll = async () => {
    const before = book().archive.segments.length;
    for (const days of [1, 40]) {
      await day.pass(days * 24 * HOUR);
      for (let made = 0; made < 8; made++) await both("/api/admin/users/di/credit", { amount: 1, reason });
    }
    await expect.poll(() => book().archive.segments.length).toBeGreaterThan(before + 1);
    await expect.poll(() => book().archive.next(archive.policy)).toBeUndefined();
  };
  await archiveAll();
  expect(book().archive.gamesAtRest({ gameId: match.result })).toEqual([match.result]);
  await propose(match.fixtureId, "correction", 2, 1);
  expect(await claim(await withdraw("cy", 9_000))).toBe("ok");
  const needed = await withdraw("cy", 1);
  expect(await claim(needed)).toBe("review_required");
  await archiveAll();
  expect(await claim(needed)).toBe("review_required");
});

it("money that a waiting chargeback would take cannot be staked, and the rest can", async () => {
  const { node, day, ask, decline } = await start();
  const { result } = await day.open();
  const bet = (as: string, stake: number) =>
    node.post("/api/bets", { gameId: result, outcome: "opt1", stake, odds: 1.01, accept: "any" }, { as });
  const chargeback = { userId: "cy", kind: "chargeback", amount: 9_000, reference: "back" };
  const request = await ask("/api/admin/payments", chargeback);
  expect((await bet("cy", 1_001)).body).toMatchObject({ code: "insufficient_balance", disputed: 9_000 });
  expect([(await bet("cy", 1_000)).status, (await bet("di", 1_001)).status]).toEqual([201, 201]);
  await decline(request);
  expect((await bet("cy", 1_001)).status).toBe(201);
});

it("winnings that a waiting correction would take cannot be staked, whoever has asked for it", async () => {
  const { node, day, match, ask, decline, propose, declineProposal } = await afterWrongResult();
  const { result } = await day.open();
  const bet = async (as: string, stake: number) =>
    (
      await node.post(
        "/api/bets",
        { gameId: result, outcome: "opt1", stake, odds: 1.01, accept: "any" },
        { as },
      )
    ).body;
  const refusal = { code: "insufficient_balance", balance: 13_100, disputed: 4_100 };
  const ofGame = await ask(`/api/games/${match.result}/resettle`, { winner: "opt1", reason });
  expect(await bet("cy", 9_001)).toMatchObject(refusal);
  expect(ofGame.protects).toEqual([
    "Until it is decided, nobody can stake or pay out money that it would take back.",
  ]);
  await decline(ofGame);
  await propose(match.fixtureId, "correction", 2, 1);
  expect(await bet("cy", 9_001)).toMatchObject(refusal);
  // A match has one result, so two decisions about it do not add up. Di would gain, which cannot be staked yet.
  const ofMatch = await ask(`${match.path}/facts`, final(2, 1));
  expect(await bet("cy", 9_001)).toMatchObject(refusal);
  expect(await bet("di", 9_001)).toMatchObject({ code: "insufficient_balance", balance: 9_000 });
  expect(await bet("cy", 9_000)).toHaveProperty("bet");
  await decline(ofMatch);
  await declineProposal(match.fixtureId);
  expect(await bet("cy", 4_100)).toHaveProperty("bet");
});

it("an accumulator's winnings cannot be staked while the correction of a leg waits", async () => {
  const { node, day, ask, both } = await start();
  await node.post("/api/admin/multiples/fund", { amount: 100_000, reason }, ANN);
  const double = async () => {
    const open = (name: string) => day.open({ participants: [`${name} North`, `${name} South`] });
    const matches = [await open("Old"), await open("New")];
    const legs = matches.map(({ result }) => ({ picks: [{ gameId: result, outcome: "opt1" }], odds: 1.95 }));
    const place = async (stake: number) =>
      (await node.post("/api/multiples", { stake, accept: "any", legs }, { as: "cy" })).body;
    return { matches, place };
  };
  const won = await double();
  expect(await won.place(1_000)).toMatchObject({ multiple: { stake: 1_000 } });
  await day.pass(2 * HOUR);
  for (const { path } of won.matches) await both(`${path}/facts`, final(2, 1));
  await ask(`${won.matches[0]!.path}/facts`, final(1, 2));
  const { place } = await double();
  expect(await place(9_001)).toMatchObject({ code: "insufficient_balance", disputed: 3_802 });
  expect(await place(9_000)).toHaveProperty("multiple");
});

it("the reversal of a credit is not refused for the money that its own request holds", async () => {
  const { both, withdraw } = await start();
  await withdraw("di", 10_000);
  await both("/api/admin/users/di/credit", { amount: 700, reason });
  expect(
    (await both("/api/admin/users/di/reverse-credit", { creditId: 1, amount: 700, reason })).takenBack,
  ).toBe(700);
});

it.each([10, 9])(
  "at version %i, a feed's result stops a match, also a market that comes later",
  async (version) => {
    const { day, propose, declineProposal, status, book } = await start(version);
    const match = day.match({ markets: [RESULT] });
    const { fixtureId, result } = await day.open(match);
    await propose(fixtureId, "result", 2, 1);
    await day.admin("POST", "/api/fixtures", {
      fixtures: [{ ...match, markets: [{ type: "bothScore", pricing: { odds: [1.9, 1.9] } }] }],
    });
    expect(book().fixture(fixtureId)!.gameIds.map(status)).toEqual(["suspended", "suspended"]);
    await declineProposal(fixtureId);
    await propose(fixtureId, "result", 2, 1);
    expect((await day.bet("cy", result)).status).toBe(201);
    await propose(fixtureId, "result", 3, 1);
    expect(status(result)).toBe("suspended");
  },
);

it("a list whose result the book refuses keeps that match stopped", async () => {
  const { day, ask, approve, requests, status, summary } = await start();
  const [played, early] = [
    await day.open(),
    await day.open({ startsAt: day.time(9 * HOUR), participants: ["Leeds", "Hull"] }),
  ];
  await day.pass(2 * HOUR);
  const body = { results: [played, early].map(({ fixtureId }) => ({ fixtureId, facts: final(1, 0).facts })) };
  expect((await summary("/api/facts", body)).warnings).toEqual([
    expect.stringContaining("would refuse Leeds"),
  ]);
  await approve(await ask("/api/facts", body));
  expect([status(played.result), status(early.result)]).toEqual(["settled", "suspended"]);
  expect(await requests()).toMatchObject([{ state: "refused", refusal: expect.stringContaining("Leeds") }]);
});

it("a request that is too large for the inbox protects until it is declined or approved", async () => {
  const { node, requests, approve, decline, withdraw, claim } = await start();
  const rows = Array.from({ length: 600 }, (_, at) => `${"r".repeat(90)}${at},chargeback,done,0.01,id:cy`);
  const body = { statement: ["reference,type,status,amount,customer", ...rows].join("\n"), units: "major" };
  const send = async () => (await node.post("/api/admin/payments/reconcile", body, ANN)).body;
  const id = await withdraw("cy", 10_000);
  const refusal = await send();
  expect([refusal["code"], refusal["inboxId"]]).toEqual(["second_person_required", undefined]);
  const [entry] = await requests();
  expect([entry!.lacksBody, entry!.approval, await claim(id)]).toEqual([true, undefined, "review_required"]);
  await decline(entry!);
  expect(await requests()).toEqual([]);
  const approval = String((await send())["approval"]);
  expect((await approve({ ...entry!, body, approval })).status).toBe(200);
  expect(await requests()).toEqual([]);
});

it("an author's first 256 requests protect, and the next one says that it does not", async () => {
  const { node, match, requests } = await afterWrongResult();
  for (let amount = 1; amount <= 256; amount++)
    await node.post(
      "/api/admin/payments",
      { userId: "di", kind: "chargeback", amount, reference: "back" },
      ANN,
    );
  expect(await requests()).toHaveLength(256);
  const { body } = await node.post(`${match.path}/facts`, final(2, 1), ANN);
  expect(body["detail"]).toContain("holds no money");
});

it("a transfer that names a waiting deposit confirms it, and is not credited again after a colleague has", async () => {
  const { node, book, ask, approve, both } = await start();
  const request = async () =>
    (await node.post("/api/deposits", { amount: 3_333 }, { as: "cy" })).body["payment"] as {
      id: number;
      payReference: string;
    };
  const entry = (reference: string) => ({ userId: "cy", kind: "deposit", amount: 3_300, reference });
  const [first, second] = [await request(), await request()];
  await both("/api/admin/payments", entry(`FPI ${first.payReference}`));
  expect(book().payment(first.id)).toMatchObject({ state: "confirmed", amount: 3_300 });
  const waiting = await ask("/api/admin/payments", entry(second.payReference));
  await both(`/api/admin/payments/${second.id}/confirm`, { reference: "FP-1", amount: 3_300 });
  expectProblem(await approve(waiting), 409, "payment_closed");
});

it("a member of staff cannot be credited", async () => {
  const { node, ask, approve } = await start();
  await node.get("/api/admin/inbox", { as: "tom", role: "trader" });
  expectProblem(
    await node.post("/api/admin/users/tom/credit", { amount: 700, reason }, { ...ANN, key: freshKey() }),
    400,
    "invalid_request",
  );
  withoutChecks();
  expectProblem(
    await approve(await ask("/api/admin/users/tom/credit", { amount: 700, reason })),
    400,
    "invalid_request",
  );
});

it("the inbox says when more payments wait than it lists", async () => {
  const { node, inbox } = await start();
  const request = (place: number) => node.post("/api/deposits", { amount: 100 }, { as: `payer${place % 6}` });
  for (let place = 0; place < 50; place++) await request(place);
  expect(await inbox()).not.toHaveProperty("hasMorePayments");
  await request(50);
  expect(await inbox()).toMatchObject({ hasMorePayments: true });
});

it.each(["admin/bets/1/void", "fixtures/1/start", "fixtures/1/void-bets"])(
  "%s holds what a bet wins after the request, and the customer and staff are told",
  async (route) => {
    const { node, day, ask, both, withdraw, claim } = await start(10);
    const [match, from] = [await day.open(), day.time()];
    await day.bet("cy", match.result, "opt3");
    await day.pass(2 * HOUR);
    const times = route.endsWith("start") ? { startsAt: from } : route.endsWith("bets") && { from };
    const { id: requestId, protects } = await ask(`/api/${route}`, { reason, ...times });
    expect(protects).toContain(
      "Until it is decided, nobody can stake or pay out money that it would take back.",
    );
    await both(`${match.path}/facts`, final(1, 2));
    const money = { balance: 13_100, withdrawable: 10_000, disputed: 3_100 };
    expect((await node.get("/api/balance", { as: "cy" })).body).toMatchObject(money);
    expect((await node.get("/api/admin/users/cy", BOB)).body).toMatchObject({
      ...money,
      holds: [{ cause: "request", owner: "admin", requestId, amount: 3_100 }],
    });
    const paymentId = await withdraw("cy", 10_001);
    expect(await claim(paymentId)).toBe("review_required");
    expect((await node.get("/api/cluster/check", BOB)).text).toContain(
      `Withdrawal ${paymentId}: Request ${requestId} would take`,
    );
  },
);

it("the release of one of two holds says which one remains", async () => {
  const { node, summary, both, withdraw } = await start(10);
  const paymentId = await withdraw("cy", 1_000);
  for (const cause of ["disabled", "gift"] as const)
    await node.node.services.gateway.submit({ type: "holdPayment", actor: SYSTEM, paymentId, cause });
  const path = `/api/admin/payments/${paymentId}/release`;
  const notes = async (body: object) => String((await summary(path, { reason, ...body })).notes);
  expect(await notes({})).toMatch(/It then stays on hold\. .* welcome gift\.$/);
  expect(await notes({ heldFor: "gift" })).toMatch(/It then stays on hold\. .* was disabled/);
  await both(path, { reason });
  expect(await notes({})).toContain("may then be sent");
});

it.each([10, 9])(
  "at version %i, an admin declines all of one author, after seeing what that frees",
  async (version) => {
    withoutChecks();
    const { node, day, match, ask, requests, withdraw, claim, status, book } =
      await afterWrongResult(version);
    const coming = await day.open({ participants: ["Leeds", "Hull"] });
    await ask(`${match.path}/facts`, final(2, 1));
    await ask(`${coming.path}/facts`, final(2, 1));
    const [freed, stillHeld] = [await withdraw("cy", 13_100), await withdraw("di", 9_000)];
    await node.post(
      "/api/admin/payments",
      { userId: "di", kind: "chargeback", amount: 1, reference: "back" },
      BOB,
    );
    const declineAll = (body: object, query = "") =>
      node.post(`/api/admin/inbox/decline-all${query}`, { by: "admin", ...body }, BOB);
    const stale = (await declineAll({}, "?dryRun=true")).body;
    await ask("/api/admin/payments", { userId: "di", kind: "chargeback", amount: 2, reference: "more" });
    expect((await declineAll({ previewHash: stale["previewHash"] })).body["code"]).toBe("preview_stale");
    const { body: preview } = await declineAll({}, "?dryRun=true");
    const markets = book().fixture(coming.fixtureId)!.gameIds.length;
    expect(preview).toMatchObject({ declined: 3, markets, withdrawals: 1, amount: 13_100 });
    expect(await requests()).toHaveLength(4);
    expect((await declineAll({ previewHash: preview["previewHash"] })).body).toMatchObject({ declined: 3 });
    expect(await requests()).toMatchObject([{ by: "bob" }]);
    expect([status(coming.result), await claim(freed), await claim(stillHeld)]).toEqual([
      "open",
      "ok",
      "review_required",
    ]);
  },
);
