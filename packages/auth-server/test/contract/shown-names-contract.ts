// Shown names on either database.
import { expect, it } from "vitest";
import { sqlShownNames } from "../../src/names/shown-names.ts";
import { migrate } from "../../src/storage/migrate.ts";
import type { SqlDatabase } from "../../src/storage/schema.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import type { User } from "../../src/contract/user.ts";
import { START } from "../fixtures.ts";

/** @param open a database without tables */
export function shownNamesContract(open: () => Promise<SqlDatabase>): void {
  async function opened() {
    const database = await open();
    await migrate(database);
    const users = sqlUserRepository(database);
    const admit = (username: string, shownName: string | null = null) =>
      users.admit({ username, passwordHash: "h", createdAt: START }, { shownName });
    const idOf = async (username: string, shownName?: string) =>
      ((await admit(username, shownName)) as User).id;
    return { users, names: sqlShownNames(database), admit, idOf };
  }

  it("gives a look to one user, whether as their shown name or as their login name", async () => {
    const { users, names, admit, idOf } = await opened();
    const ann = await idOf("ann", "Jürgen");
    const bob = await idOf("bob", "Bob 🏆");
    const alphabet = ["abcdefghijklmnopqrstuvwxyz", "ABCDEFGHIJKLMNOPQRSTUVWXYZ.", "0123456789._-"];
    for (const login of alphabet) await admit(login);
    for (const taken of ["JÜRGEN", "Аnn", ...alphabet])
      expect(await names.set(bob, taken), taken).toBe("name_taken");
    expect(await admit("jurgen")).toBe("username_taken");
    expect(await admit("carol", "jürgen")).toBe("name_taken");
    expect(await users.findCredentials("carol")).toBeUndefined();
    expect(await names.of([ann, bob])).toEqual(
      new Map([
        [ann, { username: "ann", shownName: "Jürgen" }],
        [bob, { username: "bob", shownName: "Bob 🏆" }],
      ]),
    );

    expect([await names.set(ann, "Änn"), await names.set(bob, "Jürgen")]).toEqual(["set", "set"]);
    const by = { actor: undefined, at: START };
    await users.update(bob, { disabled: true }, by);
    await users.erase(bob, by);
    expect(await names.set(ann, "Jürgen")).toBe("set");
    await names.set(ann, null);
    expect(await names.of([ann, bob])).toEqual(new Map([[ann, { username: "ann" }]]));
  });

  it("finds a login name in each spelling of a look, also where there are too many to list", async () => {
    const { names, admit, idOf } = await opened();
    const bob = await idOf("bob");
    for (const login of ["M0lly", "l1il1il1i.m0"]) await admit(login);
    for (const taken of ["rnoIIy", "Molly", "lllllllll.rno"])
      expect(await names.set(bob, taken), taken).toBe("name_taken");
    for (const free of ["Moll", "Mollys", "lllllllll.rn"])
      expect(await names.set(bob, free), free).toBe("set");
  });

  it("finds users by a part of their shown name, and frees only the name of a disabled one", async () => {
    const { users, names, idOf } = await opened();
    const [ann] = [await idOf("ann", "Émile 🦊"), await idOf("bob", "Bob 🏆")];
    for (const namePart of ["émile", "MILE", "🦊", "AN"])
      expect(await users.list({ limit: 9, namePart }), namePart).toMatchObject([{ id: ann }]);
    await users.update(ann, { disabled: true }, { actor: undefined, at: START });
    expect([await names.freeIfDisabled("Bob 🏆"), await names.freeIfDisabled("emile🦊")]).toEqual([
      false,
      true,
    ]);
  });

  it("gives a look to one of those who ask for it at once", async () => {
    const { names, admit, idOf } = await opened();
    const [ann, bob] = [await idOf("ann"), await idOf("bob")];
    for (const name of ["Zoë", "Noé", "Léa"]) {
      const login = name.normalize("NFD").replaceAll(/\p{M}/gu, "");
      const outcomes = await Promise.all([
        admit(login),
        names.set(ann, name),
        names.set(bob, name.toUpperCase()),
      ]);
      expect(
        outcomes.filter((outcome) => outcome !== "name_taken" && outcome !== "username_taken"),
      ).toHaveLength(1);
    }
  });
}
