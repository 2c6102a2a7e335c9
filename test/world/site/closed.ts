// What staff have stopped before a restore must stay stopped after it.
import assert from "node:assert/strict";
import { demand, STORED_WITHIN_SECONDS } from "../laws.ts";
import { note } from "../runtime/world.ts";
import { pass, within } from "../wait.ts";
import type { Machine } from "./machine.ts";
import type { Site } from "./site.ts";

/** A machine starts the feeds within so long. */
export const FEEDS_START_SECONDS = 12;

async function feedKeysAt(machine: Machine): Promise<string[]> {
  return Array.from(
    (await machine.must("keys list")).matchAll(/^ *(\d+) .*QUORUMBOOK_FEEDS/gm),
    ([, id]) => id!,
  );
}

/** Pulls the emergency stop, revokes the feeds' key, and waits until the backup has both. */
export async function stopAndRevoke(site: Site): Promise<void> {
  note("fault", "staff stop the book and its feeds");
  await within(60, "the stop is pulled", () => site.first.must("suspend --all --here --reason Incident"));
  if (site.hasFeed)
    await within(60, "the feeds' key is revoked", async () => {
      const keys = await feedKeysAt(site.first);
      assert.ok(keys.length > 0, "the feeds have no key");
      for (const id of keys) await site.first.must(`keys end ${id}`);
    });
  await pass(STORED_WITHIN_SECONDS);
}

export async function expectFeedsStopped(machine: Machine): Promise<void> {
  await pass(FEEDS_START_SECONDS);
  demand("stays stopped", (await feedKeysAt(machine)).length === 0, "the feeds have a new key");
}

/** Checks both, and then undoes them as the manual says. */
export async function expectStoppedAndResume(site: Site, machine: Machine): Promise<void> {
  await within(60, "the book answers", () => machine.must("reconcile"), "back in service");
  await machine.run("resume --after-restore");
  const { output } = await machine.run("check");
  demand("stays stopped", /emergency stop of .* stands/.test(output), output);
  demand("stays stopped", (await site.ann.bet()) !== "accepted", "a bet is taken");
  if (site.hasFeed) {
    await expectFeedsStopped(machine);
    const { admin } = JSON.parse(machine.read("data/auth/feeds.key")) as { admin: string };
    await machine.must(`disable ${admin}`);
    await machine.must(`enable ${admin}`);
    await within(60, "the feeds resume", async () => (await feedKeysAt(machine)).length > 0);
  }
  await machine.must("resume --all");
}
