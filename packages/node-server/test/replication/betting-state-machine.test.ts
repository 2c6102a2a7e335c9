import { type Command, minorUnits, SYSTEM, userId } from "@quorumbook/betting-core";
import { expect, it } from "vitest";
import { BettingStateMachine } from "../../src/replication/book/betting-state-machine.ts";

const openBook: Command = {
  type: "openBook",
  actor: SYSTEM,
  openingBankroll: minorUnits(1_000_000),
  welcomeBalance: minorUnits(10_000),
  refuseUnsafePricing: false,
};

function applyUpTo(machine: BettingStateMachine, last: number): void {
  for (let index = Math.max(1, machine.book.index + 1); index <= last; index++) {
    const deposit: Command = { type: "deposit", actor: userId("ann"), amount: minorUnits(index) };
    machine.apply({ index, at: 1_000 + index, command: index === 1 ? openBook : deposit });
  }
}

async function restored(from: BettingStateMachine): Promise<BettingStateMachine> {
  const machine = new BettingStateMachine();
  await machine.restore(from.snapshot().encode());
  return machine;
}

it.each([999, 1_000, 1_001, 1_500])(
  "reports the same digests as a node without a restart, after a snapshot at %i",
  async (taken) => {
    const whole = new BettingStateMachine();
    applyUpTo(whole, taken);
    const joined = await restored(whole);
    for (let index = taken + 1; index <= 2_001; index++) {
      applyUpTo(whole, index);
      applyUpTo(joined, index);
      if (joined.lastDigest.index > 0) expect(joined.lastDigest).toEqual(whole.lastDigest);
    }
    expect(joined.lastDigest.index).toBe(2_000);
  },
);

it("counts the time of the commands that a restart would replay", async () => {
  const machine = new BettingStateMachine();
  applyUpTo(machine, 10);
  expect(machine.replayMs).toBeGreaterThan(0);
  const snapshot = machine.snapshot();
  expect(machine.replayMs).toBe(0);
  applyUpTo(machine, 20);
  await machine.restore(snapshot.encode());
  expect(machine.replayMs).toBe(0);
});
