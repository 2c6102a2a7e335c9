// @module-tag journey
// A match day from an empty book, as traders and support run it.
import { readFile } from "node:fs/promises";
import type { BetPlaced, Fixture, FixtureDetail, Game, Page as Listed, User } from "@quorumbook/client";
import { testFetch, unscrambled } from "@quorumbook/test-support";
import type { Locator, Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { balanceOf, expectBookBalance } from "./support/balance.ts";
import { PASSWORD, register, signIn, openScreen } from "./support/browser.ts";
import { importMatches, inHours, matchOf, noonZone } from "./support/matches.ts";
import { resize } from "./support/resize.ts";
import { type Call, callAs } from "./support/rest.ts";
import { startSuite, step } from "./support/suite.ts";

const suite = startSuite({ nodes: 1, settings: async () => ({ QUORUMBOOK_SECOND_PERSON: "bankroll" }) });
const { call } = suite;
const CURRENT = "consistency=linearizable";
const ZONE = noonZone();
const RESULT = { type: "1x2", pricing: { odds: [1.8, 3.75, 4.5], margin: 20_000 } } as const;
let page: Page;
let dialog: Locator;
let deputyIsMade: Promise<void> | undefined;

beforeAll(async () => {
  page = suite.admin;
  dialog = page.getByRole("dialog");
  await resize(page, { width: 1440, height: 900 });
  const browser = await page.context().newCDPSession(page);
  await browser.send("Emulation.setTimezoneOverride", { timezoneId: ZONE });
});

async function newUser(username: string): Promise<{ id: string; call: Call }> {
  const credentials = { username, password: PASSWORD };
  const { user } = await call<{ user: User }>("POST", "/api/auth/register", credentials);
  return { id: user.id, call: callAs(suite.system.origin, credentials) };
}

const makeDeputy = () => (deputyIsMade ??= suite.system.createAdmin("deputy"));

async function marketsOf(name: string): Promise<readonly [Game, Game, ...Game[]]> {
  const { items } = await call<Listed<Fixture>>("GET", `/api/fixtures?q=${name}&${CURRENT}`);
  return (await call<FixtureDetail>("GET", `/api/fixtures/${items[0]?.id}`)).games as [Game, Game];
}

async function stake(who: Call, gameId: number, outcome: string, amount: number) {
  const order = { gameId, outcome, stake: amount, odds: 1.01, accept: "any" };
  return (await who<BetPlaced>("POST", "/api/bets", order)).bet;
}

const row = (name: string) => page.getByTestId("sheet").locator("tr", { hasText: name });
const press = (name: string, within: Page | Locator = page) =>
  within.getByRole("button", { name, exact: true }).click();

async function confirm(name: string, reason?: string): Promise<void> {
  if (reason !== undefined) await dialog.getByLabel("Reason").fill(reason);
  await press(name, dialog);
  await dialog.waitFor({ state: "detached" });
}

/** Works like `confirm`, for an action that the deputy must approve. */
async function confirmWithDeputy(name: string, reason: string): Promise<void> {
  await confirm(name, reason);
  const deputy = await suite.open();
  await signIn(deputy, "deputy", suite.system.admin.password);
  await deputy.goto("/admin/inbox");
  await deputy.getByText(reason).waitFor();
  await press("Approve and apply", deputy);
  await deputy.getByText("Approved and applied.").waitFor();
  await page.reload();
}

async function expectAccessible(shown = page): Promise<void> {
  // A notice covers other things for some seconds, which would make the result depend on time.
  await shown
    .getByRole("button", { name: "Dismiss", includeHidden: true })
    .evaluateAll((buttons: HTMLElement[]) => buttons.map((button) => button.click()));
  // A button that is scrolled half under the header would count as too small.
  await shown.evaluate(() => scrollTo(0, 0));
  expect.soft(await inAllLooks(shown)).toEqual([]);
}

async function exported(): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), press("Export as CSV")]);
  return await readFile(await file.path(), "utf8");
}

