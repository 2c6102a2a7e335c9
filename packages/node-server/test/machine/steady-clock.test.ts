import { describe, expect, it, onTestFinished, vi } from "vitest";
import { clockJob, settleJump, type Witness } from "../../src/machine/settle-jumps.ts";
import { CORRECTION_MS_MAX, STEP_MS_MAX, SteadyClock } from "../../src/machine/steady-clock.ts";

const START = 1_800_000_000_000;
const HOUR = 3_600_000;

function machine() {
  const is = { wall: START, monotonic: 50, uptime: 9_000 };
  const clock = new SteadyClock({
    wallMs: () => is.wall,
    monotonicMs: () => is.monotonic,
    uptimeMs: () => is.uptime,
  });
  const sleep = (ms: number) => Object.assign(is, { wall: is.wall + ms, uptime: is.uptime + ms });
  const run = (ms: number) => (sleep(ms).monotonic += ms);
  const settle = (witnesses: readonly Witness[], hasService = false, meanwhile = () => {}) =>
    settleJump({
      clock,
      machine: "own",
      witnesses: async () => (meanwhile(), witnesses),
      isSynchronized: async () => hasService,
      say: () => undefined,
    });
  return { is, clock, sleep, run, settle, state: () => [clock.now() - START, clock.isInDoubt] };
}

it("follows any number of small steps", () => {
  const { is, state } = machine();
  for (let steps = 1; steps <= 5; steps++) {
    is.wall += STEP_MS_MAX;
    expect(state()).toEqual([steps * STEP_MS_MAX, false]);
  }
});

it.each([2_000, CORRECTION_MS_MAX])("takes a forward correction of %i ms at once", (step) => {
  const { is, state } = machine();
  is.wall += step;
  expect(state()).toEqual([step, false]);
});

it("never goes back for a correction, but runs slower until the machine's clock has caught up", () => {
  const { is, run, state } = machine();
  is.wall -= 2_000;
  expect(state()).toEqual([0, false]);
  run(10_000);
  expect(state()).toEqual([9_000, false]);
  is.wall -= 3_000;
  expect(state()).toEqual([9_000, false]);
  run(50_000);
  expect(state()).toEqual([55_000, false]);
});

it("takes a confirmed jump back, although a correction came before it", async () => {
  const { is, settle, state } = machine();
  is.wall -= 2_000;
  await settle([]);
  is.wall -= HOUR;
  expect(state()).toEqual([0, true]);
  await settle([], true);
  expect(state()).toEqual([-HOUR - 2_000, false]);
});

it.each([CORRECTION_MS_MAX + 1, -CORRECTION_MS_MAX - 1, 9_000 * HOUR])(
  "runs on through a jump of %i ms and back",
  (jump) => {
    const { is, clock, run, state } = machine();
    is.wall += jump;
    run(8_000);
    expect([...state(), clock.jumpMs]).toEqual([8_000, true, jump]);
    is.wall -= jump;
    expect([...state(), clock.jumpMs]).toEqual([8_000, false, 0]);
  },
);

it("takes a sleep at once, and only the sleep of a jump that is longer", () => {
  const { is, sleep, state } = machine();
  sleep(8 * HOUR);
  expect(state()).toEqual([8 * HOUR, false]);
  sleep(HOUR);
  is.wall += 5 * HOUR;
  expect(state()).toEqual([9 * HOUR, true]);
});

it("counts a sleep during a doubt, and short sleeps only once", async () => {
  const { is, sleep, state, settle } = machine();
  for (let naps = 0; naps < 10; naps++) {
    sleep(900);
    await settle([]);
  }
  is.wall += HOUR;
  expect(state()).toEqual([9_000, true]);
  sleep(HOUR);
  await settle([]);
  expect(state()).toEqual([HOUR + 9_000, true]);
});

