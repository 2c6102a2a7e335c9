import { expect, test } from "vitest";
import { type Book, checkBook, createBook, encodeCommand, minorUnits, userId } from "../../src/index.ts";
import { loginIdsOf, siteUserOf, withKindDefaults } from "../../src/internal/index.ts";
import { command, type Desk, deskWith, match, reason, RESULT } from "../contract/desk.ts";
import { restored } from "../rules/edges.ts";
import { Random } from "../support/random.ts";

const STAFF = "1800000000000";
const SITE = { coins: "gems", stake: 100 };
const RULES = withKindDefaults({ site: SITE });
const QUESTION = { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing: {} } as const;
const MOVING_RESULT = { ...RESULT, pricing: { prior: [4_000, 3_000, 3_000] } };

function siteDesk(...users: string[]): Desk {
  const desk = deskWith(undefined, { rules: RULES });
  desk.accept("openAccount", { actor: STAFF });
  for (const user of users) {
    desk.accept("setSiteUser", { userId: user, action: "signIn", name: `Fan ${user}` });
    move(desk, user, "deposit", 1_000);
  }
  return desk;
}

function move(desk: Desk, user: string, kind: "deposit" | "withdrawal", amount: number): string {
  return desk.answer("enterPayment", { userId: user, kind, amount, reference: `t${desk.book.index}` });
}

function bet(desk: Desk, actor: string, game: number, outcome: number, stake: number): string {
  return desk.answer("placeBet", desk.slip(game, outcome, stake, { actor, accept: "any" }));
}

function settle(desk: Desk, gameId: number, winner: string): void {
  desk.accept("closeGame", { gameId });
  desk.accept("settleGame", { gameId, winner });
}

const balanceOf = ({ book }: Desk, user: string) => book.account(userId(user))!.balance;

test.each([10, 100, 25_000, 1_000_000])("a usual stake of %d moves even odds by a few percent", (stake) => {
  const desk = deskWith(undefined, { rules: withKindDefaults({ site: { ...SITE, stake } }) });
  desk.accept("setSiteUser", { userId: "ann", action: "signIn" });
  move(desk, "ann", "deposit", stake);
  desk.accept("createGame", QUESTION);
  const odds = () => desk.game(1).outcomes[0]!.odds!;
  const before = odds();
  expect(bet(desk, "ann", 1, 1, stake)).toBe("accepted");
  expect(1 - odds() / before).toBeGreaterThan(0.015);
  expect(1 - odds() / before).toBeLessThan(0.04);
  expect(desk.book.pricingWarnings(1 as never)).toEqual([]);
});

test("a site's book stays one, gives nothing away, and no other book becomes one", () => {
  const desk = siteDesk();
  const refusedFor = (change: object, on = desk) => on.refusal("setRules", { ...change, reason });
  expect(refusedFor({ payments: "self" })).toMatchObject({ path: "payments" });
  expect(refusedFor({ payments: "none" })).toMatchObject({ path: "payments" });
  expect(refusedFor({ welcome: { amount: 1, stakeFirst: true } })).toMatchObject({ path: "welcome.amount" });
  expect(refusedFor({ allowance: { amount: 1, everyDays: 1 } })).toMatchObject({ path: "allowance" });
  expect(refusedFor({ site: { coins: "stars", stake: 50 } })).toBeUndefined();

  const { site: _site, ...alike } = RULES;
  const other = deskWith(undefined, { rules: alike });
  expect(refusedFor({ site: SITE }, other)).toMatchObject({ path: "site" });
  expect(other.answer("setSiteUser", { userId: "ann", action: "signIn" })).toBe("invalid_request");
  const euros = { ...RULES, currency: { code: "EUR", exponent: 0 } };
  expect(() => createBook({ openingBankroll: minorUnits(1_000), version: 10, rules: euros })).toThrow("XXX");
});