test("a match day runs from the import of its matches to a corrected bet", { timeout: 900_000 }, async () => {
  const { call: tom } = await newUser("tom");

  await step("pasted rows become matches after a preview that names what is wrong", async () => {
    await page.goto("/admin");
    await page.getByText("No matches yet.").waitFor();
    await press("Import matches");
    await press("Load an example");
    await dialog.getByText("✓ New").waitFor();

    const table = [
      "ref;competition;home;away;startsAt;inPlay;type;line;odds",
      `a;Bundesliga;Köln;Mainz;${inHours(-1)};true;1x2;;2,5 3,4 2,8`,
      "a;;;;;;total;2,5;1,9 1,9",
      `b;Bundesliga;Bremen;<b>Bochum</b>;${inHours(2)};;1x2;;1,8 3,75 4,5`,
      `c;Bundesliga;Freiburg;Augsburg;${inHours(24)};;1x2;;1,5 4,5 7`,
      `d;Bundesliga;Kiel;Hamburg;${inHours(2)};;1x2;;1,57 4,2`,
    ].join("\n");
    await dialog.getByLabel("Paste spreadsheet rows").fill(table.replace("3,75", "maybe"));
    await dialog.getByRole("row", { name: /Bremen.*row 4.*maybe/is }).waitFor();
    await dialog.getByLabel("Paste spreadsheet rows").fill(table.replace("1,5 4,5 7", "1,67 4,5 9"));
    await dialog.getByRole("row", { name: /Kiel.*Rejected.*87.5 %/ }).waitFor();
    await dialog.getByRole("row", { name: /Freiburg.*sure win/ }).waitFor();
    await expectAccessible();
    // A sure win would need a second admin.
    await dialog.getByLabel("Paste spreadsheet rows").fill(table);
    await dialog.getByRole("row", { name: /Freiburg.*1\.5.*4\.5.*7/ }).waitFor();
    expect((await call<Listed<Fixture>>("GET", `/api/fixtures?${CURRENT}`)).items).toEqual([]);
    await confirm("Import 3 matches, skip 1");
    await row("Bremen – <b>Bochum</b>").waitFor();

    await press("Import matches");
    await dialog
      .getByLabel("choose a file")
      .setInputFiles({ name: "day.csv", mimeType: "text/csv", buffer: Buffer.from(`\uFEFF${table}`) });
    await dialog.getByRole("row", { name: /Köln.*Unchanged/ }).waitFor();
    await confirm("Cancel");
  });

  await step("the sheet shows matches that others import, by day and by name", async () => {
    await importMatches(call, [
      matchOf("Arsenal", "Chelsea", { startsAt: inHours(-30), closesAt: inHours(2), inPlay: true }),
    ]);
    const sides = async () =>
      (await page.getByTestId("sheet").locator("th a").allTextContents()).map((name) => name.split(" ")[0]);
    // Köln is still playing.
    await press("To settle (1)");
    await expect.poll(sides).toEqual(["Arsenal"]);
    await press("Today");
    await expect.poll(sides).toEqual(["Arsenal", "Köln", "Bremen"]);
    await page.getByLabel("Find any match").fill("augsburg frei");
    await expect.poll(sides).toEqual(["Freiburg"]);
    await page.getByLabel("Find any match").fill("");
    await press("All days");
    await expect.poll(sides).toHaveLength(4);
  });

  await step(
    "prices change by keys alone, and a sure win or another trader's change needs a second Enter",
    async () => {
      const [[arsenal], [koeln]] = [await marketsOf("arsenal"), await marketsOf("mainz")];
      const prices = async () => (await marketsOf("mainz"))[0].outcomes.map(({ odds }) => odds);
      const keys = async (...pressed: string[]): Promise<void> => {
        for (const key of pressed) await page.keyboard.press(key);
      };
      await stake(tom, arsenal.id, "opt1", 1_000);
      await row("Arsenal").locator(".worst").getByText("-9.50").waitFor();

      await page.getByTestId(`price-${arsenal.id}-opt1`).click();
      await keys("ArrowDown", "2", ",", "2", "ArrowRight", "+", "Enter");
      await expect.poll(prices).toEqual([2.2, 3.5, 2.8]);
      await expect.poll(() => page.locator(".drafted").count()).toBe(0);
      await keys("3", "5", "Enter");
      await page.getByText("customers could lock in a profit").waitFor();
      await keys("Escape", "-");
      await call("PUT", `/api/games/${koeln.id}/prices`, { odds: [2.1, 3.3, 3] });
      await keys("Enter");
      await page.getByText("someone else has changed").waitFor();
      await page.getByText("3.30 → 3.40").waitFor();
      expect(await prices()).toEqual([2.1, 3.3, 3]);
      await keys("Enter");
      await expect.poll(prices).toEqual([2.1, 3.4, 3]);
    },
  );

  await step(
    "one, some or all matches stop, and one press resumes only what Suspend all stopped",
    async () => {
      const stopped = () => page.locator(".all-stopped").allTextContents();
      await page.getByLabel("Suspend due to").selectOption("Goal");
      for (const name of ["Bremen", "Köln"]) await row(name).getByRole("checkbox").check();
      await press("Suspend 2 selected");
      await expect.poll(stopped).toEqual(["Suspended: Goal", "Suspended: Goal"]);
      await press("Resume", row("Bremen"));
      await expect.poll(stopped).toHaveLength(1);
      await expectAccessible();

      const gameId = await suite.newGame();
      const status = async () => (await call<Game>("GET", `/api/games/${gameId}?${CURRENT}`)).status;
      await page.reload();
      await row("Bremen").getByRole("textbox").first().press("!");
      await confirm("Suspend", "Feed down");
      await expect.poll(stopped).toHaveLength(4);
      expect(await status()).toBe("suspended");

      // Another trader takes one match over.
      const [{ fixtureId }] = await marketsOf("freiburg");
      const desk = page.url();
      await page.goto(`/admin/matches/${fixtureId}`);
      await page.getByRole("button", { name: "Add my own stop" }).click();
      await expect.poll(() => page.getByTestId("stops").getByRole("listitem").count()).toBe(2);
      await call("POST", `/api/fixtures/${fixtureId}/suspend`, { reason: "Snow" });
      await page.goto(desk);
      await page.getByText("Suspended: Snow").waitFor();
      await page.getByTestId("emergency-stop").getByRole("button", { name: "End the stop" }).click();
      await dialog.getByRole("button", { name: "End the stop" }).click();
      await expect.poll(stopped).toEqual(["Suspended: Goal", "Suspended: Snow"]);
      await expect.poll(status).toBe("open");
    },
  );

  await step("two presses and a score settle eleven markets, and a late bet renews the preview", async () => {
    const markets = await marketsOf("arsenal");
    await press("Result", row("Arsenal"));
    await dialog.getByLabel("Full time").fill("2:0");
    const waiting = dialog.getByRole("row", { name: /Awaiting the half-time score/ });
    await waiting.waitFor();
    await dialog.getByRole("button", { name: "Settle 10 markets, pay 19.50" }).waitFor();
    await dialog.getByLabel("Half-time").fill("1-0");
    await waiting.waitFor({ state: "detached" });
    await dialog.getByText("Over 2.25 (half lost), Under 2.25 (half won)").waitFor();
    await stake(tom, markets[2]?.id ?? 0, "opt1", 1_000);
    await press("Settle 11 markets, pay 19.50", dialog);
    await dialog.getByRole("row", { name: "Total 2.25 Changed" }).waitFor();
    await expectAccessible();
    await confirm("Settle 11 markets, pay 24.50");
    await expectBookBalance(tom, 10_450);
  });

  await step(
    "three presses lead from a name to a sentence for the caller, and two from a bet's number",
    async () => {
      await page.getByRole("link", { name: "Customers", exact: true }).click();
      await page.getByLabel("Find anything").fill("TO");
      await page.getByTestId("hits").getByText("tom").click();
      await page.getByTestId("customer-story").getByText("Over 2.25").click();
      await page
        .getByText("Half of your bet on Over 2.25 lost. We refunded the other half (5.00).")
        .waitFor();
      await expectAccessible();
      expect(await exported()).toMatch(/,stake,1,\d+,-10\.00,90\.00,,\r\n/);

      await page.getByLabel("Show activity before").fill("2020-01-01T00:00");
      await page.getByTestId("customer-story").getByText("No activity.").waitFor();
      await page.getByTestId("customer-statement").waitFor({ state: "detached" });
      await page.getByLabel("Show activity before").clear();

      await page.getByLabel("Find anything").fill("1");
      await page.keyboard.press("Enter");
      await page.getByText("Your bet on Arsenal won. We paid 19.50 into your account.").waitFor();
    },
  );

  await step("support corrects the odds of a bet, and sets a customer's terms", async () => {
    await press("Void or correct");
    await dialog.getByLabel("Corrected odds").fill("2,5");
    await expectAccessible();
    await confirm("Rebook at 2.50", "agreed by phone");
    await page.getByText("Your stake has moved to bet 3.").waitFor();
    await expectBookBalance(tom, 11_000);

    await press("Edit terms");
    await dialog.getByLabel("Max stake").fill("15");
    await confirm("Save", "wins too often");
    await page.getByTestId("customer-terms").getByText("15.00").waitFor();
    await expect(stake(tom, (await marketsOf("bremen"))[0].id, "opt1", 1_501)).rejects.toThrow(
      "stake_above_cap",
    );
  });
});

