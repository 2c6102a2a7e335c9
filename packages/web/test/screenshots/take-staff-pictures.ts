// The pictures of the guides for staff, taken of a small book with a cashier and two admins.
import { setTimeout as wait } from "node:timers/promises";
import { bareCashier, Clock } from "@quorumbook/test-support";
import type { Browser, Page } from "playwright-core";
import { BLANK, openPage, PASSWORD, signIn } from "../browser/support/browser.ts";
import { HOUR_MS, importMatches, inHours, matchOf, noonZone } from "../browser/support/matches.ts";
import { type Call, callAs } from "../browser/support/rest.ts";
import { type System, startSystem } from "../browser/support/system.ts";

export type Take = (page: Page, name: string) => Promise<void>;

const CROWD =
  "owen marek nina.k lucy_w kamal88 jo.smith priya dmitri aoife sam_t chen rosa felix imani".split(" ");
const DAYS_BEFORE = 29;
const DAY_MS = 24 * HOUR_MS;
/** The servers follow their false clock within this time. */
const CLOCK_LAG_MS = 400;
const WIDTH = 1280;
const SETTINGS = {
  ...bareCashier(),
  QUORUMBOOK_SECOND_PERSON: "settle",
  QUORUMBOOK_ACCESS_TTL: "900",
};

export async function takeStaffPictures(browser: Browser, take: Take): Promise<void> {
  let clock!: Clock;
  const system = await startSystem({
    nodes: 1,
    warnings: [/clock has jumped|time agree again/],
    settings: async (_, folder) => {
      clock = new Clock(folder);
      clock.set(-DAYS_BEFORE * DAY_MS);
      return { ...SETTINGS, NODE_OPTIONS: clock.flag };
    },
  });
  try {
    const { password } = system.admin;
    for (const name of ["ann", "bob"]) await system.createAdmin(name);
    const ann = callAs(system.origin, { username: "ann", password });
    await playMonth(system, ann, clock);
    const customer = await fill(system, ann);
    const { page } = await openPage(browser, system, BLANK, { timezoneId: noonZone() });
    await signIn(page, "bob", password);

    await show(page, "/admin/inbox", 392);
    await page.getByRole("button", { name: "Approve and apply", disabled: false }).waitFor();
    await page.getByText(/^It pays /).waitFor();
    await take(page, "inbox");

    await show(page, "/admin/payments", 444);
    await page.getByTestId("waiting-payments").getByRole("link", { name: "tom" }).waitFor();
    await take(page, "cashier");

    await show(page, `/admin/customers/${customer}`, 800);
    await page.getByTestId("customer-story").getByText("Under 2.25").click();
    await page.getByTestId("bet-times").waitFor();
    await take(page, "customer-file");

    await addCrowd(system, ann);
    await show(page, "/admin/inbox", 800);
    await page.getByTestId("inbox").getByRole("link", { name: "owen" }).waitFor();
    await page.keyboard.type("jjxjxjx");
    await take(page, "inbox-payments");

    await show(page, "/admin/today", 800);
    await take(page, "today");
  } finally {
    await system.stop();
  }
}

async function show(page: Page, path: string, height: number): Promise<void> {
  await page.setViewportSize({ width: WIDTH, height });
  await page.goto(path, { waitUntil: "networkidle" });
}

async function join(system: System, ann: Call, username: string, amount = 10_000) {
  await ann("POST", "/api/auth/register", { username, password: PASSWORD });
  const call = callAs(system.origin, { username, password: PASSWORD });
  const { userId } = await call<{ userId: string }>("GET", "/api/balance");
  await ann("POST", "/api/admin/payments", {
    userId,
    kind: "deposit",
    amount,
    reference: `bank-${username}`,
  });
  return { call, userId };
}

