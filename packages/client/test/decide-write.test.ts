import { afterEach, expect, test, vi } from "vitest";
import { QuorumbookClient } from "../src/index.ts";

const OWN = { key: "transfer-0001" };
const BY_BOOK = { "book-command-index": "7" };
const problem =
  (code: string, status: number, headers = {}, facts = {}) =>
  () =>
    Response.json(
      { code, ...facts },
      { status, headers: { "content-type": "application/problem+json", ...headers } },
    );
const lost = () => Promise.reject(new TypeError("fetch failed"));
const noLeader = Array(9).fill(problem("no_leader", 503));

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each([
  ["no leader", "refused", {}, noLeader],
  ["no leader, with the caller's key", "undecided", OWN, noLeader],
  ["a missing right", "refused", {}, [problem("forbidden", 403)]],
  ["a missing right, with the caller's key", "undecided", OWN, [problem("forbidden", 403)]],
  ["a lost response and a missing right", "undecided", {}, [lost, problem("forbidden", 403)]],
  ["the book's refusal, with the caller's key", "refused", OWN, [problem("excluded", 403, BY_BOOK)]],
  ["a lost response and the book's refusal", "refused", {}, [lost, problem("excluded", 403, BY_BOOK)]],
  ["a malformed request, with the caller's key", "refused", OWN, [problem("invalid_request", 400)]],
  ["a write that is done", "undecided", OWN, [problem("already_done", 409, BY_BOOK)]],
  ["another request under the key", "undecided", OWN, [problem("idempotency_conflict", 409, BY_BOOK)]],
  ["a freeze that a late copy could outlast", "undecided", OWN, [problem("frozen", 409, BY_BOOK)]],
  ["a failure that a release could carry out", "undecided", OWN, [problem("set_aside", 409, BY_BOOK)]],
  ["a failure of the first attempt", "refused", {}, [problem("set_aside", 409, BY_BOOK)]],
  [
    "a failure that is kept for the release",
    "undecided",
    {},
    [problem("set_aside", 409, BY_BOOK, { isKept: true })],
  ],
  ["a key that was given up", "refused", OWN, [problem("given_up", 409)]],
  ["a request for approval", "undecided", {}, [problem("second_person_required", 403, BY_BOOK)]],
])("after %s, a deposit is %s", async (_, type, options, attempts) => {
  vi.useFakeTimers();
  const left = [...attempts];
  vi.stubGlobal("fetch", async () => left.shift()!());
  const decision = new QuorumbookClient({ url: "http://book", key: `qbk_${"k".repeat(43)}` }).deposit(
    700,
    options,
  );
  await vi.runAllTimersAsync();
  expect([(await decision).type, left.length]).toEqual([type, 0]);
});

test("giving up names the route and the age of the write, and needs a time that has passed", async () => {
  vi.useFakeTimers();
  const sent: unknown[] = [];
  vi.stubGlobal("fetch", async (address: URL, { body }: RequestInit) => {
    sent.push([address.pathname, JSON.parse(body as string)]);
    return Response.json({ status: "rejected", code: "given_up" });
  });
  const client = new QuorumbookClient({ url: "http://book", key: `qbk_${"k".repeat(43)}` });
  const giveUp = (sentAt: unknown) => client.giveUp("POST /api/deposits", OWN.key, sentAt as Date);
  expect(await giveUp(new Date(Date.now() - 5_000))).toMatchObject({ value: { code: "given_up" } });
  for (const wrong of [undefined, "yesterday", Date.now() + 1])
    expect(await giveUp(wrong)).toMatchObject({ problem: { code: "invalid_request" } });
  expect(sent).toEqual([
    ["/api/requests/transfer-0001/give-up", { request: "POST /api/deposits", ageMs: 5_000 }],
  ]);
});
