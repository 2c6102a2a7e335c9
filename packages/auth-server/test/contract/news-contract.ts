// Receivers, claims and the hold on either database.
import { expect, it } from "vitest";
import { sqlClaims } from "../../src/news/claims.ts";
import { holdNews, sqlHold } from "../../src/news/hold.ts";
import { type Receiver, sqlReceivers } from "../../src/news/receivers.ts";
import { migrate } from "../../src/storage/migrate.ts";
import type { SqlDatabase } from "../../src/storage/schema.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import type { User } from "../../src/contract/user.ts";
import { manualClock, START } from "../fixtures.ts";

const ROUND = { topic: "result", id: "1-a" } as const;

/** @param open a database without tables */
export function newsContract(open: () => Promise<SqlDatabase>): void {
  async function opened() {
    const database = await open();
    await migrate(database);
    const [clock, users] = [manualClock(), sqlUserRepository(database)];
    const idOf = async (username: string) =>
      ((await users.create({ username, role: "bettor", passwordHash: "h", createdAt: START })) as User).id;
    const [ann, bob] = [await idOf("ann"), await idOf("bob")];
    const device = (id: string, userId = ann): Receiver => ({
      id,
      channel: "push",
      userId,
      secret: "{}",
      language: "de",
      topics: ["result", "overdue"],
    });
    return {
      database,
      clock,
      users,
      ann,
      bob,
      device,
      receivers: sqlReceivers(database),
      claims: sqlClaims(database, clock),
    };
  }

  it("gives each claim to one server, and again only after it was given back", async () => {
    const { clock, claims, receivers, device } = await opened();
    await receivers.put(device("a"), START);
    const winners = async () =>
      (await Promise.all([1, 2, 3, 4].map(() => claims.take(ROUND, "a")))).filter(Boolean).length;
    const waiting = async () => (await claims.waiting(ROUND, "")).length;
    expect([await waiting(), await winners(), await waiting()]).toEqual([1, 1, 0]);
    await claims.giveBack(ROUND, "a");
    clock.advance(299_999);
    expect([await waiting(), await winners()]).toEqual([0, 0]);
    clock.advance(1);
    expect([await waiting(), await winners(), await waiting()]).toEqual([1, 1, 0]);
    clock.advance(366 * 86_400_000);
    await claims.forgetOld();
    expect(await winners()).toBe(0);
    clock.advance(40 * 86_400_000);
    await claims.forgetOld();
    expect(await winners()).toBe(1);
  });

  it("keeps ten devices of a user, lets nobody end another's, and tells no disabled user", async () => {
    const { clock, users, ann, bob, claims, receivers, device } = await opened();
    for (let at = 10; at < 22; at += 1) {
      clock.advance(1);
      await receivers.put(device(`d${at}`), clock());
    }
    await receivers.put({ ...device("d21", bob), topics: [] }, clock());
    await receivers.put(device("d20", bob), clock());
    await receivers.put({ ...device("chat"), channel: "chat", userId: undefined }, clock());
    expect((await receivers.of(ann)).map(({ id }) => id).sort()).toEqual(
      [12, 13, 14, 15, 16, 17, 18, 19, 21].map((at) => `d${at}`),
    );
    const by = { actor: undefined, at: clock() };
    await users.update(ann, { disabled: true }, by);
    expect((await claims.waiting(ROUND, "")).map(({ id }) => id)).toEqual(["chat", "d20"]);
    expect(await claims.waiting({ topic: "overdue", id: "1" }, "")).toEqual([]);
    await users.erase(ann, by);
    await receivers.put({ ...device("chat"), channel: "chat", userId: undefined, topics: [] }, clock());
    expect([await receivers.of(ann), await receivers.find("chat")]).toEqual([[], undefined]);
  });

  it("holds news after each restore of the book or of the accounts, until it is lifted", async () => {
    const { database, ann } = await opened();
    const hold = sqlHold(database);
    expect([await hold.sendsFrom(null), await hold.sendsFrom("b2")]).toEqual([0, undefined]);
    await hold.lift("b2", { actor: ann, at: START });
    expect([await hold.sendsFrom("b2"), await hold.sendsFrom("b3")]).toEqual([START, undefined]);
    await holdNews(database.queries);
    expect([await hold.sendsFrom("b2"), await hold.sendsFrom(null)]).toEqual([undefined, undefined]);
  });
}