test("a corrected result has a preview, and a second admin approves the write-off of its debt", async () => {
  const [ida, second] = [await newUser("ida"), await newUser("double")];
  const [match] = await importMatches(call, [
    matchOf("Leeds", "Hull", { startsAt: inHours(-2), inPlay: true }),
  ]);
  await stake(ida.call, match.gameIds[0], "opt1", 10_000);
  await call("POST", `/api/fixtures/${match.fixtureId}/facts`, {
    facts: { state: "final", score: [1, 0], halfTime: [0, 0] },
  });
  await expectBookBalance(ida.call, 19_500);
  await ida.call("POST", "/api/withdrawals", { amount: 5_000 });
  await page.goto("/admin");
  await press("Correct", row("Leeds"));
  await dialog.getByLabel("Full time").fill("0-1");
  await dialog.getByRole("row", { name: /^Result Leeds Hull 0.00 \+100.00/ }).waitFor();
  await confirm("Correct 6 markets, pay 0.00", "sides swapped");
  await openScreen(page, "House");
  await expect.poll(() => page.getByTestId("book").textContent()).toContain("debts50.00");

  await page.goto(`/admin/customers/${second.id}`);
  await press("Edit access");
  await expect
    .poll(() => dialog.getByLabel("Role").locator("option").allTextContents())
    .toEqual(["Bettor", "Support", "Operator"]);
  await dialog.getByLabel("Role").selectOption("Operator");
  await confirm("Save");
  await makeDeputy();
  await page.goto(`/admin/customers/${ida.id}`);
  await press("Write off debt");
  await confirm("Request approval", "our mistake");
  await page.getByText("Awaiting approval: Write off a debt").waitFor();
  await expectBookBalance(ida.call, -5_000);
  const deputy = await suite.open();
  await signIn(deputy, "deputy", suite.system.admin.password);
  await deputy.goto("/admin/inbox");
  await deputy.getByRole("link", { name: "ida" }).waitFor();
  await expectAccessible(deputy);
  await press("Approve and apply", deputy);
  await deputy.getByText("Approved and applied.").waitFor();
  await expectBookBalance(ida.call, 0);
});

