// The rules that every store of the audit log follows.
import { beforeEach, expect, it } from "vitest";
import { type AuditAction, type AuditLog, ACCESS_EVENTS_KEPT_MS } from "../../src/storage/audit-log.ts";
import { type UserId, unixMillis } from "../../src/units.ts";
import { START } from "../fixtures.ts";
import type { Repositories } from "./user-repository-contract.ts";

export function auditLogContract(open: () => Promise<Repositories>): void {
  let audit: AuditLog;
  let alice: UserId;
  let boss: UserId;
  beforeEach(async () => {
    const { users, audit: opened } = await open();
    audit = opened;
    const made = async (username: string) => {
      const user = await users.create({ username, role: "bettor", passwordHash: "h", createdAt: START });
      if (user === "username_taken") throw new Error("the store was not empty");
      return user.id;
    };
    alice = await made("alice");
    boss = await made("boss");
  });

  const origin = { device: "Firefox on Linux", address: "192.0.2.1" };
  const later = (milliseconds: number) => unixMillis(START + milliseconds);
  const failed = (at: number, userId = alice, action: AuditAction = "login_failed") => ({
    at: later(at),
    action,
    userId,
    actor: undefined,
    origin,
  });

  it("names who did what to whom, from where, newest first and page by page", async () => {
    await audit.record(failed(1));
    await audit.record({ ...failed(2, boss, "refused"), actor: boss, after: "GET /users" });
    const [newest, ...rest] = await audit.list({ limit: 9 });
    expect(newest).toEqual({
      id: expect.any(Number),
      at: later(2),
      action: "refused",
      userId: boss,
      username: "boss",
      actor: boss,
      actorName: "boss",
      before: undefined,
      after: "GET /users",
      origin,
    });
    expect(rest.map(({ username, action }) => `${username} ${action}`)).toEqual([
      "alice login_failed",
      "boss user_created",
      "alice user_created",
    ]);
    expect(await audit.list({ limit: 2, before: newest?.id })).toEqual(rest.slice(0, 2));
    expect(await audit.list({ limit: 9, userId: alice })).toEqual([rest[0], rest[2]]);
  });

  it("skips a recent repeat for the same account", async () => {
    for (const at of [0, 1, 999, 1_000]) await audit.record(failed(at, alice, "refused"), 1_000);
    await audit.record(failed(1, boss, "refused"), 1_000);
    const times = (await audit.list({ limit: 3 })).map(({ at, userId }) => [at, userId]);
    expect(times).toEqual([
      [later(1), boss],
      [later(1_000), alice],
      [later(0), alice],
    ]);
  });

  it("deletes logins after 90 days, and keeps changes to accounts", async () => {
    await audit.record(failed(1));
    await audit.record(failed(1 + ACCESS_EVENTS_KEPT_MS));
    expect(await audit.list({ limit: 9 })).toHaveLength(4);
    await audit.record(failed(2 + ACCESS_EVENTS_KEPT_MS));
    const left = (await audit.list({ limit: 9 })).map(({ action }) => action);
    expect(left).toEqual(["login_failed", "login_failed", "user_created", "user_created"]);
  });
}