test("no id of staff or of a server is a user's, and staff get no coins", () => {
  const desk = siteDesk("4711", "twitch|1", "123456789012345678");
  for (const id of [STAFF, "1900000000000", "quorumbook:auth-server", "a/b", "..", "x".repeat(65)])
    expect(desk.answer("setSiteUser", { userId: id, action: "signIn" }), id).toBe("invalid_request");
  expect(move(desk, STAFF, "deposit", 1)).toBe("user_blocked");
  expect(desk.answer("creditCustomer", { userId: STAFF, amount: 1, reason })).toBe("user_blocked");
  expect(desk.answer("requestPayment", { actor: "4711", kind: "withdrawal", amount: 1 })).toBe(
    "payments_off",
  );
  expect([...loginIdsOf(desk.book)]).toEqual([STAFF]);
});

test("a blocked user can only be paid out, and is erased once nothing is left", async () => {
  const desk = siteDesk("ann");
  const set = (action: "signIn" | "block" | "unblock" | "erase") =>
    desk.answer("setSiteUser", { userId: "ann", action });
  desk.accept("createGame", QUESTION);
  bet(desk, "ann", 1, 1, 100);
  set("block");
  expect([set("signIn"), bet(desk, "ann", 1, 1, 100), move(desk, "ann", "deposit", 1), set("erase")]).toEqual(
    ["user_blocked", "user_blocked", "user_blocked", "account_not_empty"],
  );
  expect(move(desk, "ann", "withdrawal", 900)).toBe("accepted");
  expect(set("erase"), "with an open bet").toBe("account_not_empty");
  settle(desk, 1, "opt2");
  expect(desk.book.results.table()).toEqual([]);
  expect(siteUserOf(await restored(desk), userId("ann"))).toEqual({ name: "Fan ann", blocked: true });
  expect(set("erase")).toBe("accepted");
  expect(siteUserOf(await restored(desk), userId("ann"))).toEqual({ name: null, blocked: true });
  set("unblock");
  expect(desk.book.results.table()).toMatchObject([{ userId: "ann", result: -100 }]);
});

test("a user in debt can neither bet, withdraw nor be erased", () => {
  const desk = siteDesk("ann");
  desk.accept("createGame", QUESTION);
  desk.accept("createGame", QUESTION);
  bet(desk, "ann", 1, 1, 100);
  settle(desk, 1, "opt1");
  const won = balanceOf(desk, "ann");
  expect(move(desk, "ann", "withdrawal", won)).toBe("accepted");
  desk.accept("resettleGame", { gameId: 1, winner: "opt2", reason });
  expect(balanceOf(desk, "ann")).toBe(900 - won);
  expect([bet(desk, "ann", 2, 1, 10), move(desk, "ann", "withdrawal", 1)]).toEqual([
    "insufficient_balance",
    "insufficient_balance",
  ]);
  expect(desk.answer("setSiteUser", { userId: "ann", action: "erase" })).toBe("account_not_empty");
});

test("after a restore, coins are neither staked nor withdrawn until the hold ends", () => {
  const desk = siteDesk("ann");
  desk.accept("createGame", QUESTION);
  for (const bookId of ["a", "b"])
    desk.accept("nameBook", {
      bookId: bookId.repeat(16),
      completeUntil: desk.now,
      dropped: [],
      droppedCount: 0,
    });
  const restore = desk.book.index;
  const tries = () => [bet(desk, "ann", 1, 1, 10), move(desk, "ann", "withdrawal", 1)];
  expect(tries()).toEqual(["payouts_held", "payouts_held"]);
  desk.accept("closeRestore", { restore, reason });
  expect(tries()).toEqual(["accepted", "accepted"]);
});

test("a ref names one question, and a competition has its questions, its matches and their results", async () => {
  const desk = siteDesk("ann", "bob");
  desk.accept("createGame", { ...QUESTION, ref: "q1", competition: "Cup" });
  desk.accept("createGame", { ...QUESTION, competition: "League" });
  desk.accept("putFixture", match([RESULT], { competition: "Cup" }));
  expect(desk.refusal("createGame", { ...QUESTION, ref: "q1" })).toMatchObject({ path: "ref" });
  bet(desk, "ann", 1, 1, 100);
  bet(desk, "bob", 2, 1, 200);
  bet(desk, "ann", 3, 1, 300);
  settle(desk, 1, "opt2");
  settle(desk, 2, "opt2");
  settle(desk, 3, "opt1");
  for (const book of [desk.book, await restored(desk)]) {
    const ids = (query: object) => book.games(query).items.map(({ id }) => id);
    expect([ids({ ref: "q1" }), ids({ ref: "q2" }), ids({ competition: "Cup" })]).toEqual([[1], [], [3, 1]]);
    expect(book.results.ofCompetition("Cup").rows).toEqual([
      { rank: 1, userId: "ann", result: 200, staked: 400, bets: 2 },
    ]);
    expect(book.results.ofCompetition("League").rows).toMatchObject([{ userId: "bob", result: -200 }]);
  }
});