/** A regular bets on a match a day, until the servers' clock has reached the present. */
async function playMonth(system: System, ann: Call, clock: Clock): Promise<void> {
  const { call } = await join(system, ann, "vera", 300_000);
  const bob = callAs(system.origin, { ...system.admin, username: "bob" });
  for (let day = -DAYS_BEFORE; day < 0; day++) {
    const times = { startsAt: inHours(24 * day - 2), closesAt: inHours(24 * day + 1) };
    const [match] = await importMatches(ann, [
      matchOf("Kelby", "Lydd", { ...times, inPlay: true, delayMs: 0 }),
    ]);
    const unit = (-day % 7 < 2 ? 900 : 500) + day * 8 + ((-day * 37) % 11) * 15;
    for (let round = 0; round < 4; round++)
      for (const [outcome, share] of Object.entries({ opt1: 8, opt2: 4, opt3: 5 }))
        await call("POST", "/api/bets", {
          gameId: match.gameIds[0],
          outcome,
          stake: unit * share,
          odds: 1.5,
          accept: "any",
        });
    const score = [
      [1, 0],
      [1, 1],
      [2, 0],
      [0, 1],
      [0, 0],
    ][-day % 5];
    await ann(
      "POST",
      `/api/fixtures/${match.fixtureId}/facts`,
      { facts: { state: "final", score, halfTime: [0, 0] } },
      bob,
    );
    clock.set((day + 1) * DAY_MS);
    await wait(CLOCK_LAG_MS);
    await ann("POST", "/api/cluster/clock", { now: inHours(24 * (day + 1)) }, bob);
  }
}

/** Each of these customers has a settled bet, an open one, and a payment that waits. */
async function addCrowd(system: System, ann: Call): Promise<void> {
  const begun = { startsAt: inHours(-2), inPlay: true, delayMs: 0, closesAt: inHours(1) };
  const matches = await importMatches(ann, [matchOf("Calder", "Dunmore", begun), matchOf("Irby", "Jarrow")]);
  for (const [place, name] of CROWD.entries()) {
    const { call } = await join(system, ann, name, 20_000);
    const amount = 1_000 + ((place * 5) % 9) * 500;
    for (const { gameIds } of matches)
      await call("POST", "/api/bets", {
        gameId: gameIds[0],
        outcome: `opt${[1, 2, 1, 3][place % 4]}`,
        stake: amount,
        odds: 1.5,
        accept: "any",
      });
    await call("POST", place % 3 === 0 ? "/api/withdrawals" : "/api/deposits", { amount: 2 * amount });
  }
  const bob = callAs(system.origin, { ...system.admin, username: "bob" });
  const facts = { state: "final", score: [2, 0], halfTime: [1, 0] };
  await ann("POST", `/api/fixtures/${matches[0].fixtureId}/facts`, { facts }, bob);
}

/** Leaves a half-won bet, two payments that wait, and a result that waits. @returns the id of that bet's customer */
async function fill(system: System, ann: Call): Promise<string> {
  const [tom, una] = [await join(system, ann, "tom"), await join(system, ann, "una")];
  const begun = { startsAt: inHours(-2), inPlay: true, delayMs: 0, closesAt: inHours(1) };
  const [played, waiting] = await importMatches(ann, [
    matchOf("East", "West", begun),
    matchOf("North", "South", begun),
  ]);
  const bet = (who: Call, gameId: unknown, outcome: string, stake: number) =>
    who("POST", "/api/bets", { gameId, outcome, stake, odds: 1.5, accept: "any" });
  await bet(tom.call, played.gameIds[2], "opt2", 2_000);
  await bet(tom.call, waiting?.gameIds[0], "opt1", 1_000);
  await bet(una.call, waiting?.gameIds[0], "opt3", 2_500);

  const bob = callAs(system.origin, { username: "bob", password: system.admin.password });
  const result = (score: number[]) => ({ facts: { state: "final", score, halfTime: [1, 0] } });
  await ann("POST", `/api/fixtures/${played.fixtureId}/facts`, result([1, 1]), bob);
  // Nobody approves this one, so it stays in the inbox.
  const leave = (async () => undefined) as Call;
  await ann("POST", `/api/fixtures/${waiting?.fixtureId}/facts`, result([2, 1]), leave);
  await una.call("POST", "/api/deposits", { amount: 5_000 });
  await tom.call("POST", "/api/withdrawals", { amount: 2_000 });
  return tom.userId;
}
