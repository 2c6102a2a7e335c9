// The procedures that docs/operate/disaster-recovery.md lists.
import assert from "node:assert/strict";
import { demand, STORED_WITHIN_SECONDS } from "../laws.ts";
import { after, note, world } from "../runtime/world.ts";
import { pass, within } from "../wait.ts";
import { expectStoppedAndResume } from "./closed.ts";
import type { Machine } from "./machine.ts";
import type { Site } from "./site.ts";

const VERIFY_SECONDS = 30;

/** Puts the present settings into the safe. */
export async function saveSettings({ first, safe }: Site): Promise<void> {
  const file = `copy-${Math.round(world.now)}.env`;
  await first.must(`settings save ${file}`);
  safe.settings = first.read(file);
}

/**
 * Destroys all machines.
 *
 * @param storedUntil the time until which the book and its store were well
 */
export async function burn(site: Site, storedUntil = world.now): Promise<void> {
  note("fire", "(all machines burn)");
  for (const machine of site.machines) machine.cutPower();
  site.accounts?.noteFire(storedUntil);
  // The last answers may still be on their way.
  await pass(1);
  for (const customer of site.customers)
    customer.allowLoss("fire loses little", ({ at }) => at > storedUntil - STORED_WITHIN_SECONDS * 1_000);
}

/** A new machine that has `backup.key` and `quorumbook.env` from the safe. */
export function newHeir(site: Site, settings = site.safe.settings): Machine {
  const heir = site.newMachine();
  heir.write("backup.key", site.safe.key);
  heir.write("quorumbook.env", settings);
  return heir;
}

/** Restores the book on a new machine, and leads the customers there. */
export async function restore(site: Site, ...flags: string[]): Promise<Machine> {
  const heir = await restoreOnly(site, ...flags);
  await goOnAt(site, heir);
  return heir;
}

/** The same for a book that `stopAndRevoke` has stopped. */
export async function restoreStopped(site: Site, ...flags: string[]): Promise<Machine> {
  const heir = await restoreOnly(site, ...flags);
  site.machines = [heir];
  await resumeAt(site, heir, () => expectStoppedAndResume(site, heir));
  return heir;
}

async function restoreOnly(site: Site, ...flags: string[]): Promise<Machine> {
  const heir = newHeir(site);
  site.books.noteRestore(heir);
  const starting = heir.tryStart(["restore", site.store.url, "--key backup.key", ...flags].join(" "));
  // It prints its result before it starts the servers.
  heir.server?.child.stdout.once("data", () => site.accounts?.expectAt(heir));
  demand("restorable", await starting, `it ends with:\n${heir.server?.output}`);
  return heir;
}

/** Destroys all machines but one, and lets that one lead alone. */
export async function recover(site: Site, survivor: Machine): Promise<void> {
  const { nodeId } = survivor;
  const applied = (await survivor.view())?.nodes.find((node) => node.nodeId === nodeId)?.appliedIndex ?? 0;
  for (const machine of site.others(survivor)) machine.cutPower();
  const storedUntil = world.now - STORED_WITHIN_SECONDS * 1_000;
  await pass(1);
  await survivor.stop();
  const { code, output } = await survivor.run(recoverCommand(survivor));
  if (code !== 0) {
    assert.match(output, /which this node lacks/);
    await survivor.must(`${recoverCommand(survivor)} --ignore-signs-of-life --discard-missing-entries`);
  }
  for (const customer of site.customers)
    customer.allowLoss(
      "recover loses little",
      ({ index, at }) => index > applied && (code !== 0 || at > storedUntil),
    );
  await survivor.start();
  await goOnAt(site, survivor);
}

export function recoverCommand({ nodeId, address }: Machine): string {
  return `recover --data data/node1 --node ${nodeId} --members ${nodeId}=${address}:8101 --accept-data-loss`;
}

/** Restores the store in memory, as `verify` does, and compares the result with the nodes and the customers' answers. */
export async function verifyStore(site: Site): Promise<void> {
  const acknowledged = Math.max(...site.customers.map(({ newestIndex }) => newestIndex));
  await pass(1);
  // The deadline is for the start of `verify`. It reads every archive file, and a long run has a thousand.
  const startSeconds = 2 * STORED_WITHIN_SECONDS;
  const lastStart = world.now + startSeconds * 1_000;
  const verify = async () => {
    if (world.now >= lastStart) return false;
    const found = await expectSound(site);
    assert.ok(
      found.index >= acknowledged,
      `it ends at entry ${found.index}, and ${acknowledged} was acknowledged`,
    );
    return found;
  };
  const { index, digest } = await within(
    VERIFY_SECONDS,
    `a verify that starts within ${startSeconds} s finds the store whole`,
    verify,
    "whole store",
  );
  for (const node of (await site.first.view())?.nodes ?? [])
    if (node.digest?.index === index)
      demand(
        "whole store",
        node.digest.value === digest,
        `${node.nodeId} has another digest at entry ${index}`,
      );
}

/** Runs `verify`, which gets no second try. */
export async function expectSound(
  site: Site,
  { url } = site.store,
): Promise<{ index: number; digest: string }> {
  const { code, out, output } = await site.desk.run(`verify ${url} --key backup.key --json`, {
    isQuiet: true,
  });
  demand("sound backup", code === 0, `it ends with ${code} for ${url}:\n${output}`);
  return JSON.parse(out) as { index: number; digest: string };
}

async function goOnAt(site: Site, machine: Machine): Promise<void> {
  site.machines = [machine];
  await resumeAt(site, machine);
}

/** What follows once the book has a new id. */
export async function resumeAt(site: Site, machine: Machine, first?: () => Promise<void>): Promise<void> {
  // The lease began a little before the machine said that it is ready.
  after(
    (world.limits.leaseMs ?? 60_000) - 5_000,
    site.provider.expectNoPayouts("the old book may still pay"),
  );
  await first?.();
  await within(60, "the markets resume", () => machine.must("resume --after-restore"), "back in service");
  await Promise.all(site.customers.map((customer) => customer.comeBack()));
}

/** Writes a backup file on that machine, and says whether the command has succeeded. */
export async function backUp(site: Site, machine: Machine): Promise<boolean> {
  const acknowledged = Math.max(...site.customers.map(({ newestIndex }) => newestIndex));
  const { code, out, output } = await machine.run(`backup ${Math.round(world.now)}.backup --json`);
  if (code !== 0 || output.includes("may be missing")) return false;
  const index = Number(/"index":(\d+)/.exec(out)?.[1]);
  demand(
    "whole backup",
    index >= acknowledged,
    `it ends at entry ${index}, and ${acknowledged} was acknowledged`,
  );
  return true;
}
