// Each role visits every page of the staff and presses everything, in a book of one admin and in one of two.
import { FIRST_CASHIER, NO_GUARDS } from "@quorumbook/test-support";
import { beforeAll, describe, expect, test } from "vitest";
import { BLANK, DESKTOP, PASSWORD, signIn } from "./support/browser.ts";
import { importMatches, inHours, matchOf } from "./support/matches.ts";
import type { Call } from "./support/rest.ts";
import { type Suite, startSuite } from "./support/suite.ts";
import { walk } from "./support/walk.ts";

const reason = "A test";
const WALK_MS = 600_000;

/** What each role must have got as far as sending, so that a walk that finds no button fails. */
const REACHES = {
  admin: ["POST /api/admin/bets/:id/void", "POST /api/admin/bankroll", "PATCH /api/auth/users/:id"],
  trader: ["PUT /api/fixtures/:id/control", "POST /api/games/:id/void"],
  cashier: ["POST /api/admin/payments", "POST /api/admin/payments/:id/confirm"],
  support: [],
  operator: ["POST /api/cluster/snapshot"],
};
type Role = keyof typeof REACHES;

/** Makes the staff, and something of each kind for them to work on. Returns the paths that every role tries. */
async function fill({ system, call: alone, callAs }: Suite): Promise<string[]> {
  await Promise.all([
    ...Object.keys(REACHES).map((role) => system.createAdmin(`the-${role}`, role)),
    system.createAdmin("spare", "trader"),
  ]);
  const call: Call = (method, path, body) => alone(method, path, body, callAs("the-admin"));
  await call("POST", "/api/auth/register", { username: "ann", password: PASSWORD });
  const ann = callAs("ann");
  await call("POST", "/api/admin/multiples/fund", { amount: 100_000, reason });
  const [live, later] = await importMatches(call, [
    matchOf("Leeds", "Hull", { inPlay: true, startsAt: inHours(0.1) }),
    matchOf("York", "Bury"),
  ]);
  const pricing = { virtualStake: 5_000, margin: 5_000, commissionBp: 600 };
  const game = await call<{ id: number }>("POST", "/api/games", {
    question: "Rain?",
    category: "real",
    outcomes: ["Yes", "No"],
    pricing,
  });
  const picks = [live.gameIds[0], later!.gameIds[0]].map((gameId) => ({
    gameId,
    outcome: "opt1",
    odds: 1.95,
  }));
  for (const pick of [...picks, { gameId: game.id, outcome: "opt1", odds: 1.5 }])
    await ann("POST", "/api/bets", { ...pick, stake: 500, accept: "any" });
  await ann("POST", "/api/bets/3/cash-out", { price: 1, accept: "any" });
  await ann("POST", "/api/multiples", {
    legs: picks.map(({ odds, ...pick }) => ({ picks: [pick], odds })),
    stake: 200,
    accept: "any",
  });
  await call("PUT", `/api/fixtures/${live.fixtureId}/model`, { expectedGoals: [1.7, 1.1] });
  for (const score of [
    [0, 0],
    [1, 0],
  ])
    await call("PUT", `/api/fixtures/${live.fixtureId}/live`, { phase: "firstHalf", minute: 5, score });
  await call("PUT", "/api/admin/rules", { ...FIRST_CASHIER, reason });
  const { payment } = await ann<{ payment: { id: number } }>("POST", "/api/deposits", { amount: 10_000 });
  await call("POST", `/api/admin/payments/${payment.id}/confirm`, { reference: "bank-1" });
  await ann("POST", "/api/deposits", { amount: 2_000 });
  await ann("POST", "/api/withdrawals", { amount: 1_000 });
  await call("PUT", "/api/admin/rules", { verifiedOnly: true, reason });
  const { items } = await call<{ items: { id: string; username: string }[] }>("GET", "/api/auth/users");
  const files = items.filter(({ username }) => ["ann", "spare", system.admin.username].includes(username));
  return [
    ...["", "/customers", "/payments", "/house", "/keys", `/games/${game.id}`].map((path) => `/admin${path}`),
    ...[live, later!].map(({ fixtureId }) => `/admin/matches/${fixtureId}`),
    ...files.map(({ id }) => `/admin/customers/${id}`),
    "/cluster",
    "/account",
  ];
}