/** Several ids bet and cash out on one question, with stakes so small that rounding matters. */
function playTogether(seed: number, odds: object, winner: string | undefined): Desk {
  const random = new Random(seed);
  const users = ["a", "b", "c"];
  const desk = siteDesk(...users);
  desk.accept("createGame", { ...QUESTION, ref: "q", competition: "Cup", pricing: odds });
  for (let step = 0; step < 40; step++) {
    const actor = random.pick(users);
    const [open] = desk.book.bets({ userId: userId(actor), status: "open" }).items;
    if (open !== undefined && random.below(3) === 0)
      desk.answer("cashOut", { actor, betId: open.id, price: 1, accept: "any" });
    else bet(desk, actor, 1, 1 + random.below(2), random.pick([1, 2, 3, 7, 100]));
  }
  if (winner === undefined) desk.accept("voidGame", { gameId: 1 });
  else settle(desk, 1, winner);
  return desk;
}

test.each([
  ["moving odds", {}],
  ["a pool", { strategy: "tote", virtualStake: 1e9, margin: 0, tick: 1 }],
])("several ids together find no free coins in %s", (_name, odds) => {
  for (let seed = 1; seed <= 8; seed++) {
    const [ifVoided, ...gains] = [undefined, "opt1", "opt2"].map((winner) => {
      const desk = playTogether(seed, odds, winner);
      return balanceOf(desk, "a") + balanceOf(desk, "b") + balanceOf(desk, "c") - 3_000;
    });
    expect(Math.min(...gains), `seed ${seed}`).toBeLessThanOrEqual(0);
    expect(ifVoided, `seed ${seed}`).toBeLessThanOrEqual(0);
  }
});

test.each([
  ["a question", (desk: Desk) => desk.accept("createGame", QUESTION)],
  ["an outright", (desk: Desk) => desk.accept("createGame", { ...QUESTION, marketType: "outright" })],
  ["a match's market", (desk: Desk) => desk.accept("putFixture", match([MOVING_RESULT]))],
])("a second id that moves the odds of %s gains nothing by a void", (_name, open) => {
  const desk = siteDesk("first", "second");
  open(desk);
  bet(desk, "first", 1, 1, 100);
  for (let count = 0; count < 8; count++) expect(bet(desk, "second", 1, 1, 100)).toBe("accepted");
  desk.accept("cashOut", { actor: "first", betId: 1, price: 1, accept: "any" });
  // Whatever the first id holds now, it can withdraw after a day, and never pay back.
  expect(balanceOf(desk, "first")).toBe(1_000);
  desk.accept("voidGame", { gameId: 1 });
  expect([balanceOf(desk, "first"), balanceOf(desk, "second")]).toEqual([1_000, 1_000]);
  checkBook(desk.book);
});

// The golden log of version 10 is not a site's book, which must be one from its first entry.
test("the bytes and the digest of a site's book stay as they are", async () => {
  const desk = playTogether(1, {}, "opt1");
  desk.accept("setSiteUser", { userId: "b", action: "block" });
  const copy: Book = await restored(desk);
  checkBook(copy);
  const bytes = encodeCommand(command("setSiteUser", { userId: "a", action: "signIn", name: "A" }));
  expect(copy.digest()).toBe(desk.book.digest());
  expect([Buffer.from(bytes).toString("hex"), copy.digest()]).toMatchInlineSnapshot(`
    [
      "0a650561646d696e00016100010141",
      "9f602f22921213ed",
    ]
  `);
});
