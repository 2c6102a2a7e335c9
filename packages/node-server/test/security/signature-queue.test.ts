import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import { CHECKS_PER_TURN, CHECKS_WAITING_MAX, SignatureQueue } from "../../src/security/signature-queue.ts";

it("a burst of tokens is verified a few in each turn, in order, and what cannot wait is refused", async () => {
  const queue = new SignatureQueue();
  const numbers = [...Array(CHECKS_PER_TURN + CHECKS_WAITING_MAX).keys()];
  const begun: number[] = [];
  const checks = numbers.map((number) => Promise.resolve(queue.enter()).then(() => begun.push(number)));
  expect(() => queue.enter()).toThrow(
    expect.objectContaining({ refusal: expect.objectContaining({ code: "overloaded", retryAfter: 1 }) }),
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