test("a race loses a runner with a deduction, and its places settle all markets", async () => {
  const { call: eve } = await newUser("eve");
  const [race] = await importMatches(call, [
    {
      ref: "race",
      competition: "Ascot",
      name: "Gold Cup",
      participants: ["Swift", "Thunder", "Comet", "Breeze"],
      startsAt: inHours(-1),
      inPlay: true,
      markets: [
        { type: "outright", pricing: { odds: [4, 9, 2, 4.5], margin: 50_000 } },
        { type: "outright", line: 2, pricing: { odds: [1.8, 3, 1.2, 2], margin: 50_000 } },
      ],
    },
  ]);
  for (const gameId of race.gameIds) await stake(eve, gameId, "opt2", 1_000);
  await page.goto(`/admin/matches/${race.fixtureId}`);
  await press("Withdraw an outcome");
  await dialog.locator("[name=outcome]").selectOption("Swift");
  await confirm("Withdraw this outcome", "lame");
  await expect.poll(() => page.getByText("Withdrawn, 25% deduction").count()).toBe(2);
  await expectAccessible();

  await press("Result");
  await dialog.getByLabel("Thunder").fill("1");
  await dialog.getByLabel("Comet").fill("1");
  await dialog.getByText("Thunder (1/2), Comet (1/2)").waitFor();
  // Half of 70.00 for the win, and 25.00 for the place.
  await confirm("Settle 2 markets, pay 60.00");
  await expectBookBalance(eve, 14_000);
});

