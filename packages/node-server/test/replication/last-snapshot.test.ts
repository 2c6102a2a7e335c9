import { expect, it, onTestFinished, vi } from "vitest";
import { EVENTS_MIN, takeLastSnapshot, WAIT_MS_MAX } from "../../src/replication/log/last-snapshot.ts";

const SOUND = { replayEvents: EVENTS_MIN, isRebuilding: false };

async function stop(machine = SOUND, fault?: string, take = () => Promise.resolve(1)) {
  const takeSnapshot = vi.fn<typeof take>(take);
  const warnings: string[] = [];
  await takeLastSnapshot({ log: { takeSnapshot }, machine, moneyFault: () => fault }, (text) =>
    warnings.push(text),
  );
  return [takeSnapshot.mock.calls.length, ...warnings];
}

it("a stop takes a snapshot only of a sound book with a long replay", async () => {
  expect(await stop()).toEqual([1]);
  expect(await stop({ ...SOUND, replayEvents: EVENTS_MIN - 1 })).toEqual([0]);
  expect(await stop({ ...SOUND, isRebuilding: true })).toEqual([0]);
  expect(await stop(SOUND, "a cent is missing")).toEqual([0]);
});

it("a snapshot that fails or hangs does not hold up the stop", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  expect(await stop(SOUND, undefined, () => Promise.reject(new Error("no room")))).toEqual([
    1,
    expect.stringContaining("no room"),
  ]);
  const hanging = stop(SOUND, undefined, () => new Promise(() => undefined));
  await vi.advanceTimersByTimeAsync(WAIT_MS_MAX);
  expect(await hanging).toEqual([1]);
});
