// The Club page, from an empty club to a round's results, with one admin and then with two.
import { writeFileSync } from "node:fs";
import type { Fixture, RoundSheet } from "@quorumbook/client";
import { waitFor } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { BLANK, PASSWORD, PHONE, signIn } from "./support/browser.ts";
import { importMatches, inHours, matchOf } from "./support/matches.ts";
import { resize } from "./support/resize.ts";
import { callAs } from "./support/rest.ts";
import { startSuite, step } from "./support/suite.ts";

const RULES = { payments: "none", table: true, points: { pick: "score" }, sideBets: false };
const suite = startSuite({
  nodes: 1,
  settings: async () => ({ QUORUMBOOK_RULES: JSON.stringify(RULES) }),
});
const { call } = suite;
const TEAMS = (
  "Arsenal,Nottingham Forest,Burnley,Manchester City,Bournemouth,West Ham United,Brighton & Hove Albion,Luton Town," +
  "Everton,Fulham,Sheffield United,Crystal Palace,Newcastle United,Aston Villa,Brentford,Tottenham Hotspur," +
  "Chelsea,Liverpool,Manchester United,Wolverhampton Wanderers"
).split(",");
const markets = [{ type: "1x2" as const, pricing: { odds: [2, 3.5, 3.8], margin: 20_000 } }];
const roundOf = (round: number, teams: readonly string[]) =>
  Array.from({ length: 10 }, (_, at) =>
    matchOf(teams[2 * at]!, teams[2 * at + 1]!, {
      markets,
      round: String(round),
      startsAt: inHours(round * 48 + at),
    }),
  );
const [FIRST, SECOND] = [roundOf(1, TEAMS), roundOf(2, TEAMS.toReversed())];

const press = (page: Pick<Page, "getByRole">, name: string) =>
  page.getByRole("button", { name, exact: true }).click();
const rowOf = (page: Page, home: string) => page.getByRole("listitem", { name: `${home} – ` });
const read = (id: number) => call<Fixture>("GET", `/api/fixtures/${id}`);

async function type(page: Page, home: string, ...goals: string[]): Promise<void> {
  for (const [side, text] of goals.entries())
    await rowOf(page, home).getByRole("textbox").nth(side).fill(text);
}

async function look(name: string, page: Page): Promise<void> {
  const folder = process.env["QUORUMBOOK_PICTURES"];
  const size = page.viewportSize()!;
  if (folder !== undefined)
    for (const viewport of [PHONE.viewport, size]) {
      await resize(page, viewport);
      await page.evaluate(() => scrollTo(0, 0));
      const picture = await page.screenshot({ fullPage: true, animations: "disabled" });
      writeFileSync(`${folder}/club-page-${name}-${viewport.width}.png`, picture);
    }
  expect.soft(await inAllLooks(page), name).toEqual([]);
}

