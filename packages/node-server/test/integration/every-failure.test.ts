// Each type of command, and each kind of the tick's work, throws once after it has run. The commands are those of a random
// life, and invented ones of the types that this life lacks.
import { type Applied, type Command, decodeLogged, SYSTEM, unixMillis } from "@quorumbook/betting-core";
import { COMMAND_TYPES } from "@quorumbook/betting-core/internal";
import { expect, test } from "vitest";
import { bet, createGame } from "../../../betting-core/test/fixtures.ts";
import { Life } from "../../../betting-core/test/properties/replicas/life.ts";
import { Random } from "../../../betting-core/test/support/random.ts";
import { randomCommand } from "../../../betting-core/test/support/random-command.ts";
import { LogError } from "../../src/replication/log/replicated-log.ts";
import { BuggyLogs, deposit, WAIT_MS } from "./support/buggy-logs.ts";

/** A book cannot go on without these, so their failure stops its nodes. */
const NEEDED: readonly string[] = ["openBook", "nameBook"];
const TYPES = COMMAND_TYPES.filter((type) => !NEEDED.includes(type));
const HOUR_MS = 3_600_000;
const TRIES_MAX = 300;
/** So many days pass at the end, in which whatever is open comes due. */
const DAYS = 10;

test.each([1, 3])(
  "a cluster of %i goes on after every type of command has thrown, and has one book",
  async (count) => {
    const life = new Life(12, new Set());
    await life.live(200);
    const { entries } = life.replicas;
    let now = entries[0]?.at ?? 0;
    /** Maps each kind of work to the first entry that does it. That entry fails on every node, and in every rebuild. */
    const failsAt = new Map<string, number>();
    /** Entries up to here get no new bug, because a node has passed them or they only clean up. */
    let sparedThrough = 0;
    await using logs = await BuggyLogs.start({ count, wallClock: () => now }, (work, command, index) => {
      const name = command?.type ?? `the tick's ${work.kind === "task" ? work.task : work.kind}`;
      if (index > sparedThrough && !failsAt.has(name)) {
        failsAt.set(name, index);
        sparedThrough = index;
      }
      if (failsAt.get(name) === index) throw new Error(`a bug in ${name}`);
    });
    const { log, machine } = logs.of("node1");

    /** A busy machine makes the nodes elect a new leader, and the command may then be lost or applied. */
    async function send(command: Command): Promise<Applied | undefined> {
      try {
        return (await log.submit(command, WAIT_MS)).applied;
      } catch (error) {
        if (!(error instanceof LogError)) throw error;
        await logs.settle();
        return undefined;
      }
    }

    async function submit(command: Command): Promise<void> {
      if (NEEDED.includes(command.type)) {
        // A restore also works on matches, so the whole entry is spared.
        sparedThrough = Number.POSITIVE_INFINITY;
        await send(command);
        await logs.settle();
        sparedThrough = machine.book.index;
        return;
      }
      const failuresBefore = failsAt.size;
      const applied = await send(command);
      if (failsAt.size === failuresBefore) return;
      const index = sparedThrough;
      if (applied !== undefined) expect(applied.outcome).toMatchObject({ rejection: { code: "set_aside" } });
      await logs.settle();
      sparedThrough = Number.POSITIVE_INFINITY;
      const isFrozen = () => machine.book.freezes().some((freeze) => freeze.index === index);
      expect(isFrozen()).toBe(true);
      const release = { type: "releaseFreeze", actor: SYSTEM, index, reason: "The bug is mended" } as const;
      while ((await send(release)) === undefined);
      expect(isFrozen()).toBe(false);
      sparedThrough = machine.book.index;
      // The book limits the failures within an hour.
      if (failsAt.size % 10 === 0) now += HOUR_MS;
      await submit(command);
    }

    for (const [place, { bytes, at }] of entries.entries()) {
      now = Math.max(now, at);
      await submit(decodeLogged(bytes) as Command);
      // Only a bet that is taken can throw, and the life may have none. The new book still takes any.
      if (place === 0)
        for (const command of [createGame(), deposit("alice", 1_000), bet()]) await submit(command);
    }
    // The life may have stopped payouts, and then no withdrawal would reach its rule.
    for (const { index } of machine.book.freezes())
      await submit({ type: "releaseFreeze", actor: SYSTEM, index, reason: "The life is over" });
    const random = new Random(1);
    for (const type of TYPES) {
      for (let tries = 0; !failsAt.has(type) && tries < TRIES_MAX; tries++) {
        const command = randomCommand(random, machine.book, type);
        if (command !== undefined) await submit(command);
      }
    }
    await submit({ ...createGame(), closesAt: unixMillis(now + 12 * HOUR_MS) });
    for (let day = 0; day < DAYS; day++) {
      now += 24 * HOUR_MS;
      for (let ticks = 0; ticks < TRIES_MAX && machine.book.tickDue(unixMillis(now)); ticks++)
        await submit({ type: "expire", actor: SYSTEM });
    }
    await logs.settle();
    expect(TYPES.filter((type) => !failsAt.has(type))).toEqual([]);
    expect([...failsAt.keys()].filter((name) => name.startsWith("the tick")).length).toBeGreaterThan(2);
  },
  600_000,
);
