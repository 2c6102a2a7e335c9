// A club that plays for points alone, on a phone: nobody meets money, and the organiser puts things right.
import { writeFileSync } from "node:fs";
import type { Fixture, RoundSheet } from "@quorumbook/client";
import { testFetch } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { onPhone } from "./support/axe.ts";
import { BLANK, PASSWORD, PHONE, signIn } from "./support/browser.ts";
import { importMatches, inHours, matchOf } from "./support/matches.ts";
import { resize } from "./support/resize.ts";
import { startSuite, step } from "./support/suite.ts";

const RULES = {
  currency: { code: "EUR", exponent: 2 },
  welcome: { amount: 10_000 },
  allowance: { amount: 10_000, everyDays: 7 },
  payments: "none",
  table: true,
  showPicks: true,
  points: { tiesByRounds: true },
  sideBets: false,
};
let clock: { set(aheadMs: number): void };
const suite = startSuite({
  nodes: 1,
  settings: async () => ({ QUORUMBOOK_RULES: JSON.stringify(RULES) }),
  onClock: (own) => (clock = own),
});
const { call } = suite;
const MONEY =
  /.*(€|18\+|\b(balance|stakes?|gambling|self-exclusion|play money|slip|profit|bettors?|customers?|API keys?|identity|bets?|betting|markets?|payouts?|settled?|void|traders?|cashiers?|staff|support|house|desk)\b).*/gi;
/** Where the organiser can choose betting, it has to be named. */
const ALLOWED = /side bets|^Bet play money$|^The leaderboard ranks by profit/i;
const markets = [{ type: "1x2" as const, pricing: { odds: [2, 3.5, 3.8], margin: 20_000 } }];
const MATCHES = [
  matchOf("Ashby", "Barton", { markets, round: "1", startsAt: inHours(1) }),
  matchOf("Calder", "Dunmore", { markets, round: "1", startsAt: inHours(20) }),
  matchOf("Barton", "Calder", { markets, round: "2", startsAt: inHours(170) }),
  matchOf("Dunmore", "Ashby", { markets, round: "3", startsAt: inHours(900) }),
  matchOf("Farley", "Garston", { markets, round: "1", startsAt: inHours(24), competition: "Second League" }),
];
const textOf = (page: Page, testId: string) =>
  expect.poll(() => page.getByTestId(testId).first().textContent());
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const confirm = (page: Page, name: string) => page.getByRole("dialog").getByRole("button", { name }).click();

beforeAll(async () => {
  await call("PUT", "/api/auth/site", { name: "Friday Kickers", showNames: true });
  await importMatches(call, MATCHES);
  for (const [winner, shownName] of ["Ben", "Ann"].entries()) {
    const username = shownName.toLowerCase();
    await call("POST", "/api/auth/register", { username, shownName, password: PASSWORD });
    await suite.callAs(username)("POST", "/api/fixtures/1/pick", { winner });
  }
  await importMatches(call, [{ ...MATCHES[0]!, startsAt: inHours(0) }]);
  await call("POST", "/api/fixtures/1/facts", { facts: { state: "final", score: [2, 1] } });
  await resize(suite.admin, PHONE.viewport);
});

async function member(name: string): Promise<Page> {
  const page = await suite.open(BLANK, PHONE);
  await signIn(page, name, PASSWORD);
  return page;
}

async function look(name: string, page: Page): Promise<void> {
  const folder = process.env["QUORUMBOOK_PICTURES"];
  if (folder !== undefined)
    writeFileSync(
      `${folder}/points-${name}.png`,
      await page.screenshot({ fullPage: true, animations: "disabled" }),
    );
  expect.soft(await onPhone(page), name).toEqual([]);
}

/** What the page's folded parts and dialogs say. A button that opens a dialog says so, and changes nothing. */
function foldedText(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const drawn = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    for (const details of document.querySelectorAll("details")) details.open = true;
    await drawn();
    const texts = [document.body.innerText];
    for (const button of document.querySelectorAll<HTMLElement>("main [aria-haspopup=dialog]")) {
      button.click();
      await drawn();
      const dialog = document.querySelector<HTMLDialogElement>("dialog[open]");
      texts.push(dialog?.innerText ?? "");
      dialog?.close();
      await drawn();
    }
    return `\n${texts.join("\n")}`;
  });
}

