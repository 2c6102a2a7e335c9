import { expect, test } from "vitest";
import { OwnRequests } from "../../src/stores/own-requests.ts";

const MINUTE = 60_000;
const request = {
  id: 7,
  by: "tina",
  askedAt: new Date(0).toISOString(),
  expiresAt: new Date(10 * MINUTE).toISOString(),
  state: "open",
  method: "POST",
  path: "/api/games/1/draw",
  body: {},
} as const;

async function withRequest(fate: "waiting" | "done" | "gone" | "foreign" | undefined) {
  let stored = "[]";
  const storage = {
    load: () => JSON.parse(stored),
    save: (kept: unknown) => (stored = JSON.stringify(kept)),
  };
  const clock = { now: 0 };
  const open = () => new OwnRequests({ storage, now: () => clock.now, fateOf: async () => fate });
  await open().follow([request]);
  return { clock, requests: open() };
}

test.each([
  ["gone", 1, ["declined"]],
  ["gone", 10, ["expired"]],
  ["gone", 15, ["closed"]],
  ["done", 1, []],
  ["waiting", 1, ["replaced"]],
  ["foreign", 1, ["replaced"]],
  [undefined, 1, []],
] as const)(
  "a request that is %s after %i minutes and a reload has the ends %j",
  async (fate, minutes, ends) => {
    const { clock, requests } = await withRequest(fate);
    clock.now = minutes * MINUTE;
    await requests.follow([]);
    expect(requests.ended.map(({ end }) => end)).toEqual(ends);
  },
);

test("a declined request is announced once, and shown until it is dismissed", async () => {
  const { requests } = await withRequest("gone");
  expect([await requests.follow([]), await requests.follow([])]).toEqual([[request], []]);
  expect(requests.ended).toHaveLength(1);
  requests.dismiss(request.id);
  expect(requests.ended).toEqual([]);
});

test("a retracted request does not count as declined, even if a late answer still lists it", async () => {
  const { requests } = await withRequest("gone");
  requests.dismiss(request.id);
  await requests.follow([request]);
  expect([await requests.follow([]), requests.ended]).toEqual([[], []]);
});
