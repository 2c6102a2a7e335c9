// @module-tag slow
// Each kind of write over a network that fails: the book has it at most once, and the screen says what the book has.
import type { RoundSheet } from "@quorumbook/client";
import { assertNo, NO_GUARDS } from "@quorumbook/test-support";
import type { Locator, Page, Request, Route } from "playwright-core";
import { afterEach, beforeAll, describe, expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { balanceOf, expectBalance } from "./support/balance.ts";
import {
  BLANK,
  PASSWORD,
  PHONE,
  placeButton,
  register,
  signIn,
  stakeField,
  userOf,
} from "./support/browser.ts";
import { importMatches, inHours, matchOf } from "./support/matches.ts";
import { type Call, callAs } from "./support/rest.ts";
import { startSuite, type Suite } from "./support/suite.ts";

/** A write that is ready for its last press. */
interface Prepared {
  readonly path: RegExp;
  readonly press: () => Promise<unknown>;
  /** How often the book has it. */
  count(): Promise<number>;
  /** What its form shows once it is done. */
  readonly done: Locator;
  /** Makes the book refuse it. Without this, the request is damaged on its way. */
  spoil?(): Promise<unknown>;
  readonly refusal: RegExp;
  /** The state of its notice once it has arrived. By default it is `done`. */
  readonly arrived?: "filed";
}
type Waiting = { id: number; path: string; body: object; approval: string };
type Kind = (suite: Suite, page: Page) => Promise<Prepared>;

const PICTURES = process.env["QUORUMBOOK_PICTURES"];
const button = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole("button", { name, exact: true });
const notice = (page: Page, state: string) => page.locator(`[data-testid=outcome][data-state=${state}]`);
const inDoubt = (page: Page) => notice(page, "retrying").or(page.getByText("1 not saved yet"));
const submit = (page: Page) => page.getByRole("dialog").locator("button[type=submit]").click();
const itemsOf = async (call: Call, path: string) =>
  (await call<{ items: { amount?: number }[] }>("GET", path)).items;
let serial = 0;

async function customer(suite: Suite, page: Page): Promise<Call> {
  return suite.callAs(await register(page));
}

const KINDS = {
  async "a bet"(suite, page) {
    const [gameId, call] = [await suite.newGame(), await customer(suite, page)];
    await page.goto(`/games/${gameId}`);
    await page.getByTestId(`outcome-${gameId}-opt1`).click();
    await stakeField(page).fill("6");
    return {
      path: /\/api\/bets$/,
      press: () => placeButton(page).click(),
      count: async () => (await itemsOf(call, "/api/bets")).length,
      done: page.getByText(/Bet #\d+ placed/),
      spoil: () => suite.call("POST", `/api/games/${gameId}/close`, {}),
      refusal: /suspended or closed/,
    };
  },
  async "an accumulator"(suite, page) {
    await suite.call("POST", "/api/admin/multiples/fund", { amount: 100_000, reason: "For accumulators" });
    const matches = [++serial, ++serial].map((at) => matchOf(`Home ${at}`, `Away ${at}`));
    const gameIds = (await importMatches(suite.call, matches)).map(({ gameIds: [id] }) => id);
    const call = await customer(suite, page);
    await page.goto("/");
    for (const id of gameIds) await page.getByTestId(`outcome-${id}-opt1`).tap();
    await page.getByTestId("folded-slip").tap();
    await stakeField(page).fill("6");
    return {
      path: /\/api\/multiples$/,
      press: () => placeButton(page).click(),
      count: async () => (await itemsOf(call, "/api/multiples")).length,
      done: page.getByText(/6.00 returns (up to )?\d/).first(),
      spoil: () => suite.call("POST", `/api/games/${gameIds[0]}/close`, {}),
      refusal: /suspended or closed/,
    };
  },
  async "a cash-out"(suite, page) {
    const [gameId, call] = [await suite.newGame(), await customer(suite, page)];
    await call("POST", "/api/bets", { gameId, outcome: "opt1", stake: 1_000, odds: 1.01, accept: "any" });
    await page.goto("/bets");
    await button(page, /^Cash out \d/).click();
    return {
      path: /\/cash-out$/,
      press: () => button(page, /^Confirm/).click(),
      count: async () => (await itemsOf(call, "/api/transactions")).length - 2,
      done: page
        .locator("[data-status=cashedOut]")
        .or(page.getByText(/^Cashed out: /))
        .first(),
      spoil: () => suite.call("POST", `/api/games/${gameId}/close`, {}),
      refusal: /suspended or closed|unavailable/,
    };
  },
  async "a withdrawal"(suite, page) {
    const call = await customer(suite, page);
    await call("POST", "/api/deposits", { amount: 10_000 });
    await page.goto("/account");
    await page.getByLabel("Amount").fill("40");
    await button(page, "Withdraw").click();
    return {
      path: /\/api\/withdrawals$/,
      press: () => submit(page),
      count: async () =>
        (await itemsOf(call, "/api/transactions")).filter(({ amount }) => amount === -4_000).length,
      done: page.getByText("40.00 withdrawn."),
      spoil: () => call("POST", "/api/withdrawals", { amount: 7_000 }),
      refusal: /Insufficient funds/,
    };
  },
  async "a self-exclusion"(suite, page) {
    const call = await customer(suite, page);
    await page.goto("/account");
    await button(page, "6 months").click();
    await page.getByRole("dialog").getByRole("checkbox").check();
    return {
      path: /\/api\/limits$/,
      press: () => submit(page),
      count: async () => Number("excludedUntil" in (await call<object>("GET", "/api/limits"))),
      done: page.locator("button:disabled", { hasText: "24 hours" }),
      refusal: /Please check your details/,
    };
  },
  async "a staff credit"(suite, page) {
    const username = `credited-${++serial}`;
    const { user } = await suite.call<{ user: { id: string } }>("POST", "/api/auth/register", {
      username,
      password: PASSWORD,
    });
    const call = suite.callAs(username);
    const before = await balanceOf(call);
    await signIn(page, suite.system.admin.username, suite.system.admin.password);
    await page.goto(`/admin/customers/${user.id}`);
    await button(page, "Add credit").click();
    await page.getByRole("dialog").getByLabel("Amount").fill("25");
    await page.getByRole("dialog").getByLabel("Reason").fill("Goodwill");
    return {
      path: /\/credit$/,
      press: () => submit(page),
      count: async () => ((await balanceOf(call)) - before) / 2_500,
      done: page.locator(".notice.good"),
      refusal: /amount|known field/i,
    };
  },
} satisfies Record<string, Kind>;

const pick: Kind = async (suite, page) => {
  await suite.call("PUT", "/api/admin/rules", {
    payments: "none",
    table: true,
    points: { pick: "result" },
    reason: "A club",
  });
  const match = matchOf(`Home ${++serial}`, `Away ${serial}`, { round: "Matchday 1", startsAt: inHours(20) });
  const [{ fixtureId }] = await importMatches(suite.call, [match]);
  const username = `member-${serial}`;
  await suite.call("POST", "/api/auth/register", { username, password: PASSWORD });
  const own = async () =>
    (await suite.callAs(username)<RoundSheet>("GET", "/api/round")).matches.find(
      ({ fixture }) => fixture.id === fixtureId,
    );
  await expect.poll(async () => (await own())?.state).toBe("open");
  await signIn(page, username, PASSWORD);
  return {
    path: /\/pick$/,
    press: () => page.locator(`#pick-${fixtureId} button`).first().click(),
    count: async () => Number((await own())?.pick?.winner === 1),
    done: page.getByTestId("round-status").filter({ hasText: /^1 of \d+ saved/ }),
    refusal: /This did not go through/,
  };
};

const loseRequest = (route: Route) => route.abort();
const loseResponse = (route: Route) => route.fetch().then(() => route.abort());

/** Without a socket, only its own requests can tell the page anything. */
async function prepare(suite: Suite, kind: Kind) {
  const page = await suite.open(BLANK, PHONE);
  await page.routeWebSocket(/./, (socket) => socket.close());
  const write = await kind(suite, page);
  let fault: ((route: Route) => Promise<unknown>) | undefined;
  await page.route(write.path, (route) =>
    fault && route.request().method() !== "GET" ? fault(route) : route.fallback(),
  );
  await page.route("**/api/requests/**", (route) => (fault ? route.abort() : route.fallback()));
  const expectCount = async (count: number): Promise<void> => {
    const found = await write.count();
    assertNo("lost or doubled write", () => expect(found).toBe(count));
  };
  return { ...write, page, expectCount, fail: (how: typeof fault) => void (fault = how) };
}

type Ready = Awaited<ReturnType<typeof prepare>>;

/** The page runs out of patience while the network is down, and then the network returns. */
async function outlast({ page, press, fail }: Ready, fault: (route: Route) => Promise<unknown>) {
  fail(fault);
  await press();
  await inDoubt(page).waitFor();
  await page.evaluate(() => {
    const writes = JSON.parse(localStorage.getItem("quorumbook.writes")!) as object[];
    localStorage.setItem(
      "quorumbook.writes",
      JSON.stringify(writes.map((write) => ({ ...write, until: 0 }))),
    );
  });
  await notice(page, "unknown").waitFor();
  fail(undefined);
}

async function expectEnd(page: Page, state: string): Promise<void> {
  await notice(page, state).waitFor({ timeout: 60_000 });
  expect(await page.getByTestId("outcome").count()).toBe(1);
  expect(await notice(page, state).innerText()).not.toMatch(/\/api\/|header|Book-|Idempotency/i);
}

const OUTAGES = {
  async "the request is stuck until the page has given it up"(write) {
    let stuck: Request | undefined;
    await outlast(write, (route) => ((stuck = route.request()), route.abort()));
    await expectEnd(write.page, "refused");
    const late = await write.page.request.fetch(stuck!);
    expect(await late.json()).toMatchObject({ code: "given_up" });
    await write.expectCount(0);
  },
  async "every response is lost until the page has given it up"(write) {
    await outlast(write, loseResponse);
    await expectEnd(write.page, write.arrived ?? "done");
    await write.expectCount(1);
  },
} satisfies Record<string, (write: Ready) => Promise<void>>;

const CASES = {
  ...OUTAGES,
  async "the request is lost"({ page, press, fail, done, expectCount }) {
    fail(loseRequest);
    await press();
    await inDoubt(page).waitFor();
    await expectCount(0);
    fail(undefined);
    await done.waitFor();
    await expectCount(1);
  },
  async "the response is lost"({ page, press, fail, done, expectCount }) {
    fail(loseResponse);
    await press();
    await inDoubt(page).waitFor();
    fail(undefined);
    await done.waitFor();
    await inDoubt(page).waitFor({ state: "detached" });
    await expectCount(1);
  },
  async "it is refused"(write) {
    write.fail(async (route) => {
      await write.spoil?.();
      await route.continue(write.spoil ? {} : { postData: '{"amount":"none"}' });
    });
    await write.press();
    await write.page
      .locator(".trouble, [data-state=refused]")
      .filter({ hasText: write.refusal })
      .first()
      .waitFor();
    await write.expectCount(0);
  },
  async "the session ends"({ page, press, fail, expectCount }) {
    fail(loseRequest);
    await press();
    await inDoubt(page).waitFor();
    await callAs(new URL(page.url()).origin, userOf(page))("POST", "/api/auth/logout-all");
    await notice(page, "ended")
      .getByText("We do not know yet whether your last request went through.")
      .waitFor();
    expect(await page.getByTestId("outcome").count()).toBe(1);
    fail(undefined);
    await picture(page, "ended");
    // Tokens are revoked by the second of their issue.
    await page.waitForTimeout(1_000);
    await signIn(page, userOf(page).username, userOf(page).password);
    await expectEnd(page, "refused");
    await expectCount(0);
  },
  async "the page reloads"({ page, press, fail, expectCount }) {
    fail(loseResponse);
    await press();
    await inDoubt(page).waitFor();
    await page.reload();
    fail(undefined);
    await notice(page, "done").waitFor();
    await expectCount(1);
  },
} satisfies Record<string, (write: Ready) => Promise<void>>;

/** With `QUORUMBOOK_PICTURES`, leaves a picture in that folder. */
async function picture(page: Page, name: string): Promise<void> {
  if (PICTURES !== undefined) await page.screenshot({ path: `${PICTURES}/write-${name}.png` });
}

function testCases(
  suite: Suite,
  kinds: Record<string, Kind>,
  cases: Record<string, (write: Ready) => Promise<void>> = CASES,
): void {
  for (const [name, kind] of Object.entries(kinds))
    test.each(Object.entries(cases))(`${name}: %s`, async (_, run) => await run(await prepare(suite, kind)));
}

describe("a book with money", () => {
  const suite = startSuite({ nodes: 1 });
  testCases(suite, KINDS);

  test("a withdrawal that is cancelled in doubt is given up, and a second one is asked about", async () => {
    const { page, press, fail, expectCount } = await prepare(suite, KINDS["a withdrawal"]);
    await page.route("**/api/requests/*/give-up", (route) => route.fulfill({ status: 502 }));
    fail(loseResponse);
    await press();
    await inDoubt(page).waitFor();
    await picture(page, "retrying");
    await button(page, "Cancel").click();
    await notice(page, "unknown").getByText("Withdrawal 40.00").waitFor();
    fail(undefined);
    await picture(page, "unknown");
    expect(await inAllLooks(page)).toEqual([]);
    await button(page, "Dismiss").click();
    await button(page, "Withdraw").click();
    await press();
    const question = page.getByRole("dialog", { name: "Do this a second time?" });
    await question.getByText("We do not know yet").waitFor();
    await picture(page, "question");
    await page.unroute("**/api/requests/*/give-up");
    await question.getByText("This went through.").waitFor();
    await expectCount(1);
    await button(question, "Send as a second request").click();
    await page.getByText("40.00 withdrawn.").waitFor();
    await expectBalance(page, "120.00");
  });

  test("a bet that arrives after its slip was folded says so in its notice", async () => {
    const { page, press, fail, expectCount } = await prepare(suite, KINDS["a bet"]);
    fail(loseRequest);
    await press();
    await inDoubt(page).waitFor();
    await page.goBack();
    fail(undefined);
    await notice(page, "done").getByText("Bet 6.00").waitFor();
    await expectCount(1);
  });

  test("notices that the network has kept from loading are fetched again", async () => {
    const { page, press, fail } = await prepare(suite, KINDS["a withdrawal"]);
    fail(loseResponse);
    await press();
    await inDoubt(page).waitFor();
    await page.route("**/assets/write-notices-*.js", loseRequest, { times: 1 });
    const lost = page.waitForEvent("requestfailed", (request) => request.url().includes("write-notices-"));
    await page.goto("/bets");
    await lost;
    fail(undefined);
    await notice(page, "done").getByText("Withdrawal 40.00").waitFor();
  });

  test("the notices of many successes are closed together, and a refusal stays", async () => {
    const page = await suite.open(BLANK, PHONE);
    const { id: userId } = await (await customer(suite, page))<{ id: string }>("GET", "/api/auth/me");
    await page.evaluate((userId) => {
      const bookId = sessionStorage.getItem("quorumbook.book");
      const problem = { code: "betting_closed", facts: {} };
      const bet = { method: "POST", path: "/api/bets", userId, bookId, sentAt: Date.now() };
      const writes = Array.from({ length: 30 }, (_, at) => ({
        ...bet,
        key: `key-${at}`,
        ...(at === 0 ? { state: "refused", problem } : { state: "done" }),
      }));
      localStorage.setItem("quorumbook.writes", JSON.stringify(writes));
    }, userId);
    await page.reload();
    await button(page, "Dismiss the 29 that went through").waitFor();
    await picture(page, "many");
    await button(page, "Dismiss the 29 that went through").click();
    await expect.poll(() => page.getByTestId("outcome").count()).toBe(1);
    await notice(page, "refused").waitFor();
  });

  test("without a connection the balance stays in sight, and a game that cannot be read says so", async () => {
    const page = await suite.open(BLANK, PHONE);
    await page.routeWebSocket(/./, (socket) => socket.close());
    const gameId = await suite.newGame();
    await suite.call("POST", `/api/games/${gameId}/void`, { reason: "Off the list" });
    await register(page);
    await page.route(`**/api/games/${gameId}*`, loseRequest);
    await page.goto(`/games/${gameId}`);
    await page.getByRole("alert").getByText("No connection.").waitFor();
    await page.unrouteAll();
    await page.getByRole("heading", { level: 1 }).waitFor();
    await page.route("**/api/**", loseRequest);
    await page.getByText(/No connection since \d/).waitFor();
    const [bar, balance] = await Promise.all(
      ["connection", "balance"].map((id) => page.getByTestId(id).boundingBox()),
    );
    await picture(page, "offline");
    expect(bar!.x + bar!.width).toBeLessThan(balance!.x);
  });

  test("an ended session says nothing of an earlier refusal", async () => {
    const write = await prepare(suite, KINDS["a bet"]);
    await outlast(write, loseRequest);
    await expectEnd(write.page, "refused");
    await suite.callAs(userOf(write.page).username)("POST", "/api/auth/logout-all");
    expect(await notice(write.page, "ended").innerText()).toBe(
      "Your session has ended. Please sign in again.",
    );
  });

  test("a slip comes back for its own user after an ended session, and for nobody else", async () => {
    const { page } = await prepare(suite, KINDS["a bet"]);
    const anna = userOf(page);
    await suite.callAs(anna.username)("POST", "/api/auth/logout-all");
    await notice(page, "ended").waitFor();
    await register(page);
    await page.goto("/");
    await page.getByTestId("balance").waitFor();
    expect(await page.evaluate(() => sessionStorage.getItem("quorumbook.picks"))).toBe("[]");
    await page.goto("/account");
    await button(page, "Sign out").click();
    await signIn(page, anna.username, anna.password);
    await page.goto("/");
    await page.locator("[data-testid^=slip-][data-testid$=opt1]").waitFor({ state: "attached" });
    expect(await page.locator(".stake input").inputValue()).toBe("6");
  });

  test("a sign-out everywhere that fails locks the page, says so after a reload, and can be repeated", async () => {
    const page = await suite.open(BLANK, PHONE);
    await register(page);
    const other = await suite.open(BLANK);
    await signIn(other, userOf(page).username, PASSWORD);
    await page.goto("/account");
    await page.route("**/api/auth/logout-all", loseRequest);
    await button(page, "Sign out everywhere").click();
    await notice(page, "everywhere").waitFor();
    await page.unrouteAll();
    await page.reload();
    await page.getByLabel("Username").waitFor();
    await picture(page, "sign-out");
    await button(notice(page, "everywhere"), "Try again").click();
    await page.getByText("You are signed out.").waitFor();
    await notice(other, "ended").waitFor();
  });

  test("the limits come after a failed reading, name a wrong field, and follow a refusal", async () => {
    const page = await suite.open(BLANK, PHONE);
    const call = await customer(suite, page);
    await page.route("**/api/limits", loseRequest);
    await page.goto("/account");
    await page.getByRole("alert").getByText("No connection.").waitFor();
    await page.unrouteAll();
    await page.locator('[name="stake.week"]').fill("0");
    await page.locator('[name="stake.week"]').press("Enter");
    await page.getByText(/week: Enter an amount/i).waitFor();
    await call("PUT", "/api/limits", { deposit: {}, stake: {}, loss: {}, excludedUntil: inHours(24) });
    await page.getByLabel("Amount").fill("5");
    await button(page, "Deposit").click();
    await button(page, "Deposit").waitFor({ state: "detached" });
  });
});

describe("a book with two admins", () => {
  const alone = startSuite({
    nodes: 1,
    settings: async () => ({ ...NO_GUARDS, QUORUMBOOK_SECOND_PERSON: "settle,void,bankroll,payments" }),
  });
  const bob: Call = (...request) =>
    callAs(alone.system.origin, { username: "bob", password: alone.system.admin.password })(...request);
  /** Bob approves whatever prepares a test. */
  const suite: Suite = Object.assign(Object.create(alone) as Suite, {
    call: ((method, path, body) => alone.call(method, path, body, bob)) satisfies Call,
  });
  const waiting = async () =>
    (await bob<{ approvals: Waiting[] }>("GET", "/api/admin/inbox?consistency=linearizable")).approvals;
  const decline = async () => {
    for (const { id } of await waiting()) await bob("DELETE", `/api/admin/inbox/${id}`);
  };
  beforeAll(() => alone.system.createAdmin("bob"));
  afterEach(decline);

  const { "a staff credit": credit, ...ofCustomers } = KINDS;
  const request: Kind = async (suite, page) => ({
    ...(await credit(suite, page)),
    count: async () => (await waiting()).length,
    done: notice(page, "filed"),
    arrived: "filed",
  });
  const approval: Kind = async (suite, page) => {
    const credentials = { username: `approved-${++serial}`, password: PASSWORD };
    const { user } = await suite.call<{ user: { id: string } }>("POST", "/api/auth/register", credentials);
    const call = suite.callAs(credentials.username);
    const before = await balanceOf(call);
    const asking = alone.call("POST", `/api/admin/users/${user.id}/credit`, {
      amount: 2_500,
      reason: "Goodwill",
    });
    await expect(asking).rejects.toThrow("second_person_required");
    await signIn(page, "bob", suite.system.admin.password);
    await page.goto("/admin/inbox");
    return {
      path: /\/credit$/,
      press: () => button(page, /^Approve and apply/).click(),
      count: async () => ((await balanceOf(call)) - before) / 2_500,
      done: notice(page, "done").or(page.locator(".notice.good")).first(),
      refusal: /did not go through/,
    };
  };
  const { "the request is lost": lostRequest, "the response is lost": lostResponse } = CASES;
  testCases(suite, ofCustomers, OUTAGES);
  testCases(
    suite,
    { "a request for approval": request, "an approval": approval },
    {
      ...OUTAGES,
      "the request is lost": lostRequest,
      "the response is lost": lostResponse,
    },
  );

  test.each([
    ["approved", "done", "This was approved"],
    ["declined", "refused", "This was not approved"],
  ])("the notice of a request that is %s ends with it, also after a reload", async (_, state, text) => {
    const write = await prepare(suite, request);
    await CASES["the response is lost"](write);
    await write.page.reload();
    await notice(write.page, "filed").getByText("Sent for approval.").waitFor();
    const [{ path, body, approval }] = (await waiting()) as [Waiting];
    await (state === "done" ? bob("POST", path, body, approval) : decline());
    await expectEnd(write.page, state);
    await notice(write.page, state).getByText(text).waitFor();
  });
});

describe("a club", () => {
  testCases(startSuite({ nodes: 1 }), { "a pick": pick });
});