/** Follows every link within the page. @returns the addresses that it has seen, and their lines about money */
async function followLinks(page: Page, ...starts: string[]) {
  const [paths, found, loading] = [new Set(starts), [] as string[], new Set<unknown>()];
  await page.goto("/");
  page.on("request", (request) => loading.add(request));
  page.on("response", (response) => loading.delete(response.request()));
  page.on("requestfailed", (request) => loading.delete(request));
  await page.getByRole("heading").first().waitFor();
  for (const path of paths) {
    await page.evaluate((to) => {
      history.pushState(null, "", to);
      dispatchEvent(new PopStateEvent("popstate"));
    }, path);
    let [text, sameLooks] = ["", 0];
    await expect
      .poll(
        async () => {
          const now = await page.locator("body").innerText();
          sameLooks = now === text && loading.size === 0 && !now.includes("Loading") ? sameLooks + 1 : 0;
          text = now;
          return sameLooks;
        },
        { message: path },
      )
      .toBeGreaterThan(1);
    text += await foldedText(page);
    found.push(
      ...(text.match(MONEY) ?? []).filter((line) => !ALLOWED.test(line)).map((line) => `${path}: ${line}`),
    );
    const links = await page
      .locator("a[href^='/']:not([target], [href^='/api/'])")
      .evaluateAll((all) => all.map((link) => link.getAttribute("href")!));
    for (const link of links) paths.add(link);
  }
  return { paths: [...paths], found };
}

test("no link leads a guest, a member or the organiser to money or a bookmaker's words", {
  timeout: 600_000,
}, async () => {
  const { url } = await call<{ url: string }>("POST", "/api/auth/invitations", { uses: 1 });
  const guest = await followLinks(
    await suite.open(BLANK, PHONE),
    "/",
    `/join${url.slice(url.indexOf("#"))}`,
    "/matches",
    "/matches/2",
  );
  const ann = await followLinks(await member("ann"), "/");
  const organiser = await followLinks(suite.admin, "/");
  expect([...new Set([...guest.found, ...ann.found, ...organiser.found])]).toEqual([]);
  expect(ann.paths).toEqual(expect.arrayContaining(["/account", "/honours", "/matches/4", "/settings"]));
  expect(organiser.paths).toContainEqual(expect.stringMatching(/^\/admin\/customers\/\d+$/));
});

test("before a round's first result, its leaderboard lists everybody who has picked", async () => {
  const { round } = await call<{ round: { id: string } }>("GET", "/api/round?match=5");
  const pick = (body: object) => suite.callAs("ben")("POST", "/api/fixtures/5/pick", body);
  await pick({ winner: 0 });
  const ann = await member("ann");
  await ann.goto(`/table?round=${round.id}`);
  await textOf(ann, "table").toMatch(/Ben.*Ann/);
  await pick({});
});

test("a username's error stands below the username", async () => {
  const guest = await suite.open("/join", PHONE);
  await guest.getByLabel("Username").fill("ann");
  await guest.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await guest.keyboard.press("Enter");
  await guest.locator("label:has([name=username]) + [role=alert]").getByText("already taken").waitFor();
});

