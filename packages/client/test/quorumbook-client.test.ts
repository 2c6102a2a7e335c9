import { afterEach, expect, test, vi } from "vitest";
import { openSocket, QuorumbookClient } from "../src/index.ts";
import { after } from "../src/timers.ts";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

function recordRequests() {
  const requests: { address: string; signal: RequestInit["signal"] }[] = [];
  vi.stubGlobal("fetch", async (address: URL, { signal }: RequestInit) => {
    requests.push({ address: address.href, signal });
    return Response.json({ items: [] });
  });
  return requests;
}

test.each([
  ["https://example.org", "example.org"],
  ["https://example.org/bets", "example.org/bets"],
  ["HTTPS://example.org/club/bets//?from=mail#top", "example.org/club/bets"],
])("logins, requests and the stream stay below the address %s", async (url, book) => {
  const requests = recordRequests();
  const socket = vi.fn<(address: string) => void>();
  vi.stubGlobal("WebSocket", socket);
  const client = new QuorumbookClient({ url });
  await client.login("ann", "a password");
  await client.commands.games({ status: "open" });
  openSocket(url);
  expect(requests.map(({ address }) => address)).toEqual([
    `https://${book}/api/auth/login`,
    `https://${book}/api/games?limit=50&status=open`,
  ]);
  expect(socket.mock.calls.map(([address]: unknown[]) => address)).toEqual([`wss://${book}/ws`]);
});

test.each([
  [Number.POSITIVE_INFINITY, null],
  [2 ** 31, null],
  [60_000.5, expect.any(AbortSignal)],
])("timeoutMs %d holds for requests and imports", async (timeoutMs, signal) => {
  const requests = recordRequests();
  const { commands } = new QuorumbookClient({ url: "http://book", timeoutMs });
  await commands.games();
  await commands.importFixtures([]);
  expect(requests).toMatchObject([{ signal }, { signal }]);
});

test.each([0, -1, Number.NaN])("timeoutMs %d is refused at once", (timeoutMs) => {
  expect(() => new QuorumbookClient({ url: "http://book", timeoutMs })).toThrow(/must be above 0/);
});

test("a pause that no timer can hold does not end at once", () => {
  vi.useFakeTimers();
  const work = vi.fn<() => void>();
  after(2 ** 40, work);
  vi.advanceTimersByTime(86_400_000);
  expect(work).not.toHaveBeenCalled();
});

/** The first two answers are lost. @returns the key of each attempt */
function loseTwoAnswers(): (string | null)[] {
  const keys: (string | null)[] = [];
  vi.useFakeTimers();
  vi.stubGlobal("fetch", async (_: URL, { headers }: RequestInit) =>
    keys.push(new Headers(headers).get("idempotency-key")) <= 2
      ? new Response("", { status: 502 })
      : Response.json({}),
  );
  return keys;
}

test.each([{}, { key: "my-own-key" }])(
  "write repeats any write to the book under one key: %j",
  async (options) => {
    const keys = loseTwoAnswers();
    const decision = new QuorumbookClient({ url: "http://book" }).write(
      "POST /api/games/:id/close",
      { params: { id: 1 }, body: {} },
      options,
    );
    await vi.runAllTimersAsync();
    expect(await decision).toMatchObject({ type: "accepted", ...options });
    expect(keys).toEqual(Array(3).fill((await decision).key));
  },
);

test("a write that takes no key is not repeated, and its outcome is reported as unknown", async () => {
  const keys = loseTwoAnswers();
  const decision = new QuorumbookClient({ url: "http://book" }).write("POST /api/auth/invitations", {
    body: { uses: 1 },
  });
  await vi.runAllTimersAsync();
  expect([(await decision).type, keys.length]).toEqual(["undecided", 1]);
});

const lost = () => new Response("", { status: 502 });
const noConnection = (): Response => {
  throw new TypeError("fetch failed", {
    cause: Object.assign(new Error("connect"), { code: "ECONNREFUSED" }),
  });
};
const refusal = (code: string, status: number) => () =>
  Response.json({ code }, { status, headers: { "content-type": "application/problem+json" } });
const done = () => Response.json({});

test.each([
  ["a lost response and a success", "accepted", [lost, done]],
  ["an unknown outcome and a success", "accepted", [refusal("outcome_unknown", 503), done]],
  ["no connection and a success", "accepted", [noConnection, done]],
  ["a lost response and a refusal", "undecided", [lost, noConnection, refusal("not_found", 404)]],
  ["no connection and a refusal", "refused", [noConnection, refusal("not_found", 404)]],
  [
    "an election and a refusal",
    "refused",
    [...Array(6).fill(refusal("no_leader", 503)), refusal("not_found", 404)],
  ],
])("after %s, the removal of a member is %s", async (_, type, attempts) => {
  vi.useFakeTimers();
  const left: (() => Response)[] = [...attempts];
  vi.stubGlobal("fetch", async () => left.shift()!());
  const client = new QuorumbookClient({ url: "http://book", key: `qbk_${"k".repeat(43)}` });
  const decision = client.write("DELETE /api/cluster/members/:id", { params: { id: "node4" } });
  await vi.runAllTimersAsync();
  expect([(await decision).type, left.length]).toEqual([type, 0]);
});

test("the refused removal of a member is undecided if the caller says that an earlier attempt got no response", async () => {
  vi.stubGlobal("fetch", async () => refusal("not_found", 404)());
  const client = new QuorumbookClient({ url: "http://book", key: `qbk_${"k".repeat(43)}` });
  const request = { params: { id: "node4" } };
  const decision = await client.write("DELETE /api/cluster/members/:id", request, { mayHaveHappened: true });
  expect(decision.type).toBe("undecided");
});