test("late bets are voided, and a postponed match opens with its new start", async () => {
  const [
    {
      fixtureId,
      gameIds: [id],
    },
  ] = await importMatches(call, [matchOf("Fürth", "Kassel", { markets: [RESULT] })]);
  await stake((await newUser("lea")).call, id, "opt1", 700);
  const local = (hours: number) =>
    new Date(inHours(hours)).toLocaleString("sv", { timeZone: ZONE }).replace(" ", "T").slice(0, 16);
  await page.goto(`/admin/matches/${fixtureId}`);
  await press("Void late bets");
  await dialog.getByLabel("Placed from").fill(local(-0.5));
  await confirm("Void these bets", "Köln spielt später");
  await page.getByText("1 bet voided, 7.00 refunded.").waitFor();

  await press("Result");
  await dialog.getByLabel("Match status").selectOption("Postponed");
  await confirm("Postpone (bets stand for 48 hours)");
  await page.getByTestId(`desk-market-${id}`).getByText("Closed").waitFor();
  await press("Change start time");
  await dialog.getByLabel("Start", { exact: true }).fill(local(26));
  await confirm("Save");
  await page.getByTestId(`desk-market-${id}`).getByText("Open").waitFor();
});

test("a closed market is reopened, and a mistaken void is undone with grades by hand", async () => {
  await makeDeputy();
  const { call: max } = await newUser("max");
  const [
    {
      gameIds: [id],
    },
  ] = await importMatches(call, [matchOf("Aachen", "Bochum", { markets: [RESULT] })]);
  await call("POST", `/api/games/${id}/close`, {});
  await page.goto(`/admin/games/${id}`);
  await press("Reopen");
  await confirmWithDeputy("Reopen", "closed by mistake");
  await stake(max, id, "opt3", 1_000);
  await page.getByTestId("what-if").getByLabel("Stake").fill("1");
  await page.getByText("Potential payout: 1.80.").waitFor();
  await expectAccessible();
  await press("Void");
  await confirm("Void", "wrong market");
  await press("Undo void");
  await press("By outcome", dialog);
  await dialog.getByLabel("Bochum").selectOption("1/2");
  await dialog.getByTestId("settle-preview").getByText("22.50").waitFor();
  await confirm("Settle now", "the void was a mistake");
  await expectBookBalance(max, 11_250);
});

test("a program's key is shown once, and ended", async () => {
  await page.goto("/admin/keys");
  await press("Create a key");
  await dialog.getByLabel("Name", { exact: true }).fill("Reports");
  await dialog.locator("[name=scope]").selectOption("Read only");
  await confirm("Create a key");
  const headers = { authorization: `Bearer ${await page.getByLabel("Copy the key").inputValue()}` };
  const status = async () => (await testFetch(`${suite.system.origin}/api/admin/book`, { headers })).status;
  await expect.poll(status).toBe(200);
  await expectAccessible();
  await press("Revoke");
  await confirm("Revoke");
  await page.getByText("No API keys.").waitFor();
  await openScreen(page, "Access log");
  await page.getByRole("row", { name: /Key revoked.*chief/ }).waitFor();
  await expectAccessible();
});

