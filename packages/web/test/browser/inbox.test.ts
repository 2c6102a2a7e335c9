// A match day with a feed and two admins, in which nobody copies a link or types a score.
import { type Fixture, type Page as Listed, type Payment, QuorumbookClient } from "@quorumbook/client";
import { Feed, type Match as Row, SERVICES } from "@quorumbook/sources";
import { FIRST_CASHIER, NO_GUARDS, assertNo } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { beforeAll, beforeEach, expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { balanceOf, expectBookBalance } from "./support/balance.ts";
import { BLANK, PASSWORD, PHONE, signIn, openScreen } from "./support/browser.ts";
import { importMatches, inHours, type Match, matchOf } from "./support/matches.ts";
import { resize } from "./support/resize.ts";
import { type Call, callAs, expectDenied } from "./support/rest.ts";
import { countInSight } from "./support/sight.ts";
import { startSuite, step } from "./support/suite.ts";

const suite = startSuite({
  nodes: 1,
  settings: async () => ({ ...NO_GUARDS, QUORUMBOOK_SECOND_PERSON: "settle,void" }),
});
const { call } = suite;
const TOWNS =
  "Ayr Bath Cork Derby Elgin Fleet Goole Hull Ilford Jarrow Keswick Leeds Luton Neath Oban Perth Rhyl Stoke Truro York";
const START = inHours(-3);
let ann: Page;
let bob: Page;
let tom: Call;

const entries = (page: Page) => page.getByTestId("inbox").locator("> tbody > tr");
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const bet = ({ gameIds }: Match) =>
  tom("POST", "/api/bets", { gameId: gameIds[0], outcome: "opt2", stake: 200, odds: 3.6 });

function inPlay(home: string, away: string) {
  const match = matchOf(home, away, { startsAt: START, inPlay: true, delayMs: 0, closesAt: inHours(1) });
  return { ...match, markets: match.markets!.slice(0, 1) };
}

beforeAll(async () => {
  await suite.system.createAdmin("bob");
  const credentials = { username: "tom", password: PASSWORD };
  await call("POST", "/api/auth/register", credentials);
  tom = callAs(suite.system.origin, credentials);
});

beforeEach(async () => {
  [ann, bob] = [suite.admin, await suite.open(BLANK, PHONE)];
  await signIn(bob, "bob", suite.system.admin.password);
  await Promise.all([ann.goto("/admin/inbox"), bob.goto("/admin/inbox")]);
});

/** A feed with a key of its own, whose source lists these rows for ten minutes of its clock. */
async function feedSays(matches: Row[]): Promise<void> {
  const { key } = await call<{ key: string }>("POST", "/api/auth/keys", { name: "Feed", scope: "feed" });
  const { commands } = new QuorumbookClient({ url: suite.system.origin, key });
  const listing = {
    format: "",
    origin: "published",
    sport: "football",
    hasHalfTime: true,
    notes: [],
  } as const;
  const service = {
    ...SERVICES.find(({ name }) => name === "openligadb")!,
    ask: async () => ({ ...listing, matches }),
  };
  let ago = 0;
  const settings = {
    competition: "league",
    url: suite.system.origin,
    days: 14,
    inPlay: true,
    everyMs: 3_600_000,
  };
  const feed = new Feed(commands, {
    ...settings,
    service,
    say: () => undefined,
    now: () => Date.now() - ago,
  });
  for (ago of [600_000, 300_000, 0]) await feed.round();
}

test("a feed's results are settled by two admins, and support finds what they paid", {
  timeout: 900_000,
}, async () => {
  await step(
    "ten results of a feed take one press of each admin, also with a double across them",
    async () => {
      const towns = TOWNS.split(" ");
      const sides = Array.from({ length: 10 }, (_, at) => [towns[2 * at]!, towns[2 * at + 1]!] as const);
      const matches = await importMatches(
        call,
        sides.map(([home, away]) => inPlay(home, away)),
      );
      await call("POST", "/api/admin/multiples/fund", { amount: 100_000, reason: "A fund" });
      // These five end without a goal, so no bet counts as late.
      for (const match of matches.slice(0, 5)) await bet(match);
      const legs = matches
        .slice(0, 2)
        .map(({ gameIds }) => ({ picks: [{ gameId: gameIds[0], outcome: "opt2" }], odds: 3.6 }));
      await tom("POST", "/api/multiples", { stake: 200, legs });
      const before = await balanceOf(tom);
      await ann.getByText("Your inbox is empty.").waitFor();

      await feedSays(
        sides.map((participants, at) => ({
          place: `match ${at}`,
          competition: "Premier League",
          participants: [...participants],
          start: { at: Date.parse(START), day: START.slice(0, 10), isExact: true, isWholeDay: false },
          result: { state: "final", score: at < 5 ? [0, 0] : [2, 1], halfTime: [0, 0] },
        })),
      );
      await entries(ann).first().getByText("It pays 61.92 to 1 customer.").waitFor();
      expect(await inAllLooks(ann)).toEqual([]);
      await press(ann, "Settle all 10");
      await ann.getByText("Awaiting approval by another admin.").waitFor();
      await bob.getByText("Requested by").waitFor();
      await entries(bob)
        .locator("div:has(> dt)", { hasText: "Truro – York" })
        .getByText("2–1, 0–0 at half-time")
        .waitFor();
      await entries(bob).getByText("It pays 61.92 to 1 customer.").waitFor();
      expect(await entries(bob).count()).toBe(1);
      await expectBookBalance(tom, before);
      expect(await inAllLooks(bob)).toEqual([]);
      await press(bob, "Approve and apply");

      for (const page of [ann, bob]) await page.getByText("Your inbox is empty.").waitFor();
      await expect
        .poll(async () => (await call<Listed<Fixture>>("GET", "/api/fixtures?state=final")).items)
        .toHaveLength(10);
      await expectBookBalance(tom, before + 3_600 + 2_592);
    },
  );

  await step(
    "a number that a single and a multiple share opens neither, and the file has both in one story with a note",
    async () => {
      const field = ann.getByLabel("Find anything");
      await ann.goto("/admin/customers");
      await field.fill("receipt 1");
      await field.press("Enter");
      await ann.getByText("Multiple results found.").waitFor();
      await expect
        .poll(() => ann.getByTestId("hits").locator("strong").allTextContents())
        .toEqual(["Single 1 · tom", "Accumulator M1 · tom"]);
      expect(new URL(ann.url()).pathname).toBe("/admin/customers");
      await field.fill("M1");
      await field.press("Enter");
      await ann.getByText("Your bet has been settled. We paid 25.92 into your account.").waitFor();

      await press(ann, "Add note");
      await ann.getByRole("textbox", { name: "Note" }).fill("He asked about his <b>double</b>.");
      await press(ann, "Save");
      await ann.getByTestId("customer-story").getByText("He asked about his <b>double</b>.").waitFor();
      await ann.getByTestId("customer-statement").getByText("Payout, accumulator M1").waitFor();
      expect(await inAllLooks(ann)).toEqual([]);

      await openScreen(ann, "Reports");
      await ann.getByText("No customers are excluded.").waitFor();
      await ann.getByLabel("Minimum win").fill("5,20");
      await ann.getByLabel("Minimum win").blur();
      await expect
        .poll(() => ann.getByTestId("large-wins").getByRole("link", { name: "tom" }).count())
        .toBe(5);
      expect(await inAllLooks(ann)).toEqual([]);
    },
  );
});

test("the last leg of a double cannot be approved before its entry shows the payout", async () => {
  await call("POST", "/api/admin/multiples/fund", { amount: 100_000, reason: "A fund" });
  const matches = await importMatches(call, [inPlay("Annan", "Banff"), inPlay("Crieff", "Dunbar")]);
  const legs = matches.map(({ gameIds }) => ({
    picks: [{ gameId: gameIds[0], outcome: "opt2" }],
    odds: 3.6,
  }));
  await tom("POST", "/api/multiples", { stake: 100, legs });
  for (const { fixtureId } of matches)
    await expectDenied(
      call("POST", `/api/fixtures/${fixtureId}/facts`, { facts: { state: "final", score: [0, 0] } }),
      "second_person_required",
    );
  const last = entries(bob).filter({ hasText: "Annan" });
  const approval = last.getByRole("button", { name: "Approve and apply" });
  await expect.poll(() => approval.isEnabled()).toBe(true);
  await last.getByText("No customer's balance changes.").waitFor();

  const held = Promise.withResolvers<void>();
  await bob.route("**/api/admin/approvals/preview*", (route) => held.promise.then(() => route.fallback()));
  // The lower entry goes, so the other one keeps its place.
  const first = entries(bob).filter({ hasText: "Crieff" });
  await first.getByRole("button", { name: "Approve and apply" }).click();
  await first.waitFor({ state: "detached" });
  expect(await approval.isDisabled()).toBe(true);
  held.resolve();
  await last.getByText("It pays 12.96 to 1 customer.").waitFor();
  await approval.click();
  await bob.getByText("Your inbox is empty.").waitFor();
});

test("a result whose figures have changed goes back to the first admin, and late bets are voided from the list", async () => {
  await tom("GET", "/api/balance");
  const [match] = await importMatches(call, [inPlay("Wick", "Yeovil")]);
  const path = `/api/fixtures/${match.fixtureId}`;
  const before = await balanceOf(tom);
  await bet(match);
  await expectDenied(
    call("POST", `${path}/facts`, { facts: { state: "final", score: [1, 1] } }),
    "second_person_required",
  );
  await call("PUT", `${path}/live`, { phase: "secondHalf", minute: 50, score: [0, 0], halfTime: [0, 0] });
  await bob.reload();
  await bob.getByText("changed since this request was made.").waitFor();
  await press(bob, "Resubmit with these figures");
  await ann.getByRole("button", { name: "Decline" }).waitFor();
  await ann.getByText("It pays 7.20 to 1 customer.").waitFor();
  await press(bob, "Retract");
  await ann.getByText("Your inbox is empty.").waitFor();

  const goalTimes = [{ side: 1, fellAt: inHours(-1) }];
  await call("PUT", `${path}/live`, {
    phase: "secondHalf",
    minute: 80,
    score: [1, 0],
    halfTime: [0, 0],
    goalTimes,
  });
  await ann.getByText("Bets placed after Wick scored, before the goal was reported").waitFor();
  await press(ann, "Void bets");
  await Promise.all([bob.getByText("Approved and applied.").waitFor(), press(bob, "Approve and apply")]);
  await expectBookBalance(tom, before);
});

test("a trader's result waits in its row, replaces their earlier one, and warns the approver of another", async () => {
  await suite.system.createAdmin("tina", "trader");
  const [match] = await importMatches(call, [inPlay("Alloa", "Brechin")]);
  const tina = await suite.open(BLANK);
  await signIn(tina, "tina", PASSWORD);
  await tina.goto("/admin");
  await tina.getByRole("button", { name: /^To settle/ }).click();
  const row = tina.getByTestId(`desk-match-${match.fixtureId}`);
  const request = async (button: string, score: string) => {
    await row.getByRole("button", { name: button }).click();
    await tina.getByLabel("Full time").fill(score);
    await press(tina, "Request approval");
  };
  await row.waitFor();
  // Other tests may have left matches without a result.
  const others = (await tina.getByRole("button", { name: "Result", exact: true }).count()) - 1;
  await request("Result", "1-2");
  await row.getByText("Awaiting approval: 1–2").waitFor();
  await entries(ann).getByRole("button", { name: "Decline" }).click();
  await tina.getByText("An admin has declined your request.").waitFor();
  await tina.reload();
  await tina.getByRole("button", { name: /^To settle/ }).click();
  await row.getByText("Declined: 1–2").waitFor();
  await request("Result", "2-1");
  await row.getByText("Awaiting approval: 2–1").waitFor();
  await tina.getByRole("button", { name: `To settle (${others + 1}) · 1 awaiting approval` }).waitFor();
  await request("Replace", "2-2");
  await row.getByText("Awaiting approval: 2–2").waitFor();
  expect(await row.getByTestId("waiting").count()).toBe(1);
  expect(await inAllLooks(tina)).toEqual([]);

  const facts = { state: "final", score: [3, 0] };
  await expectDenied(
    call("POST", `/api/fixtures/${match.fixtureId}/facts`, { facts }),
    "second_person_required",
  );
  await bob.getByText("This conflicts with another request, by tina: 2–2.").waitFor();
  expect(await row.getByTestId("waiting").count()).toBe(1);
  await entries(ann).getByRole("button", { name: "Retract" }).click();

  // The request is approved just before its withdrawal arrives, so the other result is taken back.
  const approveFirst = entries(ann)
    .filter({ hasText: /Result\s*2–2/ })
    .getByRole("button", { name: "Approve and apply" });
  await tina.route(
    "**/api/admin/inbox/*",
    async (route) => {
      await Promise.all([ann.getByText("Approved and applied.").waitFor(), approveFirst.click()]);
      await route.continue();
    },
    { times: 1 },
  );
  await request("Replace", "0-1");
  await tina.getByText("Nothing was replaced, because the earlier request").waitFor();
  expect((await call<{ approvals: unknown[] }>("GET", "/api/admin/inbox")).approvals).toEqual([]);
  await tina.goto("/admin/inbox");
  await tina.getByText("Your inbox is empty.").waitFor();
  expect(await tina.getByTestId("ended").count()).toBe(0);
});

test("a feed's proposal asks for approval, and shows what waits also after a reload", async () => {
  const [{ fixtureId }] = await importMatches(call, [inPlay("Annan", "Forfar")]);
  const facts = { state: "final", score: [1, 0] };
  const proposals = [{ kind: "result", fixtureId, facts, reason: "the source says so", since: inHours(0) }];
  await call("PUT", "/api/feeds/cup", { notices: [], proposals });
  await ann.goto("/admin");
  const proposal = ann.getByTestId("proposal");
  await proposal.getByRole("button", { name: "Request approval" }).click();
  await proposal.getByText("Awaiting approval: 1–0").waitFor();
  await ann.reload();
  await proposal.getByRole("button", { name: "Retract", exact: true }).click();
  await proposal.getByTestId("waiting").waitFor({ state: "detached" });
  await call("PUT", "/api/feeds/cup", { notices: [], proposals: [] });
});

test("a request about one market shows in its match's row of the desk", async () => {
  const [{ fixtureId, gameIds }] = await importMatches(call, [inPlay("Nairn", "Wick")]);
  const voiding = call("POST", `/api/games/${gameIds[0]}/void`, { reason: "A wrong price" });
  await expectDenied(voiding, "second_person_required");
  await ann.goto("/admin");
  await ann.getByRole("button", { name: /^To settle/ }).click();
  const row = ann.getByTestId(`desk-match-${fixtureId}`);
  await row.getByText("Awaiting approval: Void").waitFor();
  await row.getByRole("button", { name: "Retract" }).click();
  await expect.poll(() => row.getByTestId("waiting").count()).toBe(0);
});

test("the house's draw asks for approval, and the game's page shows what became of it", async () => {
  await ann.goto(`/games/${await suite.newGame(["Red", "Black"], "Roulette", { category: "virtual" })}`);
  await press(ann, "Request approval to draw");
  await ann.getByText("Awaiting approval: Draw a winner").waitFor();
  expect(await ann.getByTestId("run-game").locator(".trouble, .note").count()).toBe(0);
  await entries(bob).getByRole("button", { name: "Decline" }).click();
  await ann.getByText("Declined: Draw a winner").waitFor();
  await ann.getByTestId("ended").getByRole("button").click();
  await ann.getByTestId("ended").waitFor({ state: "detached" });
});

test("the bets at a disallowed goal are voided from a phone", async () => {
  const [match] = await importMatches(call, [inPlay("Wolverhampton Wanderers", "Ely")]);
  const path = `/api/fixtures/${match.fixtureId}`;
  const report = (score: number[]) => call("PUT", `${path}/live`, { phase: "firstHalf", minute: 20, score });
  const before = await balanceOf(tom);
  await report([0, 0]);
  await report([1, 0]);
  await call("POST", `${path}/resume`, { keepPrices: true });
  await expect(bet(match)).rejects.toThrow("bet_waiting");
  await expect.poll(() => balanceOf(tom)).toBe(before - 200);
  await report([0, 0]);
  await bob
    .getByRole("heading", { name: "Bets priced before a goal for Wolverhampton Wanderers was overturned" })
    .waitFor();
  await bob.getByTestId("void-preview").getByText("tom").waitFor();
  expect(await inAllLooks(bob)).toEqual([]);
  await press(bob, "Void bets");
  await Promise.all([ann.getByText("Approved and applied.").waitFor(), press(ann, "Approve and apply")]);
  await expectBookBalance(tom, before);
  await bob.getByText("Your inbox is empty.").waitFor();
});

test("twenty payments fit one screen, and a cashier and an admin decide them without a mouse", async () => {
  const asBob = callAs(suite.system.origin, { ...suite.system.admin, username: "bob" });
  await bob.goto(BLANK);
  await call("PUT", "/api/admin/rules", { ...FIRST_CASHIER, reason: "Real money" }, asBob);
  const { userId } = await tom<{ userId: string }>("GET", "/api/balance");
  await call("POST", "/api/admin/payments", { userId, kind: "deposit", amount: 5_000, reference: "tom" });
  await suite.system.createAdmin("carl", "cashier");
  for (const username of ["payer-a", "payer-b", "payer-c", "payer-d"]) {
    await call("POST", "/api/auth/register", { username, password: PASSWORD });
    const payer = suite.callAs(username);
    for (let count = 1; count <= 5; count++) await payer("POST", "/api/deposits", { amount: count * 1_000 });
  }
  const payments = async (state: string) =>
    (await call<Listed<Payment>>("GET", `/api/admin/payments?state=${state}&consistency=linearizable`)).items;
  const viewport = { width: 1280, height: 900 };
  const carl = await suite.open(BLANK, { viewport });
  await resize(ann, viewport);

  await step("the cashier lands in the inbox, fails one and confirms the others", async () => {
    await signIn(carl, "carl", PASSWORD);
    await expect.poll(() => countInSight(carl, ".inbox > tbody > tr")).toBe(20);
    expect(await inAllLooks(carl)).toEqual([]);
    await carl.keyboard.type("jjkxfNever arrived\n");
    await carl.getByText("1 payment awaiting admin approval.").waitFor();
    await carl.keyboard.type("Xc");
    await carl.getByRole("heading", { name: "Confirm 19 payments" }).waitFor();
    await carl.getByRole("dialog").getByRole("button", { name: "Request approval" }).waitFor();
    for (let place = 0; place < 19; place++) {
      await carl.keyboard.insertText(place < 18 ? `bank-${place}` : "used");
      await carl.keyboard.press("Enter");
    }
    await carl.getByText("19 payments awaiting admin approval.").waitFor();
    const unapproved = await payments("requested");
    assertNo("wrongly granted access", () => expect(unapproved).toHaveLength(20));
  });

  await step(
    "the admin approves all, the book refuses one, and each of the others has its audit row",
    async () => {
      await expect.poll(() => entries(ann).getByText("requested by carl").count()).toBe(20);
      expect(await countInSight(ann, ".inbox > tbody > tr")).toBe(20);
      // Another payment takes the last reference. Two waiting ones with the same would need room for their warning.
      await call("POST", "/api/admin/payments", { userId, kind: "deposit", amount: 100, reference: "used" });
      await ann.keyboard.type("Xa\n");
      await ann.getByText("19 payments processed.").waitFor();
      expect(await ann.getByRole("dialog").getByRole("alert").allTextContents()).toEqual([
        expect.stringMatching(/reference/),
      ]);
      expect([(await payments("requested")).length, (await payments("failed")).length]).toEqual([1, 1]);
      const { items } = await call<Listed<object>>("GET", "/api/admin/audit?limit=100");
      expect(items.filter((row) => /bank-|Never arrived/.test(JSON.stringify(row)))).toHaveLength(19);
      await ann.keyboard.press("Escape");
    },
  );

  await step("a withdrawal that a colleague has paid in the meantime is not given back", async () => {
    await tom("POST", "/api/withdrawals", { amount: 1_000 });
    const { id } = (await payments("requested")).find(({ kind }) => kind === "withdrawal")!;
    await ann.getByRole("checkbox", { name: `Withdrawal ${id}` }).check();
    await ann.keyboard.type("fWrong account");
    await asBob("POST", `/api/admin/payments/${id}/confirm`, { reference: "out-1" }, call);
    await ann.keyboard.press("Enter");
    await ann.getByText("has been claimed or processed since the list was loaded").waitFor();
    const confirmed = await payments("confirmed");
    assertNo("lost or doubled write", () => expect(confirmed.map((payment) => payment.id)).toContain(id));
    await ann.keyboard.press("Escape");
  });

  await step("nor is one that is paid while the request to fail it is on its way", async () => {
    await tom("POST", "/api/withdrawals", { amount: 1_000 });
    const { id } = (await payments("requested")).find(({ kind }) => kind === "withdrawal")!;
    await ann.route(`**/payments/${id}/fail`, async (route) => {
      await asBob("POST", `/api/admin/payments/${id}/confirm`, { reference: "out-2" }, call);
      await route.continue();
    });
    await ann.getByRole("checkbox", { name: `Withdrawal ${id}` }).check();
    const answer = ann.waitForResponse(`**/payments/${id}/fail`);
    await ann.keyboard.type("fWrong account\n");
    const failure = await answer;
    assertNo("lost or doubled write", () =>
      expect(failure.ok(), "a paid withdrawal is given back").toBe(false),
    );
    expect(await failure.json()).toMatchObject({ code: "payment_closed" });
  });

  await step("the list of customers sorts and filters, and the staff have their own", async () => {
    const names = (list: string) =>
      expect.poll(() => ann.getByTestId(list).getByRole("rowheader").allTextContents());
    await ann.goto("/admin/customers?sort=nonsense&betWithinDays=-1");
    await names("customers").toEqual(["payer-d", "payer-c", "payer-b", "payer-a", "tom"]);
    await ann.getByRole("button", { name: "Joined" }).click();
    await names("customers").toEqual(["tom", "payer-a", "payer-b", "payer-c", "payer-d"]);
    expect(await inAllLooks(ann)).toEqual([]);
    await press(ann, "In debt");
    await ann.getByText("No customers found.").waitFor();
    await ann.getByRole("link", { name: "Staff" }).click();
    await names("staff").toEqual(["carl", "tina", "bob", suite.system.admin.username]);
  });

  await step("the search opens a customer's payments by keyboard", async () => {
    await carl.keyboard.press("Control+k");
    await carl.keyboard.insertText("payer");
    await carl.getByTestId("hits").getByText("payer-c").waitFor();
    const second = await carl.getByTestId("hits").locator("strong").nth(1).innerText();
    for (const key of ["ArrowDown", "ArrowDown", "Enter"]) await carl.keyboard.press(key);
    await carl.getByRole("heading", { name: second }).waitFor();
    await expect
      .poll(() => carl.getByTestId("all-payments").getByRole("link").allTextContents())
      .toEqual(Array(5).fill(second));
  });
});

test("a change of rules shows its summary before it is sent", async () => {
  await ann.goto("/admin/payments");
  await press(ann, "Edit payment and club settings");
  await ann.getByRole("dialog").locator("[name=reviewProfit]").check();
  await ann.getByRole("dialog").locator("[name=personMax]").fill("777");
  await ann.getByTestId("summary").getByText("777.00").waitFor();
});
