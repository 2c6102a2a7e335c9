import { afterEach, expect, test, vi } from "vitest";
import { QuorumbookClient } from "../src/index.ts";

const OWN = { key: "transfer-0001" };
const BY_BOOK = { "book-command-index": "7" };
const problem =
  (code: string, status: number, headers = {}) =>
  () =>
    Response.json({ code }, { status, headers: { "content-type": "application/problem+json", ...headers } });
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