describe("after a jump of an hour", () => {
  const NEW = [HOUR, false];
  const OLD = [0, false];
  const DOUBT = [0, true];
  const showsNew = (on: string) => ({ machine: on, aheadMs: 30 });
  const showsOld = (on: string) => ({ machine: on, aheadMs: -HOUR });

  it.each([
    ["a node alone", [], DOUBT],
    ["two other nodes of the same machine", [showsNew("own"), showsNew("own")], DOUBT],
    ["two of three machines", [showsNew("b"), {}], NEW],
    ["two of three machines, against the third", [showsNew("b"), showsOld("c")], NEW],
    ["two of four machines", [showsNew("b"), {}, {}], DOUBT],
    [
      "three nodes of one machine against two machines",
      [showsNew("own"), showsNew("own"), showsOld("b"), showsOld("c")],
      DOUBT,
    ],
    ["both others with the old time", [showsOld("b"), showsOld("c")], OLD],
    ["one other with the old time, and a silent one", [showsOld("b"), {}], DOUBT],
    ["the only other with the old time", [showsOld("b")], OLD],
    [
      "others with a third time",
      [
        { machine: "b", aheadMs: HOUR },
        { machine: "c", aheadMs: HOUR },
      ],
      DOUBT,
    ],
  ])("%s", async (_, witnesses, expected) => {
    const { is, settle, state } = machine();
    is.wall += HOUR;
    await settle(witnesses);
    expect(state()).toEqual(expected);
  });

  it("the time service confirms it", async () => {
    const { is, settle, state } = machine();
    is.wall += HOUR;
    await settle([], true);
    expect(state()).toEqual(NEW);
  });

  it("nothing confirms a second jump that came while the witnesses were asked", async () => {
    const { is, settle, state } = machine();
    is.wall += HOUR;
    await settle([], true, () => (is.wall += HOUR));
    expect(state()).toEqual(DOUBT);
  });

  it("a dismissed jump is taken once most machines follow, and another one is doubted again", async () => {
    const { is, settle, state } = machine();
    is.wall += HOUR;
    await settle([showsOld("b"), showsOld("c")]);
    is.wall += HOUR;
    expect(state()).toEqual(DOUBT);
    is.wall -= HOUR;
    await settle([showsNew("b"), showsOld("c")]);
    expect(state()).toEqual(NEW);
    is.wall += HOUR;
    expect(state()).toEqual([HOUR, true]);
  });
});

it.each([
  [5, 20],
  [200, 2],
])("a node whose fork takes %i ms asks the time service %i times in 20 s", async (forkMs, times) => {
  let nowMs = 0;
  const now = vi.spyOn(performance, "now").mockImplementation(() => nowMs);
  onTestFinished(() => now.mockRestore());
  const isSynchronized = vi.fn(async () => {
    nowMs += forkMs;
    return false;
  });
  const clock = { jumpMs: HOUR, addSleep: vi.fn() } as never;
  const job = clockJob({ clock, machine: "a", witnesses: async () => [], isSynchronized, say: vi.fn() });
  for (; nowMs < 20_000; nowMs += 1_000) await job.run(new AbortController().signal);
  expect(isSynchronized).toHaveBeenCalledTimes(times);
});

it.each([
  [HOUR, true, true],
  [168 * HOUR, true, true],
  [168 * HOUR + STEP_MS_MAX + 1, true, false],
  [-HOUR, true, false],
  [HOUR, false, false],
])(
  "a playground's clock jumps by %i ms; play money: %s, accepted without a warning: %s",
  async (ms, hasPlayMoney, isAccepted) => {
    const { is, clock, state } = machine();
    const jury = {
      clock,
      machine: "a",
      witnesses: async () => [],
      isSynchronized: async () => false,
      say: vi.fn(),
    };
    is.wall += ms;
    await clockJob(jury, { hasPlayMoney: () => hasPlayMoney, say: vi.fn() }).run(
      new AbortController().signal,
    );
    expect([...state(), jury.say.mock.calls.length]).toEqual(isAccepted ? [ms, false, 0] : [0, true, 1]);
  },
);
