// Breaks and limits follow the person. test/guards crosses them with every way to stake.

import { describe, expect, test } from "vitest";
import { ACCOUNTS_MAX } from "../../src/features/persons/link-accounts.ts";
import { restoreBook, unixMillis, userId } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import {
  type Desk,
  deskWith,
  type Fields,
  KICK_OFF,
  match,
  NO_LIMITS,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { Random } from "../support/random.ts";

const RULES = { linkAccounts: true, confirmLoosening: true, promptLimits: true };

function open(rules: object = RULES, users = ["ann", "bob", "cyd"]) {
  const desk = deskWith(match([RESULT]));
  desk.accept("setRules", { ...rules, reason });
  for (const actor of users) desk.accept("openAccount", { actor });
  return {
    desk,
    link: (one: string, otherId: string, by: Fields<"linkAccounts">["by"] = "address") =>
      desk.accept("linkAccounts", { userId: one, otherId, by, reason }).changed,
    limit: (actor: string, limits: object) =>
      desk.accept("setLimits", { actor, limits: { ...NO_LIMITS, ...limits } }).limits,
    deposit: (actor: string, amount = 1) => desk.answer("deposit", { actor, amount }),
    confirm: (actor: string, what: Fields<"confirmChoice">["what"]) =>
      desk.answer("confirmChoice", { actor, what }),
    limitsOf: (user: string) => desk.book.limits(userId(user), unixMillis(desk.now)),
    personOf: (user: string) => desk.book.persons.of(userId(user), desk.now),
  };
}

function breakBy(desk: Desk, by: "staff" | "register", until: number, user = "ann"): boolean {
  return desk.accept("setBreak", { userId: user, by, until, reason }).changed;
}

describe("links", () => {
  test("a break that began before the link holds for the new account, also through a third one", () => {
    const { link, limit, deposit, limitsOf, desk } = open();
    limit("ann", { excludedUntil: START + DAY });
    link("bob", "cyd");
    expect(deposit("cyd")).toBe("accepted");
    link("ann", "bob", "identity");
    expect([deposit("bob"), deposit("cyd")]).toEqual(["excluded", "excluded"]);
    expect(limitsOf("cyd").excludedUntil).toBe(START + DAY);
    expect(desk.answer("withdraw", { actor: "cyd", amount: 1 })).toBe("accepted");
  });

  test("a link needs the rule and two accounts, and its repeat changes nothing", () => {
    const off = open({}).desk;
    const asked = { userId: "ann", otherId: "bob", by: "staff", reason } as const;
    expect(off.refusal("linkAccounts", asked)).toMatchObject({ message: expect.stringContaining("rule") });
    const { desk, link } = open();
    expect(desk.refusal("linkAccounts", { ...asked, userId: "x" })).toMatchObject({ path: "userId" });
    expect(desk.refusal("linkAccounts", { ...asked, otherId: "x" })).toMatchObject({ path: "otherId" });
    expect([link("ann", "ann"), link("ann", "bob"), link("bob", "ann")]).toEqual([false, true, false]);
  });

  test("a book of version 3 takes none of the new commands and rules, and its breaks hold after the raise", () => {
    const desk = deskWith(undefined, { version: 3 });
    desk.accept("setLimits", { actor: "ann", limits: { ...NO_LIMITS, excludedUntil: START + DAY } });
    expect(desk.answer("setBreak", { userId: "ann", by: "staff", until: START + 1, reason })).toBe(
      "book_version",
    );
    expect(desk.answer("setRules", { ...RULES, reason })).toBe("book_version");
    const tick = { type: "expire", actor: "system" } as never;
    desk.book.apply(tick, { index: desk.book.index + 1, at: START, version: 4 } as never);
    desk.accept("setRules", { ...RULES, reason });
    desk.accept("openAccount", { actor: "bob" });
    desk.accept("linkAccounts", { userId: "bob", otherId: "ann", by: "reference", reason });
    expect([...desk.book.persons.breaks()]).toEqual([{ userId: "ann", by: "own", until: START + DAY }]);
    expect(desk.answer("deposit", { actor: "bob", amount: 1 })).toBe("excluded");
  });

  test("parted accounts keep their own breaks, and only a reference or staff join them again", () => {
    const { desk, link, limit, deposit, limitsOf, personOf } = open();
    link("ann", "bob");
    link("ann", "cyd");
    limit("ann", { excludedUntil: START + DAY });
    // A client sends back the break that it has read.
    limit("bob", { ...limitsOf("bob"), stake: { day: 5 } });
    desk.accept("partAccounts", { userIds: ["bob", "cyd"], reason });
    expect(["ann", "bob", "cyd"].map((user) => deposit(user))).toEqual(["excluded", "accepted", "accepted"]);
    expect([personOf("bob").accounts, limitsOf("ann").stake]).toEqual([["cyd"], { day: 5 }]);
    expect([link("ann", "bob"), link("cyd", "ann", "identity"), link("ann", "bob", "reference")]).toEqual([
      false,
      false,
      true,
    ]);
  });

  test.each([[[]], [["x"]], [["ann", "cyd"]], [["ann", "bob"]], [["cyd"]]])(
    "%j cannot be parted",
    (userIds) => {
      const { desk, link } = open();
      link("ann", "bob");
      expect(desk.refusal("partAccounts", { userIds, reason })).toMatchObject({ path: "userIds" });
    },
  );

  test("one account too many is no way out of a break", () => {
    const users = Array.from({ length: ACCOUNTS_MAX }, (_, at) => `ann-${at}`);
    const { desk, link, deposit, personOf } = open(RULES, [...users, "last"]);
    for (const user of users) link(user, "ann-0");
    expect([deposit("ann-1"), personOf("ann-0").accounts.length]).toEqual(["accepted", ACCOUNTS_MAX - 1]);
    expect(desk.answer("linkAccounts", { userId: "last", otherId: "ann-0", by: "staff", reason })).toBe(
      "invalid_request",
    );
    expect([link("last", "ann-0"), link("last", "ann-0")]).toEqual([true, false]);
    expect(desk.book.audit().items.slice(0, 2)).toMatchObject([
      { action: "setBreak", userId: "ann-0" },
      { action: "setBreak", userId: "last" },
    ]);
    expect([deposit("last"), deposit("ann-1")]).toEqual(["excluded", "excluded"]);
  });
});

describe("limits", () => {
  test("a link gives both accounts the lowest limits, and drops looser ones that wait", () => {
    const { link, limit, limitsOf } = open();
    limit("ann", { deposit: { day: 100, week: 900 } });
    limit("ann", {});
    limit("bob", { deposit: { week: 500 }, loss: { month: 7 } });
    link("ann", "bob");
    const lowest = { deposit: { day: 100, week: 500 }, stake: {}, loss: { month: 7 } };
    expect([limitsOf("ann"), limitsOf("bob")]).toEqual([lowest, lowest]);
  });

  test("the deposits of all accounts count, also those that wait and those from before the link", () => {
    const { desk, link, limit, deposit } = open();
    deposit("ann", 30);
    limit("bob", { deposit: { day: 100 } });
    link("ann", "bob");
    desk.accept("setRules", { payments: "cashier", reason });
    const ask = (actor: string, amount: number) =>
      desk.refusal("requestPayment", { actor, kind: "deposit", amount });
    expect(ask("ann", 50)).toBeUndefined();
    expect(ask("bob", 21)).toMatchObject({ code: "limit_reached", remaining: 20 });
    expect(ask("bob", 20)).toBeUndefined();
    expect(desk.accept("confirmPayment", { paymentId: 1, reference: "a" }).payment).not.toHaveProperty(
      "breach",
    );
  });

  test("a win on one account offsets a loss on the other, and a void stake counts for neither", () => {
    const { desk, link, limit } = open();
    desk.accept("putFixture", match([RESULT], { ref: "two", participants: ["C", "D"] }));
    link("ann", "bob");
    desk.place(1, 1, 300, "ann");
    desk.place(1, 3, 400, "bob");
    desk.place(2, 1, 900, "ann");
    desk.accept("voidGame", { gameId: 2, reason });
    desk.record({ state: "final", score: [1, 0] });
    const left = () => desk.book.tightestBetLimit(userId("bob"), KICK_OFF)?.remaining;
    limit("ann", { loss: { day: 1_000 } });
    expect(left()).toBe(900);
    limit("ann", { loss: { day: 1_000 }, stake: { day: 1_000 } });
    expect(left()).toBe(300);
  });

  test("a looser limit waits for a day and then for the word of any of the person's accounts", async () => {
    const { desk, link, limit, deposit, confirm, limitsOf } = open();
    link("ann", "bob");
    limit("ann", { deposit: { day: 10 } });
    expect(limit("ann", { deposit: { day: 50 } }).pending).toMatchObject({ needsConfirmation: true });
    desk.now += DAY - 1;
    expect(confirm("ann", "limits")).toBe("invalid_request");
    desk.now += 1;
    expect(deposit("ann", 11)).toBe("limit_reached");
    expect((await restoreBook(desk.book.snapshot().encode())).limits(userId("bob"))).toEqual(limitsOf("bob"));
    expect([confirm("bob", "limits"), deposit("ann", 50), deposit("bob")]).toEqual([
      "accepted",
      "accepted",
      "limit_reached",
    ]);
    expect(desk.accept("confirmChoice", { actor: "ann", what: "limits" }).changed).toBe(false);
  });

  test("without the rule, looser limits and the end of a long break come by themselves", () => {
    const { desk, limit, deposit } = open({});
    limit("ann", { deposit: { day: 10 }, excludedUntil: START + 200 * DAY });
    limit("ann", {});
    desk.now += 200 * DAY;
    expect(deposit("ann", 11)).toBe("accepted");
  });
});

describe("breaks", () => {
  test.each([
    [180 * DAY - 1, "accepted"],
    [180 * DAY, "excluded"],
  ])("after a break of %i ms, a deposit is %s", (length, answer) => {
    const { desk, limit, deposit } = open();
    limit("ann", { excludedUntil: START + DAY });
    desk.now += DAY - 1;
    limit("ann", { excludedUntil: START + length });
    desk.now = START + length;
    expect(deposit("ann")).toBe(answer);
  });

  test("only the customer's word ends a long break, not before its time, and no short break replaces it", () => {
    const { desk, link, limit, deposit, confirm } = open();
    link("ann", "bob");
    const until = START + 200 * DAY;
    limit("ann", { excludedUntil: until });
    desk.now = until - 1;
    expect(confirm("ann", "return")).toBe("excluded");
    desk.now = until;
    limit("ann", { excludedUntil: until + 1 });
    desk.now += 1;
    expect(desk.refusal("deposit", { actor: "bob", amount: 1 })).toEqual({
      code: "excluded",
      excludedUntil: until + 1,
      waitsForReturn: true,
    });
    expect([confirm("bob", "return"), deposit("ann"), deposit("bob")]).toEqual(Array(3).fill("accepted"));
  });

  test("staff lengthen a break and never shorten it", () => {
    const { desk } = open({});
    expect([2, 1, 2, 3].map((days) => breakBy(desk, "staff", START + days * DAY))).toEqual([
      true,
      false,
      false,
      true,
    ]);
    const asked = { userId: "ann", by: "staff", until: START, reason } as const;
    expect(desk.refusal("setBreak", asked)).toMatchObject({ path: "until" });
    expect(desk.refusal("setBreak", { ...asked, userId: "x" })).toMatchObject({ path: "userId" });
  });

  test("a lift ends only the break that it names, as it was when it was asked for", () => {
    const { desk, limit, personOf } = open();
    limit("ann", { excludedUntil: START + DAY });
    const lift = (more: object) =>
      desk.refusal("liftBreak", { userId: "ann", by: "staff", until: START + 300 * DAY, reason, ...more });
    expect(lift({ until: START + DAY })).toMatchObject({ path: "by" });
    breakBy(desk, "staff", START + 300 * DAY);
    breakBy(desk, "register", START + 2 * DAY);
    expect(lift({ until: START + 299 * DAY })).toMatchObject({ path: "until" });
    for (const keepUntil of [START, START + 300 * DAY])
      expect(lift({ keepUntil })).toMatchObject({ path: "keepUntil" });
    lift({ keepUntil: START + 3 * DAY });
    lift({ by: "register", until: START + 2 * DAY });
    expect(personOf("ann").breaks).toEqual([
      { userId: "ann", by: "own", since: START, until: START + DAY },
      { userId: "ann", by: "staff", since: START, until: START + 3 * DAY },
    ]);
  });

  test("whatever anybody sends, an account is excluded exactly while a naive list has a break of its person", () => {
    const users = ["ann", "bob", "cyd", "dan"];
    for (let seed = 1; seed <= 8; seed++) {
      const random = new Random(seed);
      const { desk, link, limit, deposit } = open({ linkAccounts: true }, users);
      const group = new Map(users.map((user) => [user, user]));
      const own = new Map<string, number>();
      const imposed = new Map<string, number>();
      for (let step = 0; step < 60; step++) {
        const [one, other] = [random.pick(users), random.pick(users)];
        const until = desk.now + random.below(6) * 1_000 + 1 + step;
        const lengthen = (list: Map<string, number>) => list.set(one, Math.max(until, list.get(one) ?? 0));
        random.pick([
          () => {
            link(one, other, "reference");
            const old = group.get(other);
            for (const user of users) if (group.get(user) === old) group.set(user, group.get(one)!);
          },
          () => {
            desk.answer("partAccounts", { userIds: [one], reason });
            group.set(one, `step ${step}`);
          },
          () => [limit(one, { excludedUntil: until }), lengthen(own)],
          () => [breakBy(desk, "staff", until, one), lengthen(imposed)],
          () => {
            desk.answer("liftBreak", { userId: one, by: "staff", until: imposed.get(one) ?? 0, reason });
            imposed.delete(one);
          },
          () => desk.answer("confirmChoice", { actor: one, what: "return" }),
        ])();
        desk.now += 1_000;
        for (const user of users) {
          const ends = [...own, ...imposed].filter(([each]) => group.get(each) === group.get(user));
          const holds = ends.some(([, end]) => end > desk.now);
          expect(deposit(user), `seed ${seed}, step ${step}`).toBe(holds ? "excluded" : "accepted");
        }
      }
    }
  });
});

describe("prompts", () => {
  test("a first limit is offered until the customer sets one, declines or pays in", () => {
    const { limit, deposit, confirm, limitsOf } = open();
    const prompts = () => ["ann", "bob", "cyd"].map((user) => limitsOf(user).prompt);
    limit("ann", { stake: { day: 5 } });
    expect(prompts()).toEqual(Array(3).fill("firstLimit"));
    limit("ann", { deposit: { week: 5 } });
    confirm("bob", "review");
    deposit("cyd");
    expect(prompts()).toEqual([undefined, undefined, undefined]);
  });

  test("a review is due 180 days after the first payment or the last review", () => {
    const { desk, deposit, confirm, limitsOf } = open();
    deposit("ann");
    for (let round = 0; round < 2; round++) {
      desk.now += 180 * DAY - 1;
      confirm("ann", "review");
      expect(limitsOf("ann").prompt).toBeUndefined();
      desk.now += 1;
      expect(limitsOf("ann").prompt).toBe("review");
      confirm("ann", "review");
    }
  });

  test("net deposits count what has arrived, less withdrawals and chargebacks, also before the rule", () => {
    const { desk, deposit, limitsOf } = open({});
    deposit("ann", 1_000);
    desk.now += 5;
    desk.accept("setRules", { payments: "cashier", reason });
    for (const amount of [100, 200])
      desk.accept("requestPayment", { actor: "ann", kind: "withdrawal", amount });
    desk.accept("failPayment", { paymentId: 2, reason });
    desk.accept("requestPayment", { actor: "ann", kind: "deposit", amount: 7 });
    desk.accept("enterPayment", { userId: "ann", kind: "chargeback", amount: 30, reference: "a" });
    expect(limitsOf("ann")).toEqual(NO_LIMITS);
    desk.accept("setRules", { promptLimits: true, reason });
    expect(limitsOf("ann").netDeposits).toEqual({ amount: 870, since: START });
  });
});

describe("the end of a break", () => {
  const until = START + 300 * DAY;

  test.each([
    [180 * DAY - 1, "accepted"],
    [180 * DAY, "excluded"],
  ])("after a long break that was shortened to %i ms, a deposit is %s", (ms, answer) => {
    const { desk, deposit } = open();
    breakBy(desk, "staff", until);
    desk.now += DAY;
    desk.accept("liftBreak", { userId: "ann", by: "staff", until, keepUntil: START + ms, reason });
    desk.now = until;
    expect(deposit("ann")).toBe(answer);
  });

  test("a break that is lifted as a whole leaves no row", () => {
    const { desk } = open();
    breakBy(desk, "staff", until);
    desk.accept("liftBreak", { userId: "ann", by: "staff", until, reason });
    const { accounts, breaks } = stateOf.get(desk.book)!;
    expect(breaks.get(accounts.find(userId("ann")))).toBeUndefined();
  });

  test("a break is listed until the book's own time has reached its end", () => {
    const { desk, deposit } = open({});
    breakBy(desk, "staff", until, "cyd");
    expect([...desk.book.persons.breaks()]).toMatchObject([{ userId: "cyd" }]);
    desk.now = until;
    deposit("ann");
    expect([...desk.book.persons.breaks()]).toEqual([]);
  });

  test("a return needs an account, and changes nothing without a break", () => {
    const { desk, confirm } = open();
    const before = desk.book.audit();
    expect(confirm("nobody", "return")).toBe("invalid_request");
    expect(desk.accept("confirmChoice", { actor: "ann", what: "return" }).changed).toBe(false);
    expect(desk.book.audit()).toEqual(before);
  });
});

test("the audit says who linked, parted, excluded and readmitted a customer", () => {
  const { desk, link, confirm } = open();
  const [until, keepUntil] = [START + 300 * DAY, START + 200 * DAY];
  link("ann", "bob");
  desk.accept("partAccounts", { userIds: ["ann"], reason });
  breakBy(desk, "staff", until);
  desk.accept("liftBreak", { userId: "ann", by: "staff", until, keepUntil, reason });
  desk.now = keepUntil;
  confirm("ann", "return");
  const rows = desk.book.audit().items.filter((row) => row.userId === "ann");
  expect(rows.slice(0, 5).toReversed()).toMatchObject([
    { action: "linkAccounts", actor: "admin", after: { otherId: "bob", by: "address", accounts: 2 } },
    { action: "partAccounts", actor: "admin", after: { left: "ann", stayed: "bob" } },
    { action: "setBreak", actor: "admin", after: { by: "staff", until } },
    { action: "liftBreak", actor: "admin", before: { until }, after: { until: keepUntil } },
    { action: "confirmChoice", actor: "ann", after: { what: "return" } },
  ]);
});
