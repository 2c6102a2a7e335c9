// Disks that are reverted or copied, and what the runbook then tells the operator.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import type { Item, Kind } from "@quorumbook/server-kit";
import { listAt } from "../list/case.ts";
import { world } from "../runtime/world.ts";
import { within } from "../wait.ts";
import { resumeAt } from "./disasters.ts";
import type { Machine } from "./machine.ts";
import type { Site } from "./site.ts";
import { ask, signIn, valueOf } from "./visits.ts";

export const ACCEPT_LOSS = "accept-store --discard-missing-entries";

/** Takes an image of each machine at one moment. The returned function reverts them, and boots them. */
export function imageAll(machines: readonly Machine[]): () => void {
  const images = machines.map((machine) => [machine, machine.image()] as const);
  return () => {
    for (const [machine, image] of images) machine.revert(image);
    for (const [machine] of images) machine.boot();
  };
}

/** A new machine with the same disk, as somebody would make for a test. It is not started. */
export function copyOf(site: Site, original: Machine): Machine {
  const copy = site.newMachine();
  copy.revert(original.image());
  return copy;
}

export function expectAlarm(machine: Machine, kind: Kind, seconds = 20): Promise<Item> {
  const find = async (): Promise<Item> => {
    const items = await listAt(machine);
    return items.find((item) => item.kind === kind) ?? assert.fail(items.map(({ text }) => text).join("\n"));
  };
  return within(seconds, `check on ${machine.name} reports ${kind}`, find, "no silent rollback");
}

/** @param lostFrom the bets that were acknowledged after this time may be gone */
export async function acceptLoss(site: Site, machine: Machine, lostFrom = Infinity): Promise<void> {
  await machine.must(ACCEPT_LOSS);
  const acceptedAt = world.now;
  for (const customer of site.customers)
    customer.allowLoss("no lost bet", ({ at }) => at > lostFrom && at < acceptedAt);
  await resumeAt(site, machine);
}

export async function requestWithdrawal({ ann, provider }: Site): Promise<number> {
  return valueOf(await ann.client.commands.withdraw(provider.nextAmount(), randomUUID())).payment!.id;
}

/** Returns a function that sends one claim, always with the same idempotency key, and returns "pay" or the problem's code. */
export async function claimAt({ url }: Machine, id: number, body = {}): Promise<() => Promise<string>> {
  const token = await (await signIn(url)).session.token();
  const headers = {
    authorization: `Bearer ${token}`,
    "content-type": "application/json",
    "idempotency-key": randomUUID(),
  };
  return async () => {
    const init = { method: "POST", headers, body: JSON.stringify(body), signal: AbortSignal.timeout(15_000) };
    const { status, text } = await ask(`${url}/api/admin/payments/${id}/claim`, init);
    return status === 200 ? "pay" : (JSON.parse(text) as { code: string }).code;
  };
}
