import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { AddressQueue } from "../../src/accounts/address-queue.ts";
import { unixMillis } from "../../src/units.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function shared() {
  const queue = new AddressQueue(10, () => unixMillis(Date.now()));
  /** @returns whether the password was checked */
  const attempt = async (outcome: "right" | "wrong", isFamiliar = false, address = "office") => {
    const turn = await queue.enter(address, { isFamiliar, blockedFor: () => 0 });
    if (typeof turn !== "number") turn.end(outcome);
    return typeof turn !== "number";
  };
  const useUp = () => Promise.all(Array.from({ length: 10 }, () => attempt("wrong")));
  return { queue, attempt, useUp };
}

it("gives everybody with a right password a turn, while somebody at their address guesses without a pause", async () => {
  const { attempt } = shared();
  const until = Date.now() + 120_000;
  void (async () => {
    while (Date.now() < until) await attempt("wrong");
  })();
  const logins = [];
  for (let second = 0; second < 120; second++) {
    await vi.advanceTimersByTimeAsync(1_000);
    logins.push(attempt("right"));
  }
  await vi.advanceTimersByTimeAsync(7_000);
  expect(await Promise.all(logins)).not.toContain(false);
});

it.each([1, 7, 300])(
  "checks ten guesses at once, and then ten a minute, from %i connections",
  async (connections) => {
    const { attempt } = shared();
    const until = Date.now() + 600_000;
    let checked = 0;
    const guess = async () => {
      while (Date.now() <= until) if (await attempt("wrong")) checked += 1;
    };
    for (let count = 0; count < connections; count++) void guess();
    await vi.advanceTimersByTimeAsync(600_000);
    expect(checked).toBe(110);
  },
);

it("serves an account that has been used at the address before a flood, and holds up no other address", async () => {
  const { attempt, useUp } = shared();
  await useUp();
  const owner = attempt("right", true);
  for (let count = 0; count < 2_000; count++) void attempt("wrong");
  expect(await attempt("right", false, "elsewhere")).toBe(true);
  await vi.advanceTimersByTimeAsync(6_000);
  expect(await owner).toBe(true);
});

it("bounds the logins that wait, and refuses them before a gateway would give up", async () => {
  const { queue, attempt, useUp } = shared();
  await useUp();
  for (let count = 0; count < 600; count++) void attempt("wrong");
  expect(queue.waiting).toBe(500);
  for (let count = 0; count < 6_000; count++) {
    const address = `office ${count % 100}`;
    void attempt("wrong", false, address);
  }
  expect(queue.waiting).toBe(5_000);
  await vi.advanceTimersByTimeAsync(6_300);
  expect(queue.waiting).toBe(0);
});

it("refuses sooner while the line waits for passwords that are being checked, because the cores are then busy", async () => {
  const { queue } = shared();
  for (let count = 0; count < 30; count++)
    void queue.enter("office", { isFamiliar: false, blockedFor: () => 0 });
  await vi.advanceTimersByTimeAsync(4_499);
  expect(queue.waiting).toBe(20);
  await vi.advanceTimersByTimeAsync(1);
  expect(queue.waiting).toBe(0);
});