test("a club gets through the accidents of a season", { timeout: 600_000 }, async () => {
  const { admin } = suite;
  const { round } = await call<{ round: { id: string } }>("GET", "/api/round?match=4");
  const ann = await suite.open(`/?round=${round.id}`, PHONE);

  await step(
    "a round's link leads through the sign-in to that round, where a member picks ahead",
    async () => {
      await ann.getByLabel("Username").fill("ann");
      await look("guest", ann);
      await ann.getByLabel("Password", { exact: true }).fill(PASSWORD);
      await press(ann, "Sign in");
      await ann.locator("#pick-4 button").first().tap();
      await textOf(ann, "round-status").toContain("1 of 1 saved · 3 left in other rounds");
      await textOf(ann, "standing").toBe("2 pts · Rank 1");
      await look("ahead", ann);
    },
  );

  await step("a match's page has everybody's picks once it has begun, and takes one before", async () => {
    await ann.goto("/matches/1");
    await textOf(ann, "all-picks").toMatch(/Ann1.*2 pts.*BenX/);
    await look("match", ann);
    await ann.goto("/matches/2");
    for (const place of [1, 3]) await ann.getByTestId("own-pick").getByRole("button").nth(place).tap();
    const asAnn = suite.callAs("ann");
    await expect
      .poll(() => asAnn("GET", "/api/round?match=2"))
      .toMatchObject({ matches: [{}, { pick: { winner: 0 }, joker: true }] });
  });

  await step("a postponed match keeps the joker until it is called off", async () => {
    await admin.goto("/matches/2");
    await admin.getByRole("link", { name: "Edit result or start" }).click();
    const row = admin.getByRole("listitem", { name: "Calder – Dunmore" });
    await row.getByRole("button", { name: "Postpone" }).click();
    await confirm(admin, "Postpone");
    await textOf(ann, "own-pick").toMatch(/Joker.*Your pick stands/);
    await look("postponed", admin);
    await row.getByRole("button", { name: "More actions" }).click();
    await press(admin, "Call off match");
    await confirm(admin, "Call off match");
    await textOf(ann, "own-pick").toMatch(/Called off X\s*$/);
  });

  await step("the organiser pastes a table and takes points, and a member reads why", async () => {
    await admin.goto("/admin/club#settings");
    await admin.getByText("This season:").waitFor();
    await look("club", admin);
    await press(admin, "Paste a table");
    await admin.getByLabel("One member per line").fill("1. Ben 12,5\n2. Anne 9");
    await textOf(admin, "pasted").toBe("Ben +12.5Anne member not found");
    await look("paste", admin);
    await admin.getByLabel("One member per line").fill("1. Ben 12,5 +3\n2. Ann 9 -1");
    await textOf(admin, "pasted").toBe("Ben choose a columnAnn choose a column");
    await admin.getByLabel("Which column contains the points?").selectOption("12,5 · 9");
    await textOf(admin, "pasted").toBe("Ben +12.5Ann +9");
    await press(admin, "Save points");
    await press(admin, "Adjust points");
    await admin.getByRole("combobox", { name: "Member" }).selectOption("Ben");
    await admin.getByRole("combobox", { name: "Adjustment" }).selectOption("take");
    await admin.getByRole("textbox", { name: "Points" }).fill("1,5");
    await admin.getByLabel("Reason").fill("Counted twice");
    await look("give", admin);
    await press(admin, "Save points");
    await admin.getByRole("dialog").waitFor({ state: "detached" });
    await ann.goto("/table");
    await textOf(ann, "table").toMatch(/1Ann.*11 pts2Ben.*11 pts/);
    await textOf(ann, "adjustments").toMatch(/Ben: Counted twice.*−1.5 pts/);
    await look("table", ann);
  });

  await step("an invitation goes to the phone's share sheet", async () => {
    const shared: unknown[] = [];
    await admin.exposeFunction("shareSheet", (data: unknown) => shared.push(data));
    await admin.evaluate("void (navigator.share = shareSheet)");
    await admin.getByRole("link", { name: "Members" }).click();
    await textOf(admin, "members").toContain("Ann (ann)");
    await look("members", admin);
    await admin.getByRole("link", { name: "Invite" }).click();
    await press(admin, "Custom invitation");
    await confirm(admin, "Invite people");
    await press(admin, "Share invitation");
    await expect.poll(() => shared).toMatchObject([{ url: expect.stringContaining("#invitation=") }]);
    await look("invite", admin);
  });

  await step("the organiser asks a question, and corrects its answer", async () => {
    await admin.goto("/admin/club#settings");
    await press(admin, "Ask a question");
    await admin.getByRole("combobox", { name: "Competition" }).selectOption(MATCHES[0]!.competition);
    await admin.getByRole("dialog").locator("summary").click();
    await admin.getByRole("combobox", { name: "Ashby" }).waitFor();
    await confirm(admin, "Ask a question");
    await admin.getByRole("link", { name: "Who will win the league?" }).click();
    for (const [button, team] of [
      ["Enter answer", "Ashby"],
      ["Change the answer", "Calder"],
    ] as const) {
      await admin.getByTestId("own-pick").waitFor();
      await press(admin, button);
      await admin.getByRole("combobox", { name: "Correct answer" }).selectOption(team);
      await confirm(admin, button);
      await textOf(admin, "own-pick").toContain(`Who will win the league? ${team}`);
    }
    await look("question", admin);
  });

  await step("a member answers a question with 64 teams", async () => {
    const participants = Array.from({ length: 64 }, (_, at) => `Team ${at + 1}`);
    const question = matchOf("", "", { name: "Who wins the cup?", participants, markets: [] });
    const [{ fixtureId }] = await importMatches(call, [question]);
    await ann.goto(`/matches/${fixtureId}`);
    await Promise.all([ann.waitForResponse("**/pick"), ann.getByRole("combobox").selectOption("64")]);
    await importMatches(call, [{ ...question, startsAt: inHours(0) }]);
    await textOf(ann, "all-picks").toContain("AnnTeam 64");
  });

  await step("side bets bring the money back, and an open bet stays in sight without them", async () => {
    await admin.goto("/admin/club#settings");
    await press(admin, "Turn on side bets");
    await admin.getByText("Members can also bet").waitFor();
    const ben = await member("ben");
    await textOf(ben, "balance").toMatch(MONEY);
    await suite.callAs("ben")("POST", "/api/bets", { gameId: 3, outcome: "opt1", stake: 100, odds: 2 });
    await press(admin, "Turn off side bets");
    await admin.getByText("for points only").waitFor();
    await ben.reload();
    await ben.getByRole("link", { name: "My bets" }).tap();
    await ben.getByText("€1.00").first().waitFor();
  });

  await step("dates follow the chosen language", async () => {
    await ann.goto("/settings");
    await ann.getByRole("combobox", { name: "Language" }).selectOption("de");
    await ann.getByRole("link", { name: "Tabelle" }).tap();
    await textOf(ann, "adjustments").toMatch(/(Mo|Di|Mi|Do|Fr|Sa|So)\., \d+\./);
    await look("german", ann);
  });
});