test("a passkey or a recovery code completes a sign-in, and a user ends another session", async () => {
  // A passkey cannot belong to an IP address.
  const byName = { baseURL: suite.system.origin.replace("127.0.0.1", "localhost") };
  const [phone, laptop] = [await suite.open("/", byName), await suite.open("/", byName)];
  const device = await phone.context().newCDPSession(phone);
  await device.send("WebAuthn.enable");
  await device.send("WebAuthn.addVirtualAuthenticator", {
    options: { protocol: "ctap2", transport: "internal", hasUserVerification: true, isUserVerified: true },
  });
  const name = await register(phone);
  await phone.goto("/account");
  await phone.getByText("Passkeys").click();
  await press("Add a passkey", phone);
  await phone.getByLabel("Passkey name").fill("My phone");
  await phone.getByLabel("Your password").fill(PASSWORD);
  await phone.keyboard.press("Enter");
  const [code = ""] = (await phone.getByTestId("recovery-codes").innerText()).split("\n");
  await Promise.all([phone.waitForResponse("**/logout"), press("Sign out", phone)]);
  await Promise.all([signIn(phone, name, PASSWORD), press("Use my passkey", phone)]);

  const useCodes = async (): Promise<void> => {
    await laptop.getByLabel("Recovery code").fill(code.replace(/\w/g, "a"));
    await press("Use this code", laptop);
    await laptop.getByText("This recovery code is incorrect").waitFor();
    await laptop.getByLabel("Recovery code").fill(code);
    await press("Use this code", laptop);
  };
  await Promise.all([signIn(laptop, name, PASSWORD), useCodes()]);

  await phone.goto("/account");
  for (const part of ["Passkeys", "Active sessions"]) await phone.getByText(part).click();
  await phone.getByTestId("sessions").waitFor();
  await expectAccessible(phone);
  await press("End session", phone);
  await phone.getByText("has ended").waitFor();
  await laptop.goto("/account");
  await laptop.getByLabel("Username").waitFor();
});

test("new rules apply to the next customer", async () => {
  await makeDeputy();
  await suite.newGame();
  await page.goto("/admin/house");
  await press("Edit rules");
  await dialog.getByLabel("Welcome bonus").fill("25");
  await confirmWithDeputy("Save", "smaller gift");
  await page.getByTestId("rules").getByText("25.00").waitFor();
  await expectBookBalance((await newUser("newcomer")).call, 2_500);
  await expectAccessible();
  await openScreen(page, "Desk");
  await press("Games");
  await page.getByText("New game").click();
  await page.getByTestId("admin-games").waitFor();
  await expectAccessible();
});

test("the exported audit log has every entry, and a mark for UTF-8", async () => {
  const { id, call: uwe } = await newUser("uwe");
  await balanceOf(uwe);
  await call("PUT", `/api/admin/users/${id}/terms`, { stakeMax: 700, reason: "Köln spielt später" });
  const entries = async () =>
    (await call<Listed<unknown>>("GET", `/api/admin/audit?limit=200&${CURRENT}`)).items;
  await page.goto("/admin/audit");
  await page.getByTestId("audit").waitFor();
  await expectAccessible();
  await importMatches(
    call,
    Array.from({ length: Math.max(1, 101 - (await entries()).length) }, (_, at) =>
      matchOf(`Side ${at}`, "Guests", { markets: [] }),
    ),
  );
  const items = await entries();
  expect(items.length).toBeGreaterThan(100);
  await expect.poll(async () => (await exported()).trimEnd().split("\r\n")).toHaveLength(items.length + 1);
  expect(unscrambled(await exported())).toMatch(/^\uFEFFindex,at,.*Köln spielt später.*openBook/s);
});

test("a row that differs from a typed start waits, until the admin keeps the book's", async () => {
  await importMatches(call, [matchOf("Fenby", "Gorse", { competition: "Shield", startsAt: inHours(500) })]);
  await page.goto("/admin");
  const later = inHours(501);
  const paste = async () => {
    await press("Import matches");
    await dialog
      .getByLabel("Paste spreadsheet rows")
      .fill(`sport,competition,home,away,start\nfootball,Shield,Fenby,Gorse,${later}`);
  };
  await paste();
  await dialog.getByText("The book cannot tell which is newer").waitFor();
  await confirm("Keep the book’s values");
  await paste();
  await dialog.getByText("It keeps the start").waitFor();
  await confirm("Cancel");
});

