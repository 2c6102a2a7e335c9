// @module-tag journey
// A club that plays for points, on a phone: a league's round of results, and then a cup's round of scores.
import { readFileSync, writeFileSync } from "node:fs";
import type { NewFixture, RoundSheet } from "@quorumbook/client";
import { assertNo } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { shrinkPng } from "../screenshots/shrink-png.ts";
import { inAllLooks } from "./support/axe.ts";
import { BLANK, PASSWORD, PHONE, signIn } from "./support/browser.ts";
import { importMatches, inHours, matchOf } from "./support/matches.ts";
import { resize } from "./support/resize.ts";
import { startSuite, step } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });
const { call } = suite;
const PICTURES = process.env["QUORUMBOOK_PICTURES"];
const FRIENDS = ["Ben", "Cleo", "Priya", "Tom"];
const TEAMS =
  `Brentford,West Ham,Burnley,Wolves,Everton,Brighton,Fulham,Man Utd,Man City,Bournemouth,Newcastle,Arsenal,Leeds,Sunderland,Luton,Liverpool,Ipswich,Aston Villa,Tottenham,Chelsea`.split(
    ",",
  );
const ODDS = [
  [2.1, 3.5, 3.4],
  [3.6, 3.3, 2],
  [2.5, 3.2, 2.8],
  [1.5, 4.4, 6],
];
const onTheHour = (hours: number): string => `${inHours(hours).slice(0, 13)}:00:00Z`;
const LEAGUE = Array.from({ length: 10 }, (_, at) =>
  matchOf(TEAMS[2 * at]!, TEAMS[2 * at + 1]!, {
    round: "Matchday 11",
    startsAt: onTheHour(at < 7 ? 18 : 43),
    markets: [{ type: "1x2", pricing: { odds: ODDS[at % 4]!, margin: 20_000 } }],
  }),
);
let ann: Page;

const textOf = (testId: string, page = ann) =>
  expect.poll(() => page.getByTestId(testId).first().textContent());
const button = (fixtureId: number, place: number) => ann.locator(`#pick-${fixtureId} button`).nth(place);
const begin = (fixtures: readonly NewFixture[]) =>
  importMatches(
    call,
    fixtures.map((match) => ({ ...match, startsAt: inHours(0) })),
  );
const finish = (id: number, facts: object) =>
  call("POST", `/api/fixtures/${id}/facts`, { facts: { state: "final", ...facts } });

/** With `QUORUMBOOK_PICTURES`, leaves a picture in that folder. */
async function picture(name: string, page = ann): Promise<void> {
  if (PICTURES === undefined) return;
  await page.evaluate(() => scrollTo(0, 0));
  // The browser highlights a tapped button for a moment.
  await page.waitForTimeout(1_000);
  writeFileSync(`${PICTURES}/club-${name}.png`, shrinkPng(await page.screenshot({ animations: "disabled" })));
}

async function look(name: string): Promise<void> {
  await picture(name);
  expect(await inAllLooks(ann)).toEqual([]);
  await ann.emulateMedia({ colorScheme: "light" });
}

async function offer(fixtures: readonly NewFixture[]): Promise<void> {
  await importMatches(call, fixtures);
  await expect
    .poll(async () => {
      const { matches, questions } = await call<RoundSheet>("GET", "/api/round");
      return [...matches, ...questions].filter(({ state }) => state === "open").length;
    })
    .toBe(fixtures.length);
}