test("the organiser runs a match without odds, which is played before it has a new date", {
  timeout: 600_000,
}, async () => {
  const { admin } = suite;
  const typedTime = (hours: number) =>
    new Date(inHours(hours)).toLocaleString("sv").slice(0, 16).replace(" ", "T");
  const dialog = admin.getByRole("dialog");
  const save = async (name: string) => {
    expect((await dialog.innerText()).match(MONEY)).toBeNull();
    await look(name, admin);
    await confirm(admin, name);
    await dialog.waitFor({ state: "detached" });
  };
  const read = async () => (await call<{ items: [Fixture] }>("GET", "/api/fixtures?q=Hexley")).items[0];

  await step("it is added to a round", async () => {
    await admin.goto("/admin/club#settings");
    await press(admin, "Add a match");
    const fields = { competition: "Cup", round: "7", home: "Hexley", away: "Irwell", startsAt: typedTime(2) };
    for (const [name, text] of Object.entries(fields)) await dialog.locator(`[name=${name}]`).fill(text);
    await dialog.getByTestId("import-preview").waitFor();
    await save("Add match");
  });
  const { id, ref } = await read();

  await step("its round's link leads to it while the whole round is postponed", async () => {
    const sheet = () => call<RoundSheet>("GET", `/api/round?match=${id}`);
    await expect.poll(sheet).toMatchObject({ round: { number: 7 }, matches: [{ state: "open" }] });
    const { round } = await sheet();
    await call("POST", `/api/fixtures/${id}/start`, { startsAt: inHours(-30) });
    await call("POST", `/api/fixtures/${id}/facts`, { facts: { state: "postponed" } });
    await admin.goto(`/?round=${round?.id}`);
    await admin.getByTestId("moved").getByRole("heading", { name: "Postponed", exact: true }).waitFor();
    await admin.getByTestId("moved").getByRole("link", { name: "Hexley" }).click();
  });

  await step("its result comes with its real start, which can be corrected", async () => {
    const [first, second] = [typedTime(-3), typedTime(-4)];
    await admin.getByRole("link", { name: "Edit result or start" }).click();
    const row = admin.getByRole("listitem", { name: "Hexley – Irwell" });
    await row.getByRole("button", { name: "More actions" }).click();
    await press(admin, "It was played: enter the result");
    for (const team of ["Hexley", "Irwell"]) await row.getByLabel(`${team} score`).fill("1");
    await row.getByLabel("Match started at").fill(first);
    await press(admin, "Save");
    await admin.getByText("1 result saved.").waitFor();
    expect(await read()).toMatchObject({ state: "final", startsAt: new Date(first).toISOString() });
    await row.getByRole("button", { name: "More actions" }).click();
    await press(admin, "Set actual start time");
    await dialog.getByLabel("Match started at").fill(second);
    await dialog.getByLabel("Reason").fill("Another time zone");
    await dialog.getByText("Nobody changed a pick").waitFor();
    await save("Save start time");
    expect(await read()).toMatchObject({ startsAt: new Date(second).toISOString() });
  });

  await step("a file corrects its score, although that changes no market", async () => {
    await admin.goto("/admin/club#settings");
    await press(admin, "Import results");
    await dialog.getByLabel("Paste spreadsheet rows").fill(`ref,homeGoals,awayGoals\n${ref},2,2`);
    // The organiser has typed the book's score, so the row waits for them.
    await dialog.getByLabel("Use the file’s value").check();
    await dialog.getByText("New or corrected results: 1.").waitFor();
    await dialog.getByLabel("Reason").fill("Two late goals");
    await save("Record 1 result");
    expect(await read()).toMatchObject({ facts: { score: [2, 2] } });
  });
});

test("a member stays signed in when the answer to a renewal is lost for a minute", async () => {
  const ann = await member("ann");
  const lost = Promise.withResolvers<number>();
  // The request arrives, but not through the browser, which therefore never gets the new cookie.
  await ann.route("**/api/auth/refresh", async (route) => {
    const { cookie = "", "renewal-id": id = "" } = await route.request().allHeaders();
    const { status } = await testFetch(route.request().url(), {
      method: "POST",
      headers: { cookie, "renewal-id": id },
    });
    await route.abort();
    lost.resolve(status);
  });
  await ann.reload();
  expect(await lost.promise).toBe(200);
  await ann.goto(BLANK);
  await ann.unrouteAll({ behavior: "ignoreErrors" });
  clock.set(60_000);
  const [renewal] = await Promise.all([ann.waitForResponse("**/api/auth/refresh"), ann.goto("/account")]);
  expect(renewal.status()).toBe(200);
  await ann.getByText("Signed in as ann").waitFor();
});
