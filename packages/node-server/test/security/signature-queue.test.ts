import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it, onTestFinished, vi } from "vitest";
import {
  CHECKS_PER_TURN,
  CHECKS_WAITING_MAX,
  SignatureQueue,
  WAIT_MS_MAX,
} from "../../src/security/signature-queue.ts";

it("a burst of tokens is verified a few in each turn, in order, and what cannot wait is refused", async () => {
  const queue = new SignatureQueue();
  const numbers = [...Array(CHECKS_PER_TURN + CHECKS_WAITING_MAX).keys()];
  const begun: number[] = [];
  const checks = numbers.map((number) => Promise.resolve(queue.enter()).then(() => begun.push(number)));
  expect(() => queue.enter()).toThrow(
    expect.objectContaining({ refusal: expect.objectContaining({ code: "overloaded", retryAfter: 3 }) }),
  );
  const ofSocket = queue.enter(false);
  expect(ofSocket).toBeInstanceOf(Promise);
  await nextTurn();
  expect(begun).toHaveLength(2 * CHECKS_PER_TURN);
  await Promise.all(checks);
  await ofSocket;
  expect(begun).toEqual(numbers);
  await nextTurn();
  expect(queue.enter()).toBeUndefined();
});

it("a request that has waited too long is refused, but a socket's token and a newer request are verified", async () => {
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const queue = new SignatureQueue();
  for (let count = 0; count < CHECKS_PER_TURN; count++) void queue.enter();
  const early = [queue.enter()!, queue.enter(false)!];
  now.mockReturnValue(WAIT_MS_MAX + 1);
  expect(await Promise.allSettled([...early, queue.enter()!])).toMatchObject([
    { reason: { refusal: { code: "overloaded" } } },
    { status: "fulfilled" },
    { status: "fulfilled" },
  ]);
});
