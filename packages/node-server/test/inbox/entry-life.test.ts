// How a request is filed, how long it waits, and what closes it. These examples need no node.
import type { Book } from "@quorumbook/betting-core";
import { REQUEST_LENGTH_MAX } from "@quorumbook/betting-core/internal";
import { expect, it, vi } from "vitest";
import { deskWith } from "../../../betting-core/test/contract/desk.ts";
import { ProblemError } from "../../src/contract/problem-codes.ts";
import { closeEntry, fileRequest, takeEntry } from "../../src/features/approvals/entries.ts";
import type { Approved } from "../../src/security/second-person.ts";
import { lifeOf } from "../../src/features/approvals/watched.ts";
import { GUARDED_LIST } from "../../src/features/guarded-list.ts";
import type { RouteRequest } from "../../src/http/route-request.ts";
import type { Identity } from "../../src/security/identity.ts";
import type { Services } from "../../src/services/all-services.ts";

const entry = { id: 3, askedIndex: 8 };
const ASKED = { method: "POST", path: "/api/unguarded", body: "", by: "ann", key: "a-key" } as Approved;
const ANN = { userId: "ann", role: "admin" } as Identity;

function start(outcome: object = { status: "accepted", ...entry }) {
  const submit = vi.fn(async (_command: object) => {
    if (outcome instanceof Error) throw outcome;
    return { outcome };
  });
  const services = {
    machine: { book: deskWith().book },
    log: { now: () => 0 },
    protections: { all: () => [], routes: new Map() },
    gateway: { submit },
    archiveAccess: { read: () => ({}) },
  } as unknown as Services;
  const request = {} as RouteRequest;
  return {
    commands: () => submit.mock.calls.flatMap(([command]) => command),
    file: async (who = ANN, body = "") =>
      (await fileRequest(request, services, who, { ...ASKED, body })).entry,
    take: (approved: Approved) => takeEntry(request, services, ANN, approved),
    close: (approved: Approved, status: number) => closeEntry(services, approved, status, '{"detail":"No."}'),
  };
}

it("a request is filed unless it is too long, or a feed's", async () => {
  const longest = "a".repeat(REQUEST_LENGTH_MAX - JSON.stringify(ASKED).length);
  expect(await start().file(ANN, longest)).toEqual(entry);
  expect(await start().file(ANN, `${longest}a`)).toBeUndefined();
  expect(await start().file({ ...ANN, scope: "feed" })).toBeUndefined();
});

it("the book learns whether a key has asked", async () => {
  const { file, commands } = start();
  await file();
  await file({ ...ANN, scope: "results" });
  expect(commands().map((command) => "byKey" in command && command.byKey)).toEqual([false, true]);
});

it("a request that the book or the log refuses has no entry, but a bug is not hidden", async () => {
  for (const outcome of [{ status: "rejected" }, new ProblemError({ code: "no_leader", detail: "" })])
    expect(await start(outcome).file()).toBeUndefined();
  await expect(start(new Error("A bug")).file()).rejects.toThrow("A bug");
});

it.each([
  [{ code: "invalid_request", path: "id", message: "It was withdrawn." }, "It was withdrawn."],
  [{ code: "frozen" }, "The approval has ended."],
])("an approval ends if the book answers %j about its entry", async (rejection, detail) => {
  const { take } = start({ status: "rejected", rejection });
  await expect(take({ ...ASKED, entry })).rejects.toMatchObject({ refusal: { code: "forbidden", detail } });
  await expect(take(ASKED)).resolves.toBeUndefined();
  await expect(start().take({ ...ASKED, entry })).resolves.toBeUndefined();
});

it.each([
  [200, [{ id: 3, step: "finish" }]],
  [400, [{ id: 3, step: "refuse", refusal: "No." }]],
  [429, []],
  [500, []],
])("the status %i closes an entry with %j", async (status, expected) => {
  const { close, commands } = start();
  await close(ASKED, status);
  await close({ ...ASKED, entry }, status);
  expect(commands()).toMatchObject(expected);
});

const BOOK = {
  bet: (id: number) => (id === 1 ? { gameId: 5 } : undefined),
  multiples: new Map([[1, { legs: [{ picks: [{ gameId: 5 }, { gameId: 6 }] }] }]]),
  fixture: (ref: string) => (ref === "known" ? { id: 4 } : undefined),
} as unknown as Book;
const A_DAY = {};
const briefly = (some = {}) => ({ watched: { fixtureIds: [], gameIds: [], ...some } });
const untilItBegins = (some = {}) => ({ ...briefly(some), forADay: true });
const result = (state: string, fixtureId = 1) => ({ fixtureId, facts: { state } });

it.each<[string, object, object]>([
  ["POST /api/games/:id/settle", { winner: "opt1" }, A_DAY],
  ["POST /api/games/:id/settle", { push: true }, untilItBegins({ gameIds: [1] })],
  ["POST /api/games/:id/settle", { grades: ["void"] }, untilItBegins({ gameIds: [1] })],
  ["POST /api/fixtures/:id/facts", result("halfTime"), A_DAY],
  ["POST /api/fixtures/:id/facts", result("abandoned"), untilItBegins({ fixtureIds: [1] })],
  ["POST /api/facts", { results: [result("final")] }, A_DAY],
  [
    "POST /api/facts",
    { results: [result("final"), result("postponed", 2)] },
    untilItBegins({ fixtureIds: [2] }),
  ],
  ["POST /api/fixtures", { fixtures: [{ ref: "new" }, { ref: "known" }] }, briefly({ fixtureIds: [4] })],
  ["POST /api/admin/seasons", {}, A_DAY],
  ["POST /api/admin/seasons", { voidOpen: true }, briefly()],
])("%s with %j waits only while waiting teaches nothing", (route, body, life) => {
  expect(lifeOf(route, GUARDED_LIST.get(route)!, { params: { id: 1 }, body }, BOOK)).toEqual(life);
});

it.each([
  ["bets/:id/void", 1, {}, untilItBegins({ gameIds: [5] })],
  ["bets/:id/void", 2, {}, untilItBegins()],
  ["multiples/:id/void", 1, {}, untilItBegins({ gameIds: [5, 6] })],
  ["bets/:id/void", 1, { waits: "briefly" }, briefly({ gameIds: [5] })],
  ["bets/:id/void", 1, { waits: "aDay" }, A_DAY],
  ["rules", 1, {}, briefly()],
] as const)("%s for %i, declared as %j, watches what its path names", (path, id, config, life) => {
  expect(lifeOf(`POST /api/admin/${path}`, config, { params: { id } }, BOOK)).toEqual(life);
});
