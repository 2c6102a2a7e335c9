import { expect, test } from "vitest";
import { seededRandom } from "../../src/core/random.ts";
import { PulseWatch } from "../../src/driver/members/pulse-watch.ts";
import { between, chance } from "../../src/simulator/cluster/chance.ts";
import { nodeId } from "../../src/units.ts";
import { ManualRuntime } from "./manual-runtime.ts";

const [ME, LEADER, OTHER] = [nodeId("me"), nodeId("leader"), nodeId("other")];
const TICK_MS = 10;

/** A follower of `LEADER`. */
function follower(electionTimeoutMs = 500) {
  const runtime = new ManualRuntime();
  const [alarms, intervals, turn] = [[] as number[], [] as number[], [] as (() => void)[]];
  runtime.scheduler.endOfTurn = (callback) => void turn.push(callback);
  const watch = new PulseWatch({
    nodeId: ME,
    runtime,
    transport: { sendPulses: (everyMs) => void intervals.push(everyMs) },
    tuning: { tickMs: TICK_MS, electionTimeoutMs },
    onSilent: () => alarms.push(runtime.nowMs),
  });
  watch.onReachable(LEADER, true);
  watch.onLeader(LEADER);
  /** As in Node, the timer runs first, then the sockets are read, and then the turn ends. */
  const tick = (afterMs: number, read?: () => void): void => {
    runtime.nowMs += afterMs;
    watch.tick();
    read?.();
    for (const callback of turn.splice(0)) callback();
  };
  const run = (ms: number, read?: () => void): void => {
    for (let passed = 0; passed < ms; passed += TICK_MS) tick(TICK_MS, read);
  };
  const pulse =
    (from = LEADER) =>
    () =>
      watch.onPulse(from);
  /** How long a silence from now on lasts until the alarm. */
  const waitMs = (): number | undefined => {
    const [since, before] = [runtime.nowMs, alarms.length];
    while (alarms.length === before && runtime.nowMs < since + 5_000) tick(TICK_MS);
    return alarms.length > before ? runtime.nowMs - since : undefined;
  };
  return { runtime, watch, alarms, intervals, tick, run, pulse, waitMs };
}

test.each([
  [150, 140],
  [500, 140],
  [5_000, 1_400],
])("with an election time-out of %i ms, a silence of %i ms raises one alarm", (timeoutMs, expected) => {
  const { run, pulse, waitMs } = follower(timeoutMs);
  run(1_000, pulse());
  expect([waitMs(), waitMs()]).toEqual([expected, undefined]);
});

test("a busy leader, whose pulses continue without messages, raises no alarm", () => {
  const { run, pulse, alarms } = follower();
  run(10_000, pulse());
  expect(alarms).toEqual([]);
});

test.each([
  [0, undefined],
  [11, undefined],
  [12, 140],
])("after %i pulses, the wait is %s", (pulses, expected) => {
  const { run, pulse, waitMs } = follower();
  run(pulses * TICK_MS, pulse());
  expect(waitMs()).toBe(expected);
});

test.each([
  [0, undefined],
  [1, 140],
])("after %i pulses and another node's PreVote, the wait is %s", (pulses, expected) => {
  const { watch, run, pulse, waitMs } = follower();
  run(pulses * TICK_MS, pulse());
  watch.onPreVote();
  expect([waitMs(), waitMs()]).toEqual([expected, undefined]);
});

test("a PreVote counts for nothing once the leader has pulsed again", () => {
  const { watch, run, pulse, waitMs } = follower();
  watch.onPreVote();
  run(3 * TICK_MS, pulse());
  expect(waitMs()).toBeUndefined();
});

test("another member's pulses do not count for the leader", () => {
  const { run, pulse, alarms } = follower();
  run(1_000, pulse());
  run(200, pulse(OTHER));
  expect(alarms).toEqual([1_140]);
});

test("once a firewall drops the pulses, the leader's next long task raises no alarm", () => {
  const { watch, run, pulse, waitMs, alarms } = follower();
  run(1_000, pulse());
  run(200, () => watch.onMessage(LEADER));
  expect([waitMs(), alarms]).toEqual([undefined, []]);
});

