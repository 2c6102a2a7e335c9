// @module-tag feature
// A node judges a request by its own book, and the command is applied later. One admin tries to use the time between.
import { type Command, minorUnits } from "@quorumbook/betting-core";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { type Answer, expectProblem, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const [DEFAULT_LIMIT, MUCH] = [200_000, 20_000_000];
const reason = "A test";
const RAISED = { type: "bothScore", pricing: { odds: [1.9, 1.9], marginMax: MUCH } };
const pricedAt = (odds: number[]) => [{ ...RAISED, pricing: { ...RAISED.pricing, odds } }];

let node: TestNode;
let day: MatchDay;
beforeAll(async () => {
  node = await startMemoryNode({ secondPerson: ["settle", "void", "bankroll"], rules: {} });
  day = new MatchDay(node);
  await node.get("/api/balance", { as: "cy" });
});
afterAll(() => node.close());

const book = () => node.node.services.machine.book;
const bob = (method: string, url: string, body: object, headers = {}) =>
  node.call(method, url, { as: "bob", role: "admin", body, headers });

/** @returns a function that sends the approved request again */
async function together(method: string, url: string, body: object) {
  const asked = await day.admin(method, url, body);
  expectProblem(asked, 403, "second_person_required");
  const approve = () => bob(method, url, body, { "book-approval": String(asked.body["approval"]) });
  const { status, text } = await approve();
  expect(status, text).toBe(200);
  return approve;
}

async function raisedMatch(more: object = {}) {
  const match = day.match({ markets: [RAISED], ...more });
  const again = await together("POST", "/api/fixtures?prices=update", { fixtures: [match] });
  const id = book().fixture(match.ref)!.gameIds[0]!;
  return { match, id, again, odds: () => book().game(id)?.outcomes[0]?.odds };
}

/** The next command reaches the log only after `first` has happened. */
function after(first: () => Promise<unknown>): void {
  const spy = vi.spyOn(node.log, "submit").mockImplementationOnce(async (command) => {
    spy.mockRestore();
    await first();
    return node.log.submit(command);
  });
}

/** The command is committed, and this node applies it only when it has to. */
function lagsBehind(committed: object): void {
  const catchUp = async () => {
    for (const spy of spies) spy.mockRestore();
    return (await node.log.submit({ actor: "bob", reason, ...committed } as Command)).index;
  };
  const spies = [
    vi.spyOn(node.log, "barrier").mockImplementation(catchUp),
    vi.spyOn(node.log, "submit").mockImplementation(async (command) => {
      await catchUp();
      return node.log.submit(command);
    }),
  ];
}

it("a request on its way restores no limit that somebody lowers meanwhile", async () => {
  const { id } = await raisedMatch();
  const path = `/api/games/${id}/limit`;
  after(() => bob("PUT", path, { marginMax: DEFAULT_LIMIT, reason }));
  const answer = await day.admin("PUT", path, { marginMax: MUCH, reason }, "the-same-key");
  expect(book().game(id)?.pricing.marginMax).toBe(DEFAULT_LIMIT);
  expectProblem(answer, 400, "invalid_request");
  const repeat = await day.admin("PUT", path, { marginMax: MUCH, reason }, "the-same-key");
  expectProblem(repeat, 403, "second_person_required");
});

it.each([{ stakeMax: 100 }, { shareBp: 1 }])(
  "a request on its way does not undo the terms %o",
  async (terms) => {
    const path = "/api/admin/users/cy/terms";
    after(() => bob("PUT", path, { ...terms, reason }));
    await day.admin("PUT", path, { reason });
    expect(book().terms("cy" as never)).toEqual(terms);
    await together("PUT", path, { reason });
  },
);

it("an import on its way changes no match that two admins open or change meanwhile", async () => {
  const { match } = await raisedMatch();
  const startsAt = day.time(HOUR / 2);
  after(() => together("POST", "/api/fixtures", { fixtures: [{ ...match, startsAt }] }));
  await day.admin("POST", "/api/fixtures", { fixtures: [match] });
  expect(book().fixture(match.ref)?.startsAt).toBe(Date.parse(startsAt));

  const wild = day.match({ markets: [{ type: "bothScore", pricing: { odds: [1000, null] } }] });
  after(() => raisedMatch({ ref: wild.ref }));
  const { body } = await day.admin("POST", "/api/fixtures?prices=update", { fixtures: [wild] });
  expect(body).toMatchObject({ items: [{ result: "refused", code: "invalid_request" }] });
});

it("an import on its way restores no card numbers", async () => {
  const markets = [{ type: "outright", line: 1, pricing: { odds: [1.3, 5, 9] } }];
  const race = day.match({ name: "Race", participants: ["A", "B", "C"], markets });
  const numbered = (...numbers: number[]) => ({ fixtures: [{ ...race, numbers }] });
  await day.admin("POST", "/api/fixtures", numbered(1, 2, 3));
  after(() => together("POST", "/api/fixtures", numbered(3, 2, 1)));
  await day.admin("POST", "/api/fixtures", numbered(1, 2, 3));
  expect(book().fixture(race.ref)?.numbers).toEqual([3, 2, 1]);
});

it("a node that lags judges by the newest rules", async () => {
  await together("PUT", "/api/admin/rules", { pricing: { marginMax: MUCH }, reason });
  lagsBehind({ type: "setRules", pricing: { marginMax: minorUnits(DEFAULT_LIMIT) } });
  const game = { question: "Mine?", category: "real", outcomes: ["A", "B"], pricing: RAISED.pricing };
  expectProblem(await day.admin("POST", "/api/games", game), 403, "second_person_required");
});

it("a request for the next game or match does not wait in the log for it", async () => {
  const { id, match } = await raisedMatch();
  const [game, fixture] = [`/api/games/${id + 1}`, `/api/fixtures/${book().fixture(match.ref)!.id + 1}`];
  const odds = [1000, null];
  const answers: Answer[] = [
    await day.admin("PUT", `${game}/prices`, { odds }),
    await day.admin("PUT", "/api/prices", { prices: [{ gameId: id + 1, odds }] }),
    await day.admin("POST", `${game}/resume`, { keepPrices: true }),
    await day.admin("POST", `${game}/reschedule`, { startsAt: day.time(HOUR), reason }),
    await day.admin("PUT", `${fixture}/model`, { expectedGoals: [3, 0.3] }),
    await day.admin("POST", `${fixture}/resume`, { keepPrices: true }),
  ];
  for (const { commandIndex, text } of answers)
    expect([commandIndex, text]).toEqual([undefined, expect.stringContaining("_not_found")]);
});

it("an approved import and an approved list of prices take effect once", async () => {
  const { id, again, odds } = await raisedMatch({ markets: pricedAt([2.5, 1.5]) });
  await day.admin("PUT", `/api/games/${id}/prices`, { odds: [1.9, 1.9] });
  expect((await again()).body).toMatchObject({ items: [{ result: "created" }] });
  expect(odds()).toBe(19_000);

  const listAgain = await together("PUT", "/api/prices", { prices: [{ gameId: id, odds: [50, 1.01] }] });
  await day.admin("PUT", `/api/games/${id}/prices`, { odds: [1.9, 1.9] });
  expect((await listAgain()).body).toMatchObject({ items: [{ result: "changed" }] });
  expect(odds()).toBe(19_000);
});

it("the repeat of an approved import with a model gets its first answer", async () => {
  const match = day.match({ markets: [], model: { expectedGoals: [1.5, 1.1] } });
  const again = await together("POST", "/api/fixtures", {
    fixtures: [match, day.match({ markets: [RAISED] })],
  });
  expect((await again()).body).toMatchObject({ items: [{ result: "created" }, { result: "created" }] });
});
