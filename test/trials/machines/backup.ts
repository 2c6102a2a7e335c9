import assert from "node:assert/strict";
import { eventually } from "../deployments/checks.ts";
import type { Visitor } from "./visitor.ts";

export interface Cluster {
  readonly nodeId: string;
  readonly leader: string | null;
  readonly nodes: readonly {
    readonly role: string;
    readonly backup?: { readonly ageMs: Record<"book" | "accounts", number>; readonly failing: boolean };
  }[];
}

/** Book and accounts were complete in the backup at some time after the loss. */
export function expectBackup(
  hosts: readonly string[],
  visitor: Visitor,
  sinceLoss: () => number,
): Promise<void> {
  return eventually("the backup", async () => {
    const lossAgoMs = sinceLoss();
    const views = await Promise.all(hosts.map((host) => visitor.json<Cluster>(host, "/api/cluster")));
    // Only the leader's own report is fresh.
    const own = views.find(({ nodeId, leader }) => nodeId === leader);
    const backup = own?.nodes.find(({ role }) => role === "leader")?.backup;
    assert.ok(backup !== undefined && !backup.failing, JSON.stringify(backup));
    assert.ok(Math.max(backup.ageMs.book, backup.ageMs.accounts) < lossAgoMs, JSON.stringify(backup));
  });
}