test("when a firewall lets the pulses through again, the wait is as short as before", () => {
  const { watch, run, pulse, waitMs } = follower();
  run(1_000, pulse());
  run(500, () => watch.onMessage(LEADER));
  run(1_000, pulse());
  expect(waitMs()).toBe(140);
});

test.each([
  [150, 480],
  [160, undefined],
])("after a gap of %i ms the wait is %s, because it stays below the election time-out", (gapMs, expected) => {
  const { watch, run, pulse, waitMs } = follower();
  run(1_000, pulse());
  run(gapMs - 20);
  run(TICK_MS, () => watch.onMessage(LEADER));
  run(13 * TICK_MS, pulse());
  expect(waitMs()).toBe(expected);
});

test("a follower's own pause neither raises an alarm nor lengthens its wait", () => {
  const { tick, run, pulse, alarms, waitMs } = follower();
  run(1_000, pulse());
  tick(3_000);
  run(20);
  run(100, pulse());
  expect([...alarms, waitMs()]).toEqual([140]);
});

test("a pulse that waits in the socket prevents the alarm", () => {
  const { tick, run, pulse, alarms } = follower();
  run(1_000, pulse());
  run(130);
  tick(TICK_MS, pulse());
  expect(alarms).toEqual([]);
});

test("after a false alarm it waits longer, and ten minutes later as before", () => {
  const { watch, run, pulse, waitMs } = follower();
  const falseAlarm = (): number | undefined => {
    const waited = waitMs();
    watch.onLeader(null);
    run(TICK_MS, pulse());
    watch.onLeader(LEADER);
    return waited;
  };
  run(1_000, pulse());
  expect(falseAlarm()).toBe(140);
  run(1_000, pulse());
  expect(falseAlarm()).toBeGreaterThan(400);
  run(600_000, pulse());
  expect(falseAlarm()).toBe(140);
});

test("a leader that returns after it was replaced does not lengthen the wait for the next", () => {
  const { watch, run, pulse, waitMs } = follower();
  run(1_000, pulse());
  waitMs();
  watch.onLeader(OTHER);
  run(TICK_MS, pulse());
  run(1_000, pulse(OTHER));
  expect(waitMs()).toBe(140);
});

test.each([
  ["loses 5 % of the pulses", 0.05, 0],
  ["loses 20 %", 0.2, 0],
  ["delays them by 80 ± 40 ms, and loses 5 %", 0.05, 40],
])("a network that %s causes no alarm in half an hour", (_, loss, jitterMs) => {
  const { runtime, watch, run, alarms, waitMs } = follower();
  const random = seededRandom(1);
  const arrivals: number[] = [];
  let latest = 0;
  for (let sentAt = 0; sentAt < 1_800_000; sentAt += 40) {
    const at = sentAt + 80 + between(random, -jitterMs, jitterMs);
    if (!chance(random, loss)) arrivals.push((latest = Math.max(latest, at)));
  }
  arrivals.reverse();
  run(1_800_000, () => {
    for (; arrivals.at(-1)! <= runtime.nowMs; arrivals.pop()) watch.onPulse(LEADER);
  });
  expect(alarms).toEqual([]);
  expect(waitMs() ?? Infinity).toBeGreaterThan(140);
});

test("only a leader sends pulses often", () => {
  const { watch, intervals } = follower();
  for (const leader of [null, ME, null, OTHER]) watch.onLeader(leader);
  expect(intervals).toEqual([1_000, 40, 1_000]);
});

test("a peer's pulse counts as missing after five seconds on an open connection", () => {
  const { watch, run, pulse } = follower();
  const after = (ms: number, read?: () => void) => (run(ms, read), watch.hasPulse(LEADER));
  expect([after(5_000), after(10), after(10, pulse()), after(5_010)]).toEqual([
    undefined,
    false,
    true,
    false,
  ]);
  watch.onReachable(LEADER, false);
  expect(after(10)).toBeUndefined();
});