test("a club picks results, and in its next season scores", { timeout: 900_000 }, async () => {
  const { admin } = suite;
  await call("PUT", "/api/admin/rules", {
    payments: "none",
    table: true,
    points: { pick: "result" },
    reason: "A test",
  });
  await call("PUT", "/api/auth/site", { name: "Friday Kickers", showNames: true });
  for (const shownName of ["Ann", ...FRIENDS])
    await call("POST", "/api/auth/register", {
      username: shownName.toLowerCase(),
      shownName,
      password: PASSWORD,
    });
  await offer(LEAGUE);
  for (const [place, name] of FRIENDS.entries()) {
    const asFriend = suite.callAs(name.toLowerCase());
    for (let id = 1; id <= 7; id++)
      await asFriend("POST", `/api/fixtures/${id}/pick`, { winner: (place + (id >> (place % 2))) % 3 });
    await asFriend("POST", `/api/fixtures/${place + 1}/joker`, { joker: true });
  }
  ann = await suite.open(BLANK, PHONE);
  await signIn(ann, "ann", PASSWORD);

  await step("ten results take ten taps from the first screen", async () => {
    await textOf("round-status").toContain("0 of 10 saved · 10 to pick");
    for (const [at, place] of [0, 2, 1, 0, 0, 2, 2, 2, 1, 0].entries()) await button(at + 1, place).tap();
    await button(2, 3).tap();
    await button(3, 3).tap();
    await textOf("round-status").toBe("10 of 10 saved ");
    expect(await button(3, 1).textContent()).toBe("X Draw 6.4 pts");
    expect(await ann.getByRole("button", { name: "Joker", pressed: true }).count()).toBe(1);
    await look("round");
  });

  await step(
    "a tap without a connection outlives its page, and is then saved or shown as too late",
    async () => {
      // The browser's own interception lets a retry through while the page is being left.
      await ann.evaluate(() => {
        const send = window.fetch.bind(window);
        window.fetch = (path, init) =>
          typeof path === "string" && path.endsWith("/pick")
            ? Promise.reject(new TypeError("Failed to fetch"))
            : send(path, init);
      });
      await button(1, 2).tap();
      await button(10, 2).tap();
      await textOf("round-status").toMatch(/^8 of 10 saved 2 not saved yet/);
      await picture("offline");
      await ann.goto(BLANK);
      await begin(LEAGUE.slice(0, 7));
      await ann.goto("/");
      await ann
        .getByTestId("outcome")
        .filter({ hasText: /Brentford – West Ham.*Too late\./ })
        .waitFor();
      await textOf("round-status").toBe("10 of 10 saved ");
      await picture("late");
      const { matches } = await suite.callAs("ann")<RoundSheet>("GET", "/api/round");
      assertNo("lost or doubled write", () =>
        expect([matches[0]?.pick, matches[9]?.pick]).toEqual([{ winner: 1 }, { winner: 2 }]),
      );
      for (let left = 2; left > 0; left--) await ann.getByRole("button", { name: "Dismiss" }).first().tap();
    },
  );

  const scores = [
    [3, 2],
    [0, 1],
    [1, 1],
    [0, 0],
    [2, 0],
    [1, 0],
    [2, 1],
    [0, 3],
    [1, 2],
    [1, 2],
  ];
  await step("the grid follows the scores, and has no match that is still to come", async () => {
    for (const [at, score] of scores.slice(0, 7).entries())
      if (at < 2) await finish(at + 1, { score });
      else
        await call("PUT", `/api/fixtures/${at + 1}/live`, {
          phase: "secondHalf",
          minute: 67,
          halfTime: [0, 0],
          score,
        });
    await textOf("grid").toMatch(
      /^As it stands, you are ranked 2 of 5, 3.6 behind Cleo.*SUN2–1Pts1 Cleo.*2 Ann1 2.1 pts2 2 ptsX Joker, 6.4 pts.*12.6/,
    );
    await look("grid");
  });

  await step("the winner and the table follow, and the table is shared as a picture", async () => {
    await begin(LEAGUE.slice(7));
    for (const [at, score] of scores.entries()) if (at >= 2) await finish(at + 1, { score });
    await textOf("round-winner").toBe("Ann won Round 11 18.6 pts");
    await textOf("grid").toContain("18.6");
    await picture("winner");
    const [file] = await Promise.all([
      ann.waitForEvent("download"),
      ann.getByRole("button", { name: "Share" }).tap(),
    ]);
    expect(file.suggestedFilename()).toBe("Round 11.png");
    expect(readFileSync(await file.path()).readUInt32BE(16), "the picture's width").toBe(1_080);
    if (PICTURES !== undefined) await file.saveAs(`${PICTURES}/club-shared.png`);
    await ann.getByTestId("season").getByRole("link", { name: "Leaderboard" }).tap();
    await textOf("table").toMatch(/Points1AnnYou.*18.6 pts/);
    await picture("points");
    await ann.getByTestId("table").getByRole("link", { name: "Ann" }).tap();
    await textOf("member").toContain("18.6 ptsRounds won1");
  });

  await step("the organiser chooses the next season's game, and the old one keeps its champion", async () => {
    await resize(admin, PHONE.viewport);
    await admin.goto("/honours");
    await admin.getByRole("button", { name: "Start season 2" }).click();
    await admin.getByLabel("Pick the score").check();
    await admin.getByLabel("Exact score").fill("5");
    await picture("game", admin);
    await admin.getByRole("button", { name: "Start the season" }).click();
    await textOf("honours", admin).toMatch(/Season 2.*ChampionAnn18.6 pts/);
  });

  await step(
    "a score takes two digits, a drawn cup match asks who goes through, and a question gives points",
    async () => {
      const cup = {
        competition: "Cup",
        round: "Semi-finals",
        stage: "knockOut",
        markets: LEAGUE[0]!.markets!,
      } as const;
      const question: Partial<NewFixture> = {
        name: "Who wins the cup?",
        participants: ["Spain", "France", "Italy", "England"],
        markets: [{ type: "outright", pricing: { odds: [3, 4, 4, 4], margin: 20_000 } }],
      };
      const fixtures = [
        matchOf("Spain", "France", cup),
        matchOf("Italy", "England", cup),
        matchOf("", "", question),
      ];
      await offer(fixtures);
      await ann.goto("/");
      await textOf("new-season").toMatch(/^Season 2 has begun\..* If you had made some, they were cleared/);
      await ann.locator("#pick-11").getByText("The result after 90 minutes counts.").waitFor();
      await ann.getByLabel("Spain score").tap();
      await ann.keyboard.type("2111");
      await textOf("round-status").toMatch(/^1 of 2 saved · 1 to pick/);
      await ann.getByRole("button", { name: "England", exact: true }).tap();
      await ann.getByRole("combobox", { name: "Who wins the cup?" }).selectOption("1");
      await textOf("round-status").toMatch(/^2 of 2 saved · ★/);
      await ann.reload();
      await textOf("round-status").toMatch(/^2 of 2 saved/);
      expect(await ann.getByTestId("new-season").count()).toBe(0);
      await look("cup");
      await begin(fixtures);
      await finish(11, { score: [1, 0] });
      await finish(12, { score: [1, 1], scoreAfterOvertime: [2, 2], winner: 2 });
      await finish(13, { order: [[1]] });
      await textOf("round-winner").toBe("Ann won Semi-finals 10 pts");
      await textOf("season").toContain("15 pts");
      const ending =
        "The 1–1 after 90 minutes counts. 2–2 after extra time, England went through on penalties.";
      await ann.locator("#pick-12").getByText(ending).waitFor();
      await textOf("grid").toContain(`Italy – England: ${ending}`);
      expect(await ann.locator("#pick-12 .score").textContent()).toBe("1 1 ");
      const answer = ann.locator("#pick-13 .pick-mark .cut");
      expect(await answer.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
      await picture("cup-over");
      const spanish = await suite.open("/matches/12", {
        ...PHONE,
        locale: "es-ES",
        storageState: await ann.context().storageState(),
      });
      const sign = spanish.locator("#pick-12 .pick-mark .cut");
      expect((await sign.boundingBox())!.height, "a picked score takes one line").toBeLessThan(24);
      await spanish.close();
      await ann.getByText("Who picked what").tap();
      await ann.locator("details").getByRole("cell", { name: "Spain 5 pts" }).waitFor();
    },
  );

  await step("the organiser corrects who went through, from the match's own page", async () => {
    await admin.goto("/matches/12");
    await admin.getByRole("link", { name: "Edit result or start" }).click();
    await admin
      .getByRole("listitem", { name: "Italy – England" })
      .getByLabel("Who went through?")
      .selectOption("Italy");
    await admin.getByRole("button", { name: "Save", exact: true }).click();
    await textOf("round-winner").toBe("Ann won Semi-finals 9 pts");
    await textOf("round").toContain(
      "Previous result: 1–1 after 90 minutes, 2–2 after extra time, England went through on penalties.",
    );
    await ann.locator("#pick-12 .pick-mark.near").waitFor();
  });

  await step(
    "a side that has won in extra time need not be named, and to name it is no correction",
    async () => {
      const correct = async (more: object) => {
        const facts = { state: "final", score: [1, 1], scoreAfterOvertime: [2, 1], partial: true, ...more };
        const { previewHash } = await call<{ previewHash: string }>(
          "POST",
          "/api/fixtures/12/facts/preview",
          { facts },
        );
        await call("POST", "/api/fixtures/12/facts", { facts, previewHash, reason: "The match report" });
      };
      await correct({});
      await admin.goto("/admin/club?match=12");
      const row = admin.getByRole("listitem", { name: "Italy – England" });
      await row.getByText("2–1 after extra time").waitFor();
      expect(await row.getByLabel("Who went through?").inputValue()).toBe("1");
      await correct({ winner: 1 });
      await ann.reload();
      await textOf("round").toContain("Previous result: 1–1 after 90 minutes, 2–2 after extra time, Italy");
    },
  );

  await step(
    "a match that is postponed after its start stays in sight, and says who has changed a pick since",
    async () => {
      const final = matchOf("Spain", "Italy", { competition: "Cup", round: "Final" });
      await offer([final]);
      await suite.callAs("ann")("POST", "/api/fixtures/14/pick", { score: [3, 0] });
      await begin([final]);
      await admin.goto("/admin/club?match=14");
      for (const place of [admin.getByRole("listitem", { name: "Spain – Italy" }), admin.getByRole("dialog")])
        await place.getByRole("button", { name: "Postpone" }).click();
      await textOf("moved").toMatch(/Postponed 3–0.*may have seen each other’s picks/);
      await offer([final]);
      await suite.callAs("ben")("POST", "/api/fixtures/14/pick", { score: [3, 0] });
      await ann.reload();
      await textOf("round").toContain("Pick or joker changed since then: Ben.");
    },
  );
});
