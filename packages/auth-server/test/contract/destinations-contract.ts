// The destinations of withdrawals on either database.
import { expect, it } from "vitest";
import type { User } from "../../src/contract/user.ts";
import { sqlDestinations } from "../../src/destinations/destinations.ts";
import { migrate } from "../../src/storage/migrate.ts";
import type { SqlDatabase } from "../../src/storage/schema.ts";
import { unixMillis } from "../../src/units.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import { START } from "../fixtures.ts";

/** @param open a database without tables */
export function destinationsContract(open: () => Promise<SqlDatabase>): void {
  it("keeps all destinations of a user until they are erased", async () => {
    const database = await open();
    await migrate(database);
    const [users, destinations] = [sqlUserRepository(database), sqlDestinations(database)];
    const { id } = (await users.admit(
      { username: "ann", passwordHash: "h", createdAt: START },
      { shownName: null },
    )) as User;
    const by = { actor: undefined, at: START };
    const set = (text: string) => destinations.set(id, text, by);
    const longest = "🏦".repeat(200);
    expect([await set("IBAN 1"), await set(longest), await set(longest)]).toEqual([
      "changed",
      "changed",
      "same",
    ]);
    expect(await destinations.of(id)).toEqual({ text: longest, changedAt: START + 1 });
    expect(await destinations.of(id, START)).toEqual({
      text: "IBAN 1",
      changedAt: START,
      replacedAt: START + 1,
    });
    for (let change = 2; change <= 20; change++) expect(await set(`Account ${change}`)).toBe("changed");
    const later = (ms: number) =>
      destinations.set(id, "One more", { ...by, at: unixMillis(START + 30 * 86_400_000 + ms) });
    expect([await later(0), await later(1)]).toEqual(["too_often", "changed"]);
    await users.update(id, { disabled: true }, by);
    await users.erase(id, by);
    expect([await set("IBAN 2"), await destinations.of(id)]).toEqual(["same", undefined]);
    expect(await database.queries.selectFrom("former_destinations").selectAll().execute()).toEqual([]);
  });
}
