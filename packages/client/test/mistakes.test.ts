// Calls that only plain JavaScript allows, and addresses that do not answer. Each message must name the cause.
import { afterEach, expect, test, vi } from "vitest";
import { QuorumbookClient } from "../src/index.ts";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

const url = "http://127.0.0.1:9000";
const bet = { gameId: 1, outcome: "opt1", stake: 100, odds: 2, accept: "any" } as const;

function failWith(code: string) {
  const cause = Object.assign(new Error(`${code} from the system`), { code });
  const fetch = vi.fn<() => Promise<Response>>(() =>
    Promise.reject(new TypeError("fetch failed", { cause })),
  );
  vi.stubGlobal("fetch", fetch);
  return fetch;
}

test.each<[unknown, string]>([
  [undefined, "The options must be an object"],
  [url, "{ url: "],
  [{ baseUrl: url }, "url is missing"],
  [{ url: "localhost:8080" }, "with its scheme"],
  [{ url: "http://" }, "with its scheme"],
  [{ url, key: 7 }, "key must be the text"],
  [{ url, key: "qbk_…" }, "Copy the whole key"],
  [{ url, key: "qbk_a\nb" }, "a line break"],
  [{ url, timeoutMs: "5s" }, "a number of milliseconds"],
])("the options %j are explained", (options, words) => {
  expect(() => new QuorumbookClient(options as never)).toThrow(words);
});

test("an unknown option is refused, with the remedy for those of other clients", async () => {
  expect(() => new QuorumbookClient({ url, apiKey: "qbk_1" } as never)).toThrow('"apiKey". Call it key.');
  expect(() => new QuorumbookClient({ url, colour: "red" } as never)).toThrow(
    "It takes url, key, token, timeoutMs.",
  );
  const changes = new QuorumbookClient({ url }).changes({ curser: "now" } as never);
  await expect(changes.next()).rejects.toThrow('no option "curser"');
});

test.each<[string, unknown[], string]>([
  ["login", [{ username: "ann", password: "secret" }], "Call login(username, password)"],
  ["register", ["ann"], "The password is missing"],
  ["placeBet", [1, "opt1", 100], "one object, { gameId"],
  ["deposit", [{ amount: 5 }], "a number of minor units"],
  ["call", ["/api/rules"], "a method and a path"],
  ["call", ["GET /api/games/:id", { id: 1 }], "needs { params: { id } }"],
])("%s refuses the mistake in case %# as a value, and sends nothing", async (method, values, words) => {
  const fetch = failWith("ECONNREFUSED");
  const client = new QuorumbookClient({ url });
  const target = method === "call" ? client.commands : client;
  const answer: { problem?: object } = await Reflect.apply(Reflect.get(target, method), target, values);
  const problem = { code: "invalid_request", status: 400, detail: expect.stringContaining(words) };
  expect(answer.problem ?? answer).toMatchObject(problem);
  expect(fetch).not.toHaveBeenCalled();
});

test.each<[unknown, unknown, string]>([
  [() => undefined, "all", "{ onPublic: console.log }"],
  [{ onMessage() {} }, "all", "no handler onMessage"],
  [{}, 7, "a list of ids"],
])("follow names the mistake in case %#", (handlers, games, words) => {
  expect(() => new QuorumbookClient({ url }).follow(handlers as never, games as never)).toThrow(words);
});

test("a field outside the body is refused", async () => {
  expect(
    await new QuorumbookClient({ url }).commands.call("POST /api/deposits", { amount: 5 } as never),
  ).toMatchObject({
    problem: { code: "invalid_request", detail: expect.stringContaining('"amount". Put it into { body') },
  });
});

test.each([
  ["ECONNREFUSED", "Nothing listens there"],
  ["ENOTFOUND", "The name of the host is unknown"],
  ["ERR_SSL_WRONG_VERSION_NUMBER", "Write http://"],
  ["ECONNRESET", "ECONNRESET from the system"],
])("after %s the problem names the address and the reason", async (code, reason) => {
  failWith(code);
  const answer = await new QuorumbookClient({ url }).commands.call("GET /api/rules", undefined as never);
  expect(answer).toMatchObject({ ok: false, problem: { code: "network_failed" } });
  expect(!answer.ok && answer.problem.detail).toMatch(
    new RegExp(`^${url}/api/rules did not answer.*${reason}`),
  );
});

test("a guest's bet to the address of a socket ends, and names the scheme", async () => {
  vi.useFakeTimers();
  vi.stubGlobal("fetch", () =>
    Promise.reject(new TypeError("fetch failed", { cause: new Error("unknown scheme") })),
  );
  const decision = new QuorumbookClient({ url: "ws://127.0.0.1:9000" }).placeBet(bet);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await decision).toMatchObject({ problem: { detail: expect.stringContaining("need http://") } });
});

test.each<[string, object, unknown, RegExp]>([
  ["unauthenticated", {}, 1, /^Nobody is signed in: await client.login.* No\.$/],
  ["unauthenticated", { key: "qbk_1\n" }, 1, /^No\.$/],
  ["not_found", { url: `${url}/api` }, 1, /^The request went to \/api\/api\/games\/1: take \/api off/],
  ["not_found", {}, { id: 1 }, /give the id itself/],
  ["not_found", {}, undefined, /games\/undefined has no id/],
  ["not_found", {}, 7, /^No\.$/],
])("%s gets advice only if the program is the cause, in case %#", async (code, options, id, detail) => {
  const status = code === "not_found" ? 404 : 401;
  const headers = { "content-type": "application/problem+json" };
  vi.stubGlobal("fetch", async () => Response.json({ code, status, detail: "No." }, { status, headers }));
  const answer = await new QuorumbookClient({ url, ...options }).commands.game(id as never);
  expect(answer).toMatchObject({ problem: { code, detail: expect.stringMatching(detail) } });
});

test("a time-out names its limit", async () => {
  vi.stubGlobal("fetch", () => Promise.reject(new DOMException("aborted", "TimeoutError")));
  const problem = await new QuorumbookClient({ url, timeoutMs: 250 }).login("ann", "secret");
  expect(problem?.detail).toBe(`${url}/api/auth/login did not answer within 250 ms (timeoutMs).`);
});

test.each([
  ["a guest who never reached the address is told", undefined, "ECONNREFUSED", "undecided"],
  ["a program with a key waits for the book", "qbk_1", "ECONNREFUSED", "accepted"],
  ["a bet that may have arrived is repeated", undefined, "ECONNRESET", "accepted"],
])("%s", async (_, key, code, type) => {
  vi.useFakeTimers();
  const fetch = failWith(code);
  const decision = new QuorumbookClient({ url, key }).placeBet(bet);
  await vi.advanceTimersByTimeAsync(60_000);
  fetch.mockImplementation(async () => Response.json({}));
  await vi.advanceTimersByTimeAsync(10_000);
  expect((await decision).type).toBe(type);
});

test("the stream names an address that it cannot reach, but not a connection that broke later", () => {
  const sockets: EventTarget[] = [];
  vi.stubGlobal(
    "WebSocket",
    class extends EventTarget {
      readonly place = sockets.push(this);
      close() {}
    },
  );
  const details: string[] = [];
  const client = new QuorumbookClient({ url });
  const streams = [0, 1].map(() => client.follow({ onUnreachable: ({ detail }) => details.push(detail) }));
  sockets[1]!.dispatchEvent(new Event("open"));
  for (const socket of sockets) socket.dispatchEvent(new Event("error"));
  for (const stream of streams) stream.stop();
  expect(details).toEqual(["ws://127.0.0.1:9000/ws did not answer."]);
});
