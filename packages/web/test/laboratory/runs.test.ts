// @module-tag long
import { assertNo } from "@quorumbook/test-support";
import { budget } from "@quorumbook/test-support/budget";
import { describe, expect, test } from "vitest";
import { AddressError, addressOf, runAt } from "../../src/laboratory/model/address.ts";
import { type Run, RULES } from "../../src/laboratory/model/run.ts";
import { viewOf } from "../../src/laboratory/model/views.ts";
import { World } from "../../src/laboratory/model/world.ts";
import { randomRun } from "./visitor.ts";

/** Enough for an election, and for each bettor to repeat twice. */
const RECOVERY_MS = 2_800;
const endOf = (run: Run) => run.acts.at(-1)!.at + RECOVERY_MS;
const played = (run: Run) => new World(run).runTo(endOf(run));

describe("with the rules intact", () => {
  test("no series of acts loses or doubles a bet, and after the repairs every bet has its answer", () => {
    const met = { accepted: 0, overwritten: 0, repeats: 0 };
    for (let seed = 1; seed <= budget(200, 20_000, 10); seed++) {
      const run = randomRun(seed);
      const world = played(run);
      const link = addressOf(run);
      const { accepted, ...faults } = world.counts;
      assertNo("lost or doubled write", () => expect(faults, link).toEqual({ lost: 0, doubled: 0 }));
      expect(
        world.journal.notes.filter(({ what }) => what === "halts"),
        link,
      ).toEqual([]);
      expect(
        world.bettors.tickets.filter(({ told }) => told === undefined),
        link,
      ).toEqual([]);
      // The money says the same as the audit, without sharing its code.
      const staked = world.bettors.tickets.reduce(
        (sum, { order, told }) => sum + (told?.verdict?.type === "accepted" ? order.stake : 0),
        0,
      );
      for (const { book, log } of world.machines.map(viewOf)) {
        expect(book!.balances.you + book!.balances.ann, link).toBe(200 - staked);
        met.repeats += log.filter(({ verdict }) => verdict?.isRepeat).length;
      }
      met.accepted += accepted;
      met.overwritten += world.journal.notes.filter(({ what, key }) => what === "overwritten" && key).length;
    }
    for (const count of Object.values(met)) expect(count).toBeGreaterThan(0);
  });

  test("a kill loses the write that had not reached the disk", () => {
    const logAfterKill = (at: number) =>
      viewOf(new World(runAt(`acts=300.bet.you.yes.10,${at}.kill.1`)).runTo(400).node(1)).log;
    const { notes } = new World(runAt("acts=300.bet.you.yes.10")).runTo(400).journal;
    const { at } = notes.find(({ what, place }) => what === "stored" && place === 1)!;
    expect([logAfterKill(at - 1).length, logAfterKill(at).length]).toEqual([1, 2]);
  });

  test("a paused leader still believes that it leads, and learns better when it wakes", () => {
    const world = new World(runAt("acts=300.pause.1,1200.resume.1"));
    const leaders = () =>
      world.machines.map(viewOf).flatMap(({ role, term }) => (role === "leader" ? [term] : []));
    world.runTo(1_199);
    expect(leaders()).toEqual([1, 2]);
    world.runTo(1_300);
    expect(leaders()).toEqual([2]);
  });
});

test("the journal counts every change to a log, a book or a role, so the page misses none", () => {
  const run = randomRun(5, [], 12);
  const world = new World(run);
  const seen = () => JSON.stringify(world.machines.map((machine) => ({ ...viewOf(machine), timer: 0 })));
  for (let before = seen(), time = 1; time < run.acts.at(-1)!.at + 600; time++) {
    const { changes } = world.journal;
    const after = (world.runTo(time), seen());
    if (world.journal.changes === changes && after !== before)
      expect.unreachable(`an uncounted change at ${time} ms`);
    before = after;
  }
  expect(world.journal.changes).toBeGreaterThan(50);
});

test.each(RULES)("with the rule %s broken, random acts find a fault", (rule) => {
  const hasFault = (seed: number) => {
    const { lost, doubled } = played(randomRun(seed, [rule])).counts;
    return lost + doubled > 0;
  };
  expect(Array.from({ length: 100 }, (_, seed) => seed).some(hasFault)).toBe(true);
});

describe("an address", () => {
  test("repeats its run, however the time is cut into pieces", () => {
    const run = randomRun(7, ["no-keys"]);
    expect(runAt(addressOf(run))).toEqual(run);
    const inPieces = new World(runAt(addressOf(run).toUpperCase()));
    for (let time = 0; time < endOf(run); time += 37) inPieces.runTo(time);
    expect(inPieces.runTo(endOf(run)).hash).toBe(played(run).hash);
    expect(played({ ...run, seed: 8 }).hash).not.toBe(played(run).hash);
  });

  test.each([
    ["nodes=4", "The number of nodes must be one of 3, 5, not “4”."],
    ["seed=-1", "The seed must be a whole number"],
    ["break=gravity", "A broken rule must be one of early-answer, any-vote, no-keys"],
    ["acts=300.kill.4", "A node must be a whole number from 1 to 3, not “4”."],
    ["acts=300.bet.you.yes", "A stake must be"],
    ["acts=300.ki", "An action must be one of"],
    ["acts=60001.kill.1", "The time of an action must be"],
    [`acts=${"1.kill.1,".repeat(201)}`, "A run is limited to 200 actions."],
  ])("names what is wrong with it (%#)", (address, message) => {
    expect(() => runAt(address)).toThrow(AddressError);
    expect(() => runAt(address)).toThrow(message);
  });
});
