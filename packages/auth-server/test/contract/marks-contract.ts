// Marks and the linker on either database, with a book that only takes notes.
import { CallError } from "@quorumbook/server-kit";
import { expect, it } from "vitest";
import { insertIdentity } from "../../src/oidc/identities.ts";
import { createLinker } from "../../src/persons/linker.ts";
import { MARKS_MAX, sqlMarks } from "../../src/persons/marks.ts";
import { sqlRecovery } from "../../src/recovery/recovery.ts";
import { inTransaction } from "../../src/storage/guard.ts";
import { migrate } from "../../src/storage/migrate.ts";
import type { SqlDatabase } from "../../src/storage/schema.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import { newToken, sqlTickets } from "../../src/tickets/tickets.ts";
import type { UserId } from "../../src/units.ts";
import type { User } from "../../src/contract/user.ts";
import { manualClock, START } from "../fixtures.ts";

const HOUR = 3_600_000;
const by = { actor: undefined, at: START };

/** @param open a database without tables */
export function marksContract(open: () => Promise<SqlDatabase>): void {
  async function opened() {
    const database = await open();
    await migrate(database);
    const [users, marks, clock] = [sqlUserRepository(database), sqlMarks(database), manualClock()];
    const names = new Map<string, string>();
    const join = async (username: string) => {
      const { id } = (await users.admit({ username, passwordHash: "h", createdAt: START }, {})) as User;
      names.set(id, username);
      return id;
    };
    const book = {
      id: "first" as string | undefined,
      isAway: false,
      until: 0,
      needsLink: false,
      links: [] as string[],
      /** Each link finds these accounts in the person already. */
      together: [] as UserId[],
    };
    const linker = createLinker(
      database,
      {
        linkingId: async () => (book.isAway ? Promise.reject(new CallError("away")) : book.id),
        breakUntil: async () => (book.needsLink && book.links.length === 0 ? 0 : book.until),
        async link(userId, other) {
          book.links.push(`${names.get(userId)} ${names.get(other.userId)} ${other.by}`);
          return [other.userId, ...book.together];
        },
      },
      clock,
    );
    return {
      database,
      marks,
      linker,
      book,
      clock,
      ids: { ann: await join("ann"), bob: await join("bob"), cyd: await join("cyd") },
      confirm: async (userId: UserId, content: string) => {
        const token = newToken();
        await sqlTickets(database, clock).issue({ purpose: "email", token, userId, content, lifeMs: HOUR });
        await sqlRecovery(database).confirmAddress(token, { at: clock() });
      },
      erase: async (userId: UserId) => {
        await users.update(userId, { disabled: true }, by);
        await marks.keepPresent(userId);
        await users.erase(userId, by);
      },
      /** The links that the book hears of until nothing is due. */
      told: async () => {
        while (await linker.catchUp());
        return book.links.splice(0).toSorted();
      },
      rows: () => database.queries.selectFrom("person_marks").selectAll().execute(),
    };
  }

  it("links those who ever confirmed one mailbox, used one identity or have one reference", async () => {
    const { ids, marks, confirm, told, rows } = await opened();
    await confirm(ids.ann, "a.nn@gmail.com");
    await confirm(ids.ann, "ann@example.org");
    await confirm(ids.cyd, "a.nn@example.org");
    expect(await told()).toEqual([]);
    await confirm(ids.bob, "ann+bets@googlemail.com");
    expect(await told()).toEqual(["bob ann address"]);
    await Promise.all([ids.bob, ids.cyd].map((id) => marks.addIdentity(id, "outside")));
    expect(await told()).toEqual(["bob cyd identity", "cyd bob identity"]);
    await marks.setReference("XY 999", { ...by, userId: ids.ann });
    await marks.setReference("ab-123 456", { ...by, userId: ids.ann });
    await told();
    await marks.setReference("XY 999", { ...by, userId: ids.bob });
    await marks.setReference("ＡＢ123456", { ...by, userId: ids.cyd });
    expect(await told()).toEqual(["cyd ann reference"]);
    expect(JSON.stringify(await rows())).not.toMatch(/example\.org|outside|123456/);
  });

  it("keeps the other marks of a user whose reference is set or removed", async () => {
    const { ids, marks, confirm, rows } = await opened();
    const kinds = async () => (await rows()).map(({ kind }) => kind).toSorted();
    await confirm(ids.ann, "ann@example.org");
    await marks.addIdentity(ids.ann, "outside");
    await marks.setReference("XY 999", { ...by, userId: ids.ann });
    expect(await kinds()).toEqual(["address", "identity", "reference"]);
    await marks.setReference(null, { ...by, userId: ids.ann });
    expect(await kinds()).toEqual(["address", "identity"]);
  });

  it("only suggests an address that was confirmed without the button, also after an erasure", async () => {
    const { database, ids, marks, book, confirm, erase, told } = await opened();
    const ann = database.queries.updateTable("users").where("id", "=", Number(ids.ann));
    await ann.set({ email: "ann@example.org" }).execute();
    await confirm(ids.bob, "ann@example.org");
    const suggested = async (id: UserId) => (await marks.of(id))?.shared;
    expect(await suggested(ids.ann)).toEqual([{ userId: ids.bob, by: "olderAddress" }]);
    book.until = START + HOUR;
    await erase(ids.ann);
    expect([await told(), await suggested(ids.bob)]).toEqual([[], [{ userId: ids.ann, by: "olderAddress" }]]);
  });

  it("tells a book that was away, lacked the rule or was restored", async () => {
    const { ids, book, linker, confirm, told } = await opened();
    for (const id of [ids.ann, ids.bob]) await confirm(id, "ann@example.org");
    Object.assign(book, { isAway: true, id: undefined });
    await expect(linker.link(ids.bob)).rejects.toThrow(CallError);
    book.isAway = false;
    expect(await told()).toEqual([]);
    for (const id of ["first", "restored"]) {
      book.id = id;
      expect([await told(), await told()]).toEqual([["ann bob address", "bob ann address"], []]);
    }
  });

  it("keeps the marks of an erased user exactly while a break runs", async () => {
    const { database, ids, marks, book, linker, clock, confirm, erase, told, rows } = await opened();
    await confirm(ids.cyd, "cyd@example.org");
    await erase(ids.cyd);
    expect([await linker.review(ids.cyd), await rows()]).toEqual([undefined, []]);

    await inTransaction(database, (trx) => insertIdentity(trx, "outside", { ...by, userId: ids.ann }));
    book.until = START + HOUR / 2;
    await erase(ids.ann);
    await told();
    await marks.addIdentity(ids.bob, "outside");
    clock.advance(HOUR / 2 - 1);
    expect([await told(), (await marks.of(ids.ann))?.keptUntil]).toEqual([["bob ann identity"], book.until]);
    clock.advance(1);
    await told();
    expect(await rows()).toMatchObject([{ user_id: Number(ids.bob) }]);

    // This break is lifted.
    book.until = START + 100 * HOUR;
    await erase(ids.bob);
    expect(await linker.review(ids.bob)).toBe(book.until);
    book.until = 0;
    clock.advance(HOUR);
    expect([await told(), await rows()]).toEqual([[], []]);
  });

  it("keeps the marks of a running break while the rule is off, and while no book is named", async () => {
    const { database, ids, book, linker, clock, confirm, erase, told, rows } = await opened();
    await confirm(ids.ann, "ann@example.org");
    book.until = START + 100 * HOUR;
    await erase(ids.ann);
    await linker.review(ids.ann);
    book.id = undefined;
    for (const each of [linker, createLinker(database, undefined, clock)]) {
      clock.advance(HOUR);
      await each.catchUp();
      expect(await rows()).toMatchObject([{ kept_until: book.until }]);
    }
    book.until = 0;
    clock.advance(HOUR);
    expect([await told(), await rows()]).toEqual([[], []]);
  });

  it("tells a restored book of an erased user's links before it asks for their break", async () => {
    const { ids, book, linker, clock, confirm, erase, told, rows } = await opened();
    for (const id of [ids.ann, ids.bob]) await confirm(id, "ann@example.org");
    book.until = START + 100 * HOUR;
    await erase(ids.ann);
    await told();
    // The break was set on their other account, and this book lacks their link.
    Object.assign(book, { id: "restored", needsLink: true });
    clock.advance(HOUR);
    await linker.catchUp();
    expect(await rows()).toHaveLength(2);
  });

  it("confirms no address that it could not mark", async () => {
    const { database, ids, marks, confirm } = await opened();
    for (let count = 0; count < MARKS_MAX; count++) await marks.addIdentity(ids.ann, `outside ${count}`);
    await marks.addIdentity(ids.ann, "outside 0");
    await expect(confirm(ids.ann, "ann@example.org")).rejects.toMatchObject({
      refusal: { code: "forbidden" },
    });
    expect(await sqlRecovery(database).addressOf(ids.ann)).toBeNull();
  });

  it("links a user at once if the book has the rule, with one call for each other person", async () => {
    const { ids, book, linker, confirm } = await opened();
    for (const id of Object.values(ids)) await confirm(id, "ann@example.org");
    Object.assign(book, { id: undefined, together: [ids.bob] });
    await linker.link(ids.cyd);
    expect(book.links).toEqual([]);
    book.id = "first";
    await linker.link(ids.cyd);
    expect(book.links).toEqual(["cyd ann address"]);
    expect([await linker.catchUp(), await linker.catchUp()]).toEqual([true, false]);
  });

  it("needs no book while there are no marks", async () => {
    const { ids, marks, book, linker } = await opened();
    book.isAway = true;
    await linker.link(ids.ann);
    expect([await linker.review(ids.ann), await linker.catchUp()]).toEqual([undefined, false]);
    expect(await marks.of("7" as UserId)).toBeUndefined();
  });

  it("counts a break until its end, and only in a book that links accounts", async () => {
    const { ids, book, linker, confirm, erase, rows } = await opened();
    book.until = START;
    expect(await linker.isOnBreak(ids.ann)).toBe(false);
    book.until = START + 1;
    expect(await linker.isOnBreak(ids.ann)).toBe(true);
    book.id = undefined;
    expect(await linker.isOnBreak(ids.ann)).toBe(false);
    await confirm(ids.ann, "ann@example.org");
    await erase(ids.ann);
    expect([await linker.catchUp(), await rows()]).toEqual([true, []]);
  });

  it("tells the book again of a reference that is entered again, and audits each change", async () => {
    const { database, ids, marks, told } = await opened();
    const ann = { ...by, userId: ids.ann };
    await marks.setReference("XY 999", { ...by, userId: ids.bob });
    await marks.addReference("XY 999", ann);
    for (let count = 1; count < MARKS_MAX; count++)
      expect(await marks.addIdentity(ids.ann, `outside ${count}`)).toBe(true);
    await told();
    expect(await marks.addIdentity(ids.ann, "outside 1")).toBe(false);
    await marks.addReference("xy999", ann);
    expect([await told(), await marks.of(ids.ann)]).toEqual([
      ["ann bob reference"],
      { hasReference: true, shared: [{ userId: ids.bob, by: "reference" }] },
    ]);
    await marks.setReference(null, ann);
    expect(await marks.of(ids.ann)).toEqual({ hasReference: false, shared: [] });
    const changes = database.queries.selectFrom("user_audit").where("action", "=", "reference_changed");
    const audited = await changes.select("after_value").orderBy("id").execute();
    expect(audited.flatMap(Object.values)).toEqual(["set", "added", "added", "removed"]);
  });

  it("lists links before suggestions, and links an older address once it is confirmed", async () => {
    const { database, ids, marks, confirm, told } = await opened();
    const shared = async () => (await marks.of(ids.ann))?.shared;
    const ann = database.queries.updateTable("users").where("id", "=", Number(ids.ann));
    await ann.set({ email: "ann@example.org" }).execute();
    expect(await shared()).toEqual([]);
    await confirm(ids.bob, "ann@example.org");
    await confirm(ids.bob, "bob@example.org");
    // An identity that reads like the address is another mark.
    await marks.addIdentity(ids.cyd, "ann@example.org");
    const suggestion = { userId: ids.bob, by: "olderAddress" };
    expect(await shared()).toEqual([suggestion]);
    await marks.keepPresent(ids.ann);
    await marks.addIdentity(ids.ann, "ann@example.org");
    expect(await shared()).toEqual([{ userId: ids.cyd, by: "identity" }, suggestion]);
    await told();
    await confirm(ids.ann, "ann@example.org");
    expect(await told()).toEqual(["ann bob address"]);
  });
}