describe.each([
  { book: "one admin", secondPerson: "none" },
  { book: "two admins", secondPerson: "settle,void,bankroll" },
])("in a book of $book", ({ secondPerson }) => {
  const suite = startSuite({
    nodes: 1,
    settings: async () => ({
      ...NO_GUARDS,
      QUORUMBOOK_SECOND_PERSON: secondPerson,
      QUORUMBOOK_ACCESS_TTL: "900",
    }),
  });
  let paths: string[];
  beforeAll(async () => {
    paths = await fill(suite);
  });

  test("no role is offered a page or a button that the servers forbid", { timeout: WALK_MS }, async () => {
    const roles = Object.keys(REACHES) as Role[];
    // A book of one admin offers more only about accounts, keys and the staff's own money.
    const isWhole = secondPerson !== "none";
    const visited = isWhole ? paths : paths.filter((path) => /customers\/|keys|payments|account/.test(path));
    const walks = await Promise.all(
      roles.map(
        async (role) => await walk(await suite.open(BLANK, DESKTOP), `the-${role}`, visited, isWhole),
      ),
    );
    for (const [at, role] of roles.entries()) {
      const { forbidden, deadLinks, writes } = walks[at]!;
      expect.soft({ forbidden, deadLinks }, role).toEqual({ forbidden: [], deadLinks: [] });
      if (isWhole) expect.soft([...writes], role).toEqual(expect.arrayContaining(REACHES[role]));
    }
  });

  test("the walk finds a button too many", async () => {
    const trader = await suite.open(BLANK, DESKTOP);
    const json = { routes: ["POST /api/admin/payments"] };
    await trader.context().route("**/api/rights", (route) => route.fulfill({ json }));
    const { forbidden } = await walk(trader, "the-trader", ["/admin/payments"]);
    expect(forbidden.join()).toMatch(/\/api\/admin\/payments/);
  });

  test("a cashier confirms a deposit at their desk, which has nothing else", async () => {
    const cashier = await suite.open(BLANK, DESKTOP);
    await signIn(cashier, "the-cashier", PASSWORD);
    await cashier.getByRole("link", { name: "Payments" }).click();
    const deposit = cashier.getByTestId("waiting-payments").getByRole("row").filter({ hasText: "Deposit" });
    await deposit.getByRole("button", { name: "Confirm" }).click();
    await cashier.getByRole("dialog").getByLabel("Reference").fill("till 1");
    const name = secondPerson === "none" ? "Confirm" : "Request approval";
    await cashier.getByRole("dialog").getByRole("button", { name }).click();
    if (secondPerson === "none") await expect.poll(() => deposit.count()).toBe(0);
    else await deposit.getByText("Awaiting approval: Confirm a payment").waitFor();
    expect(await cashier.getByTestId(/^payment-(figures|rules)$/).count()).toBe(0);
  });
});

describe("in a book that demands passkeys of its staff", () => {
  const suite = startSuite({ nodes: 1, settings: async () => ({ QUORUMBOOK_ADMIN_SECOND_FACTOR: "1" }) });

  test("a trader without one is told so, adds one, keeps their recovery codes in sight, and has their desk", async () => {
    await suite.admin.getByRole("link", { name: "Sign in at localhost" }).waitFor();
    await suite.system.createAdmin("tina", "trader");
    // A passkey cannot belong to an IP address.
    const page = await suite.open(BLANK, { baseURL: suite.system.origin.replace("127.0.0.1", "localhost") });
    const device = await page.context().newCDPSession(page);
    await device.send("WebAuthn.enable");
    await device.send("WebAuthn.addVirtualAuthenticator", {
      options: { protocol: "ctap2", transport: "internal", hasUserVerification: true, isUserVerified: true },
    });
    await signIn(page, "tina", PASSWORD);
    await page.goto("/admin");
    await page.getByText("Your role requires a passkey.").waitFor();
    expect(await page.getByText("API keys").count()).toBe(0);
    await page.getByLabel("Passkey name").fill("My laptop");
    await page.getByLabel("Your password").fill(PASSWORD);
    await page.keyboard.press("Enter");
    await page.getByTestId("recovery-codes").waitFor();
    await page.getByRole("link", { name: "Continue to the console" }).click();
    await page.getByRole("link", { name: "Inbox" }).waitFor();
    expect(await page.getByTestId("lacks-passkey").count()).toBe(0);
  });
});