test("an organiser runs a club from one page", { timeout: 600_000 }, async () => {
  const { admin } = suite;
  const done = () => expect.poll(() => admin.getByRole("img", { name: "Done" }).count());
  await call("PUT", "/api/auth/site", { name: "Friday Kickers", showNames: true });

  await step("a checklist leads to an invitation, which only its own browser shows again", async () => {
    await admin.goto("/admin/club");
    await admin.getByText("This season: Pick the score").waitFor();
    await done().toBe(1);
    await press(admin, "Import matches");
    const dialog = admin.getByRole("dialog");
    await dialog
      .getByLabel("Paste spreadsheet rows")
      .fill(`sport,competition,home,away,start\nfootball,Cup,Hill,Vale,${inHours(5)}`);
    await dialog.getByTestId("import-preview").getByText("Hill – Vale").waitFor();
    expect(await dialog.innerText()).not.toMatch(/odds|prices/i);
    await dialog.getByText("New or changed matches: 1. Rejected: 0.").waitFor();
    const buffer = Buffer.from(`sport,competition,home,away,start\nfootball,Cup,Port,Mill,${inHours(5)}`);
    await dialog
      .getByLabel("Or choose a file")
      .setInputFiles({ name: "cup.csv", mimeType: "text/csv", buffer });
    await dialog.getByLabel("Choose a file to replace this one").waitFor();
    await press(dialog, "Cancel");
    await importMatches(call, [...FIRST, ...SECOND]);
    await press(admin, "Invite people");
    const link = await admin.getByLabel("Send this link").inputValue();
    await admin.reload();
    await done().toBe(3);
    expect(await admin.getByLabel("Send this link").inputValue()).toBe(link);
    await admin.getByText("50 places left").waitFor();
    await look("checklist", admin);

    const phone = await suite.open(BLANK, PHONE);
    await signIn(phone, suite.system.admin.username, suite.system.admin.password);
    await phone.goto("/admin/invitations");
    await press(phone, "Make another link");
    expect(await phone.getByLabel("Send this link").inputValue()).not.toBe(link);
    await phone.getByRole("button", { name: "Revoke" }).nth(1).waitFor();
    await phone.getByRole("button", { name: "Revoke" }).first().click();
    await press(phone.getByRole("dialog"), "Revoke");
    await phone.getByRole("button", { name: "Make another link" }).waitFor();
    await phone.close();
  });

  await step("it says who still has to pick, and copies a reminder even on plain HTTP", async () => {
    await expect
      .poll(async () => (await call<RoundSheet>("GET", "/api/round")).matches[0]?.state)
      .toBe("open");
    for (const [shownName, picks] of Object.entries({ Ann: 10, Kofi: 4, Lena: 0 })) {
      const username = shownName.toLowerCase();
      await call("POST", "/api/auth/register", { username, shownName, password: PASSWORD });
      const member = suite.callAs(username);
      for (let id = 1; id <= picks; id++) await member("POST", `/api/fixtures/${id}/pick`, { score: [2, 1] });
    }
    await admin.reload();
    const card = admin.getByTestId("still-to-pick");
    await expect.poll(() => card.textContent()).toMatch(/2 of 3 members.*Lena 10 left.*Kofi 6 left$/);
    expect(await admin.getByTestId("checklist").count()).toBe(0);
    await admin.context().grantPermissions(["clipboard-read"]);
    await admin.evaluate(() => Object.defineProperty(window, "isSecureContext", { value: false }));
    await press(admin, "Copy reminder");
    await admin.getByText("Copied.").waitFor();
    expect(await admin.evaluate(() => navigator.clipboard.readText())).toMatch(
      /^Friday Kickers, Round 1: the next match starts .*\nStill to pick: Lena and Kofi \(6 left\)$/,
    );
    await look("to-pick", admin);
  });

  await step(
    "a list that renames the competition takes the book's name, and no later list does",
    async () => {
      await admin.getByText("Matches, points, season questions").click();
      await press(admin, "Import matches");
      const dialog = admin.getByRole("dialog");
      const paste = (row: string) =>
        dialog
          .getByLabel("Paste spreadsheet rows")
          .fill(`sport,competition,home,away,start\nfootball,${row}`);
      const { competition, participants, startsAt } = FIRST[0]!;
      await paste(`Top Flight,${participants.join(",")},${startsAt}`);
      await dialog.getByText("type that name above").waitFor();
      await dialog.getByLabel("Name of the competition").fill(competition);
      await dialog.getByText("Rejected: 0.").waitFor();
      await paste(`Shield,Hill,Vale,${inHours(5)}`);
      await dialog
        .getByTestId("import-preview")
        .getByText(/^Shield · /)
        .waitFor();
      await press(dialog, "Cancel");
    },
  );

  await step("ten results take only typing and Tab, and one Save", async () => {
    await importMatches(
      call,
      FIRST.map((match, at) => ({ ...match, startsAt: inHours(at - 40) })),
    );
    await admin.goto("/admin/club");
    await admin.getByText("0 of 10 results").waitFor();
    await admin.getByRole("link", { name: "Next round" }).focus();
    for (let at = 0; at < 10; at++)
      for (const key of ["Tab", String(at), "Tab", "1"]) await admin.keyboard.press(key);
    await admin.keyboard.press("Tab");
    await admin.keyboard.press("Enter");
    await admin.getByText("10 results saved.").waitFor();
    await admin.getByText("10 of 10 results").waitFor();
    for (let at = 0; at < 10; at++) expect((await read(at + 1)).facts?.score).toEqual([at, 1]);
  });

  await step("a correction takes three presses, and says first what it changes", async () => {
    await admin.goto("/admin/club");
    await admin.getByRole("link", { name: "Previous round" }).click();
    await admin.getByText("10 of 10 results").waitFor();
    await admin.getByLabel("Arsenal score").click();
    await admin.keyboard.type("2");
    await admin.getByText("Save corrects 0–1 to 2–1. Points").waitFor();
    await look("correction", admin);
    await press(admin, "Save");
    await expect.poll(() => read(1)).toMatchObject({ facts: { score: [2, 1] } });
  });

  await step("typed scores survive a reload, unless their match has got another result", async () => {
    await admin.goto("/admin/club?match=3");
    await type(admin, "Bournemouth", "7", "0");
    await type(admin, "Everton", "8", "0");
    await admin.getByText("2 corrections").waitFor();
    await admin.goto("about:blank");
    await call("POST", "/api/fixtures/5/facts", { facts: { state: "final", score: [5, 5] }, reason: "Late" });
    await admin.goto("/admin/club?match=3");
    await admin.getByText("Save corrects 2–1 to 7–0.").waitFor();
    expect(await admin.getByLabel("Everton score").inputValue()).toBe("5");
    await press(admin, "Discard");
    await admin.getByText("Type the scores").waitFor();
  });

  await step("members are told what a draw earns, and why plain HTTP has no notifications", async () => {
    const page = await suite.open(BLANK, PHONE);
    await page.addInitScript(() => {
      Object.defineProperty(window, "isSecureContext", { value: false });
      Reflect.deleteProperty(window, "PushManager");
    });
    await signIn(page, "ann", PASSWORD);
    await page.getByText("A draw with the wrong score earns 2.").waitFor();
    await page.goto("/settings");
    await page.getByText("does not begin with https").waitFor();
    await page.close();
  });

  await step("a Save that is retried after a lost response does not undo a later correction", async () => {
    const page = await suite.open(BLANK);
    // Without a socket and without reads, the page cannot learn that its first attempt has arrived.
    await page.routeWebSocket(/./, () => undefined);
    await signIn(page, suite.system.admin.username, suite.system.admin.password);
    await page.goto("/admin/club?match=2");
    await type(page, "Burnley", "0", "3");
    await page.route(/\/api\/(round|fixtures)(\?|$)/, (route) => route.abort());
    await page.route("**/api/fixtures/2/facts", (route) => route.fetch().then(() => route.abort()));
    await press(page, "Save");
    await page.getByTestId("outcome").getByText("We are still trying.").waitFor();
    await call("POST", "/api/fixtures/2/facts", { facts: { state: "final", score: [0, 4] }, reason: "Late" });
    await page.unroute("**/api/fixtures/2/facts");
    await page.getByText("1 result saved.").waitFor();
    expect(await read(2)).toMatchObject({ facts: { score: [0, 4] }, replacedFacts: { length: 2 } });
    await page.close();
  });

  await step("postponing takes two presses", async () => {
    await admin.goto("/admin/club");
    await press(rowOf(admin, "Liverpool"), "Postpone");
    const shown = Promise.withResolvers<void>();
    await admin.route(
      "**/facts",
      async (route) => {
        const response = await route.fetch();
        await shown.promise;
        await route.fulfill({ response });
      },
      { times: 1 },
    );
    await press(admin.getByRole("dialog"), "Postpone");
    await rowOf(admin, "Liverpool").getByRole("button", { name: "Reschedule" }).first().waitFor();
    expect(await admin.getByRole("dialog").innerText(), "before the response").not.toContain("Reschedule");
    shown.resolve();
    await admin.getByRole("dialog").waitFor({ state: "hidden" });
    expect(await read(12)).toMatchObject({ state: "postponed" });
    const boxes = rowOf(admin, "Liverpool").getByRole("textbox");
    expect(await boxes.count()).toBe(0);
    await press(rowOf(admin, "Liverpool"), "More actions");
    await press(admin.getByRole("dialog"), "It was played: enter the result");
    await boxes.first().click();
    await admin.keyboard.type("03");
    expect([await boxes.nth(0).inputValue(), await boxes.nth(1).inputValue()]).toEqual(["0", "3"]);
    await press(admin, "Discard");
    await press(rowOf(admin, "Liverpool"), "Reschedule");
    const dialog = admin.getByRole("dialog");
    await dialog.getByText("members can change their pick until the new start").waitFor();
    expect(await dialog.innerText()).not.toMatch(/blank|if known/);
    await press(dialog, "Cancel");
  });

  await step("a row that fails stays and says why, and the others are saved", async () => {
    const cup = matchOf("Wrexham", "Barnet", {
      markets,
      competition: "FA Cup",
      round: "Final",
      stage: "knockOut",
    });
    await importMatches(call, [cup]);
    await importMatches(call, [
      ...SECOND.filter((_, at) => at !== 1).map((match, at) => ({ ...match, startsAt: inHours(at - 15) })),
      { ...cup, startsAt: inHours(-20) },
    ]);
    await admin.goto("/admin/club");
    await type(admin, "Wolverhampton Wanderers", "1", "0");
    await type(admin, "Tottenham Hotspur", "2");
    await type(admin, "Wrexham", "1", "1");
    await press(rowOf(admin, "Liverpool"), "More actions");
    await press(admin.getByRole("dialog"), "It was played: enter the result");
    await type(admin, "Liverpool", "3", "3");
    await press(admin, "Save");
    await admin.getByText("3 results not saved.").waitFor();
    await rowOf(admin, "Tottenham Hotspur").getByText("Enter both scores").waitFor();
    await rowOf(admin, "Wrexham").getByText("Choose the winner.").waitFor();
    await rowOf(admin, "Liverpool").getByText("Enter the time the match actually started.").waitFor();
    expect(await read(11)).toMatchObject({ facts: { score: [1, 0] } });
    await look("failed", admin);
    await press(admin, "Discard");
    await type(admin, "Wrexham", "1", "1");
    await admin.getByLabel("Who went through?").selectOption("Barnet");
    await press(admin, "Save");
    await expect.poll(() => read(21)).toMatchObject({ facts: { score: [1, 1], winner: 2 } });
  });

  await step("a feed's unconfirmed result waits in its row", async () => {
    const facts = { state: "final", score: [4, 2], halfTime: [1, 1] };
    const proposals = [
      { kind: "result", fixtureId: 14, facts, since: inHours(0), reason: "only one source has it" },
    ];
    await call("PUT", "/api/feeds/league", { proposals });
    await admin.reload();
    const row = rowOf(admin, "Aston Villa");
    await row.getByText("4–2 (1–1) from the feed").waitFor();
    await press(row, "Confirm");
    await expect.poll(() => read(14)).toMatchObject({ facts });
  });

  await step("a tennis match takes its sets, so that an exact pick gets its points", async () => {
    const tennis = matchOf("Ruiz", "Okada", {
      competition: "Open",
      round: "1",
      sport: "tennis",
      markets: [],
    });
    const [{ fixtureId }] = await importMatches(call, [tennis]);
    const lena = suite.callAs("lena");
    await waitFor("the match takes picks", () =>
      lena("POST", `/api/fixtures/${fixtureId}/pick`, { score: [2, 1] }),
    );
    await importMatches(call, [{ ...tennis, startsAt: inHours(0) }]);
    await admin.goto(`/admin/club?match=${fixtureId}`);
    await rowOf(admin, "Ruiz").getByLabel("Who won?").waitFor();
    await look("sets", admin);
    await type(admin, "Ruiz", "2", "1");
    await press(admin, "Save");
    const { round } = await call<RoundSheet>("GET", `/api/round?match=${fixtureId}`);
    await expect
      .poll(() => lena("GET", `/api/points/grid?round=${round?.id}`))
      .toMatchObject({ own: { points: 4 } });
  });

  await step("once every match is over, it says where to add more", async () => {
    const note = admin.getByText("No matches are left to play.");
    expect(await note.count()).toBe(0);
    await admin.route(/\/api\/fixtures\?/, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, json: { ...(await response.json()), items: [] } });
    });
    await admin.goto("/admin/club?match=1");
    await note.waitFor();
    await admin.unrouteAll({ behavior: "ignoreErrors" });
  });

  await step("it says how many matches of other rounds are not shown", async () => {
    const old = Array.from({ length: 50 }, (_, at) =>
      matchOf(`Hill ${at}`, `Vale ${at}`, {
        competition: "Old league",
        markets: [],
      }),
    );
    await importMatches(call, old);
    await importMatches(
      call,
      old.map((match) => ({ ...match, startsAt: inHours(-100) })),
    );
    await admin.goto("/admin/club?match=1");
    await admin.getByText(/^Earlier matches without a result: \d\./).waitFor();
  });

  await step("a link out of a dialog focuses the new page, and the site's samples have no odds", async () => {
    await admin.goto("/admin/club");
    await rowOf(admin, "Tottenham Hotspur")
      .getByRole("button", { name: /^More actions/ })
      .click();
    await admin.getByRole("link", { name: "Open the match" }).click();
    await expect.poll(() => admin.evaluate(() => document.activeElement?.id)).toBe("content");
    await admin.goto("/admin/site");
    await expect
      .poll(() => admin.locator(".brand-samples .light span").allTextContents())
      .toEqual(["1", "X", "2"]);
  });

  await step("with a second admin, the row shows what waits, and a new score replaces it", async () => {
    await suite.system.createAdmin("bob");
    await call("PUT", "/api/admin/guards", { secondPerson: ["settle"], reason: "Two admins" });
    await admin.goto("/admin/club");
    const row = rowOf(admin, "Tottenham Hotspur");
    for (const goals of ["1", "2"]) {
      await type(admin, "Tottenham Hotspur", "2", goals);
      await press(admin, "Request approval");
      await expect
        .poll(() => row.getByRole("link").allTextContents())
        .toEqual([`Awaiting approval: 2–${goals}`]);
    }
    expect(await admin.getByTestId("filed").count()).toBe(0);
    const bob = callAs(suite.system.origin, { ...suite.system.admin, username: "bob" });
    expect(await bob("GET", "/api/admin/inbox")).toMatchObject({ approvals: { length: 1 } });
  });
});