test("the admin says what unknown columns hold, and the browser remembers it", async () => {
  const sheet = (home: string) =>
    `Day,Hosts,Guests,score\n${inHours(-500)},${home},Quay,1-0\n${inHours(2400)},Port,${home},`;
  await page.goto("/admin");
  await press("Import matches");
  await dialog.getByLabel("Paste spreadsheet rows").fill(sheet("Dale"));
  await dialog.getByText(/columns \(Day, Hosts, Guests, score\) are not understood/).waitFor();
  await expectAccessible();
  for (const [name, label] of [
    [/^Hosts/, "Home team"],
    [/^Guests/, "Away team"],
    [/^Day/, "Date and time"],
  ] as const)
    await dialog.getByRole("combobox", { name }).selectOption({ label });
  await dialog.getByText("The file does not name its sport.").waitFor();
  await dialog.getByLabel("Sport for these matches").selectOption("Football");
  await dialog.getByRole("row", { name: /Port – Dale.*New/ }).waitFor();
  await confirm("Import 1 match");

  await press("Import matches");
  await dialog.getByLabel("Paste spreadsheet rows").fill(sheet("Vale"));
  await dialog.getByRole("row", { name: /Port – Vale/ }).waitFor();
  const start = inHours(2400).replaceAll(/[-:]|\.\d+/g, "");
  await dialog
    .getByLabel("Paste spreadsheet rows")
    .fill(
      `BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:${start}\nSUMMARY:Hill hosts Lake\nEND:VEVENT\nEND:VCALENDAR`,
    );
  await dialog.getByLabel("Title patterns").fill("{home} hosts {away}");
  await dialog.getByLabel("Sport for these matches").selectOption("Rugby");
  await dialog.getByText("The matches are read as rugby.").waitFor();
  await dialog.getByRole("row", { name: /Hill – Lake.*New/ }).waitFor();
  await confirm("Cancel");
});

test("a voided cash-out takes its price back, and the bet stands again", async () => {
  const sam = await newUser("sam");
  const [match] = await importMatches(call, [matchOf("Exeter", "Barnet")]);
  const { id } = await stake(sam.call, match.gameIds[0], "opt1", 1_000);
  const before = await balanceOf(sam.call);
  await sam.call("POST", `/api/bets/${id}/cash-out`, { price: 1, accept: "any" });
  const price = (((await balanceOf(sam.call)) - before) / 100).toFixed(2);
  expect(Number(price)).toBeGreaterThan(0);

  await page.goto(`/admin/customers/${sam.id}/${id}`);
  const badge = page.getByTestId(`customer-bet-${id}`).locator(".badge");
  await badge.getByText("Cashed out").waitFor();
  await press("Void cash-out");
  await dialog.getByText(`${price} will be deducted from the customer`).waitFor();
  await expectAccessible();
  await confirm("Void", "sold at a wrong price");
  await page.getByText(`Cash-out voided and ${price} reclaimed.`).waitFor();
  await badge.getByText("Open").waitFor();
  expect(await page.getByRole("button", { name: "Void cash-out" }).count()).toBe(0);
  await expectBookBalance(sam.call, before);
});

test("two teams are joined, and their matches then have the same team", async () => {
  await importMatches(call, [
    matchOf("Wolverhampton Wanderers", "Barnsley", { markets: [] }),
    matchOf("Wolves", "Reading", { markets: [], startsAt: inHours(200) }),
  ]);
  await page.goto("/admin/teams");
  await page.getByLabel("Search names").fill("Wolv");
  const teams = page.getByTestId("teams").locator("tbody tr");
  await expect.poll(() => teams.count()).toBe(2);
  await expectAccessible();
  await press("Merge", teams.filter({ hasText: "Wanderers" }));
  await dialog.getByLabel("Name", { exact: true }).fill("Wolves");
  await confirm("Merge", "one club");
  await expect.poll(() => teams.allTextContents()).toEqual([expect.stringMatching(/Wanderers.*Wolves/)]);
  const homeOf = async (guest: string) =>
    (await call<Listed<Fixture>>("GET", `/api/fixtures?q=${guest}&${CURRENT}`)).items[0]?.teams?.[0];
  expect(await homeOf("reading")).toMatchObject({ name: "Wolverhampton Wanderers", aliases: ["Wolves"] });
  expect(await homeOf("reading")).toEqual(await homeOf("barnsley"));
});
