// Follows docs/operate/upgrading.md on three members, while customers bet. The tests run in order, on one cluster.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { BOOK_VERSION } from "@quorumbook/betting-core";
import { PREVIOUS_BOOK_VERSION, UPGRADE_DELAY_MS } from "@quorumbook/betting-core/internal";
import type { Cluster } from "@quorumbook/client";
import { assertNo, waitFor } from "@quorumbook/test-support";
import { expect, test } from "vitest";

export const DAY = 86_400_000;
export const STAKE = 10;
export const GAME = {
  question: "Who wins?",
  category: "real",
  outcomes: ["Home", "Away"],
  pricing: { margin: 5_000_000 },
};

export type Release = "previous" | "present";

/** Three members that run the previous release, and have one game. */
export interface Members {
  /** Stops one member, and starts it with that release until it is ready. */
  install(member: number, release: Release): Promise<void>;
  /** Stops all members, and starts them as if this time had passed. */
  restartAfter(ms: number): Promise<void>;
  /** The time on their clocks. */
  now(): number;
  /** Sends a bet until it is accepted. @returns its id */
  bet(key: string): Promise<number>;
  totalStaked(): Promise<number>;
  cluster(member: number): Promise<Cluster>;
}

const ALL = [0, 1, 2];

export function weekTests(members: () => Members): void {
  const bets = new Map<string, number>();

  async function bet(): Promise<void> {
    const key = randomUUID();
    bets.set(key, await members().bet(key));
  }

  async function roll(release: Release, which = ALL): Promise<void> {
    const done = new AbortController();
    const keepBetting = async (): Promise<void> => {
      while (!done.signal.aborted) await Promise.all([bet(), sleep(200)]);
    };
    const install = async (): Promise<void> => {
      for (const member of which) await members().install(member, release);
    };
    await Promise.all([keepBetting(), keepBetting(), install().finally(() => done.abort())]);
    await expectEveryBet();
  }

  async function expectEveryBet(): Promise<void> {
    await bet();
    const staked = await members().totalStaked();
    assertNo("lost or doubled write", () => expect(staked).toBe(STAKE * bets.size));
  }

  async function pass(ms: number): Promise<void> {
    await members().restartAfter(ms);
    await expectEveryBet();
  }

  const seen = (what: string, holds: (cluster: Cluster) => boolean, member = 0): Promise<Cluster> =>
    waitFor(what, async () => {
      const cluster = await members().cluster(member);
      if (holds(cluster)) return cluster;
      throw new Error(JSON.stringify([cluster.bookVersion, cluster.upgrade]));
    });

  async function expectWeekLeft(ms: number): Promise<void> {
    const { bookVersion } = await seen(
      `the week has ${ms / DAY} days left`,
      ({ upgrade }) =>
        upgrade?.waitsFor.length === 0 && Math.abs((upgrade.dueAt ?? 0) - members().now() - ms) < DAY / 24,
    );
    expect(bookVersion).toBe(PREVIOUS_BOOK_VERSION);
  }

  test("the week does not begin while a member runs the previous release, which is named", async () => {
    await roll("present", [0, 1]);
    const { upgrade } = await seen("only one member holds it up", ({ upgrade }) =>
      /, but \S+ runs an older release\.$/.test(upgrade?.text ?? ""),
    );
    expect(upgrade?.dueAt).toBeUndefined();
  });

  test("it begins with the last member, and goes on while the book is stopped", async () => {
    await roll("present", [2]);
    await expectWeekLeft(UPGRADE_DELAY_MS);
    await pass(6 * DAY);
    await expectWeekLeft(DAY);
  });

  test("all members go back on the sixth day", async () => {
    await roll("previous");
    await pass(2 * DAY);
    expect((await members().cluster(0)).bookVersion).toBe(PREVIOUS_BOOK_VERSION);
  });

  test("the next upgrade has a whole week again", async () => {
    await roll("present");
    await expectWeekLeft(UPGRADE_DELAY_MS);
  });

  test("after that week, the book reaches the newest version without a command", async () => {
    await pass(UPGRADE_DELAY_MS);
    for (const member of ALL)
      await seen("it is upgraded", (one) => one.bookVersion === BOOK_VERSION && !one.upgrade, member);
    await expectEveryBet();
    assertNo("lost or doubled write", () => expect(new Set(bets.values()).size).toBe(bets.size));
  });
}
