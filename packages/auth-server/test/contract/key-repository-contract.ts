// The rules that every store of program keys follows.
import { assertNo } from "@quorumbook/test-support";
import { expect, it } from "vitest";
import { migrate } from "../../src/storage/migrate.ts";
import type { SqlDatabase } from "../../src/storage/schema.ts";
import { sqlKeyRepository } from "../../src/storage/sql-key-repository.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import { unixMillis } from "../../src/units.ts";
import { START } from "../fixtures.ts";

/** @param open a database without tables */
export function keyRepositoryContract(open: () => Promise<SqlDatabase>): void {
  it("stores, counts, expires and ends the keys of programs", async () => {
    const database = await open();
    await migrate(database);
    const [users, keys] = [sqlUserRepository(database), sqlKeyRepository(database)];
    const user = await users.create({ username: "a_b", role: "admin", passwordHash: "h", createdAt: START });
    if (user === "username_taken") throw new Error("the store was not empty");
    const by = { actor: user.id, at: START };
    const expiresAt = unixMillis(START + 1_000);
    const create = (keyHash: string) =>
      keys.create({ keyHash, name: "🏇".repeat(64), scope: "prices", user, expiresAt }, by);
    const [one, two] = [await create("one"), await create("two")];
    expect(await keys.list({ limit: 9 })).toEqual([two, one]);
    expect(await keys.list({ limit: 9, before: two.id })).toEqual([one]);

    await Promise.all([keys.addUses("one", 2 ** 32, START), keys.addUses("one", 3, START)]);
    const used = await keys.findValid(["one", "other"], START);
    assertNo("lost or doubled write", () =>
      expect(used).toEqual([{ ...one, uses: 2 ** 32 + 3, lastUsedAt: START }]),
    );
    expect(await keys.findValid(["one"], expiresAt)).toEqual([]);

    expect([await keys.end(two.id, by), await keys.end(two.id, by)]).toEqual([two, undefined]);
    expect(await keys.findValid(["two"], START)).toEqual([]);
    await users.changePassword(user.id, "h", "new", by);
    expect(await keys.list({ limit: 9 })).toEqual([]);
  });
}
