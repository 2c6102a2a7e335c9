import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { performance } from "node:perf_hooks";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { forgetIndexes, noteAnswer, testFetch } from "../../src/kit/http.ts";
import { WAIT_MS } from "../../src/kit/wait-for.ts";

const POST = { method: "POST", body: "{}" };

/** Stands in for a node. It refuses an index that it lacks, and calls `onAnswered` after each request. */
async function startNode(index: number, book = "one") {
  const node = {
    index,
    book,
    url: "",
    /** The `Book-Min-Index` of each request, or null. */
    asked: [] as (number | null)[],
    writes: 0,
    /** The code of a 503 for every request. */
    refusal: undefined as string | undefined,
    ignoresIndex: false,
    onAnswered: (): unknown => undefined,
  };
  const server = createServer(({ method, headers }, answer) => {
    const wanted = Number(headers["book-min-index"] ?? 0);
    node.asked.push(wanted || null);
    const code = node.refusal ?? (wanted > node.index && !node.ignoresIndex ? "replica_behind" : undefined);
    if (code === "no answer") return void answer.destroy();
    if (code === undefined && method === "POST") node.writes += 1;
    answer.writeHead(code === undefined ? 200 : 503, { "book-id": node.book, "book-index": node.index });
    answer.end(JSON.stringify({ code, index: node.index }));
    return void node.onAnswered();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  node.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/bets`;
  return node;
}

/** A node at index 5 of a book whose leader has shown 7. It gains one entry with each request. */
async function laggingFollower({ isKnown = true } = {}) {
  const [leader, follower] = [await startNode(7), await startNode(5)];
  if (isKnown) await testFetch(follower.url);
  await testFetch(leader.url, POST);
  follower.asked = [];
  follower.onAnswered = () => (follower.index += 1);
  return follower;
}

beforeEach(forgetIndexes);

it.each(["GET", "HEAD", "POST"])("a %s waits for a follower that lags", async (method) => {
  const follower = await laggingFollower();
  const answer = await testFetch(follower.url, { method });
  expect([answer.status, answer.headers.get("book-index"), follower.asked]).toEqual([200, "7", [7, 7, 7]]);
  expect(follower.writes).toBe(method === "POST" ? 1 : 0);
});

it("the first read at an address is repeated only if its answer is too old", async () => {
  const [follower, current] = [await laggingFollower({ isKnown: false }), await startNode(7)];
  for (const { url } of [follower, current])
    expect(await (await testFetch(url)).json()).toEqual({ index: 7 });
  expect([follower.asked, current.asked]).toEqual([[null, 7, 7], [null]]);
});

it("the first write at an address is sent once, however old its answer is", async () => {
  const follower = await laggingFollower({ isKnown: false });
  expect([(await testFetch(follower.url, POST)).status, follower.asked]).toEqual([200, [null]]);
});

it.each(["outcome_unknown", "no_leader", "overloaded"])("a write is not repeated after %s", async (code) => {
  const follower = Object.assign(await laggingFollower(), { refusal: code });
  expect(await (await testFetch(follower.url, POST)).json()).toMatchObject({ code });
  expect(follower.asked).toEqual([7]);
});

it("a write is not repeated after a lost connection", async () => {
  const follower = Object.assign(await laggingFollower(), { refusal: "no answer" });
  await expect(testFetch(follower.url, POST)).rejects.toThrow("fetch failed");
  expect(follower.asked).toEqual([7]);
});

it.each(["GET", "POST"])("a %s reaches another book at the same address", async (method) => {
  const node = await startNode(7);
  await testFetch(node.url);
  Object.assign(node, { book: "other", index: 2, asked: [] });
  expect((await testFetch(node.url, { method })).status).toBe(200);
  await testFetch(node.url);
  expect([node.asked, node.writes]).toEqual([[7, null, 2], method === "POST" ? 1 : 0]);
});

it("mayLag sends no index, and its answer can only raise the one for later requests", async () => {
  const node = await startNode(0);
  for (const index of [7, 5]) await testFetch(Object.assign(node, { index }).url, { mayLag: true });
  node.index = 8;
  await testFetch(node.url);
  expect(node.asked).toEqual([null, null, 7]);
});

it("a request with its own index is sent once", async () => {
  const follower = await laggingFollower();
  const { status } = await testFetch(follower.url, { headers: { "Book-Min-Index": "6" } });
  expect([status, follower.asked]).toEqual([503, [6]]);
});

it.each(["/readyz", "/api/auth/me"])("%s is not the book's, and gets no index", async (path) => {
  const follower = await laggingFollower();
  await testFetch(new URL(path, follower.url));
  expect(follower.asked).toEqual([null]);
});

it.each(["/api/bets?consistency=linearizable", "/api/cluster/backup"])(
  "%s must be up to date by itself, so the test sees an old answer",
  async (path) => {
    const follower = await laggingFollower();
    expect(await (await testFetch(new URL(path, follower.url))).json()).toEqual({ index: 5 });
    expect(follower.asked).toEqual([null]);
  },
);

it("a refused linearizable read is repeated only while the node lacks the index", async () => {
  const follower = Object.assign(await laggingFollower(), { refusal: "replica_behind" });
  const { status } = await testFetch(`${follower.url}?consistency=linearizable`);
  expect([status, follower.asked]).toEqual([503, [null, null, null]]);
});

it("the test sees the old answer of a node that ignores the index", async () => {
  const follower = Object.assign(await laggingFollower(), { ignoresIndex: true });
  expect(await (await testFetch(follower.url)).json()).toEqual({ index: 5 });
});

it("a request does not wait for writes that came after it began", async () => {
  const follower = await laggingFollower();
  const read = testFetch(follower.url);
  noteAnswer(new URL(follower.url).origin, new Headers({ "book-id": "one", "book-index": "8" }));
  await read;
  await testFetch(follower.url);
  expect(follower.asked).toEqual([7, 7, 7, 8]);
});

it("forgetIndexes also frees a request that is waiting", async () => {
  const follower = Object.assign(await laggingFollower(), { onAnswered: forgetIndexes });
  expect(await (await testFetch(follower.url)).json()).toEqual({ index: 5 });
});

it("a node that stays behind is asked once more after the deadline, and then named", async () => {
  const follower = await laggingFollower();
  const late = performance.now() + 3 * WAIT_MS;
  using now = vi.spyOn(performance, "now");
  follower.onAnswered = () => now.mockReturnValue(late);
  await expect(testFetch(follower.url)).rejects.toThrow("stays at index 5, but the test has seen 7");
  expect(follower.asked).toEqual([7, 7]);
});

it("a transport gets the address untouched, and the index among the test's headers", async () => {
  const url = `${(await laggingFollower()).url}/../games`;
  const transport = async (given: string, { headers }: { headers: Headers }) =>
    Response.json([given, Object.fromEntries(headers)]);
  const answer = await testFetch(url, { headers: { cookie: "a=1" }, transport });
  expect(await answer.json()).toEqual([url, { cookie: "a=1", "book-min-index": "7" }]);
});
