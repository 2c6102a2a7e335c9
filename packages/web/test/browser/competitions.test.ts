// An organiser chooses a competition from the list, and later plays one from a file. The services are a stand-in.
// With QUORUMBOOK_PICTURES=FOLDER it also writes the picture of the list for the club's guide.
import { once } from "node:events";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import type { Fixture, RouteAnswer } from "@quorumbook/client";
import { waitFor } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { afterAll, expect, test } from "vitest";
import { shrinkPng } from "../screenshots/shrink-png.ts";
import { inAllLooks } from "./support/axe.ts";
import { PASSWORD } from "./support/browser.ts";
import { importMatches, inHours } from "./support/matches.ts";
import { startSuite, step } from "./support/suite.ts";

const KEY = "the-right-key-4711";
const RULES = { payments: "none", table: true, points: { pick: "score" }, sideBets: false };

function cupOf(name: string, firstDay: number, teams: readonly string[]) {
  const row = (days: number, round: string, team1: string, team2: string, group?: string) => {
    const date = inHours(24 * (firstDay + days)).slice(0, 10);
    return { round, date, time: "18:00 UTC+0", team1, team2, group };
  };
  const groups = ["A", "B"].flatMap((letter, group) =>
    [0, 1, 2].map((at) =>
      row(
        2 * at + group,
        `Matchday ${at + 1}`,
        teams[3 * group + at]!,
        teams[3 * group + ((at + 1) % 3)]!,
        `Group ${letter}`,
      ),
    ),
  );
  return {
    name,
    matches: [
      ...groups,
      row(7, "Semi-final", "1A", "2B"),
      row(8, "Semi-final", "1B", "2A"),
      row(9, "Final", "W7", "W8"),
    ],
  };
}

const asked: string[] = [];
const services = createServer(({ url = "", headers }, response) => {
  asked.push(url);
  const send = (status: number, body: object) => response.writeHead(status).end(JSON.stringify(body));
  const sides = { homeTeam: { name: "Port" }, awayTeam: { name: "Vale" } };
  const league = {
    competition: { name: "League" },
    matches: [{ id: 1, utcDate: `${inHours(72).slice(0, 13)}:00:00Z`, status: "TIMED", ...sides }],
  };
  const cup = cupOf("Nations Cup", 30, "Quay Ridge Mill Bridge Hill Moor".split(" "));
  if (url.endsWith("worldcup.json")) return send(200, cup);
  if (url.includes("/WC/")) {
    const matches = [cup.matches[0]!, cup.matches[3]!].map(({ date, team1, team2 }, at) => ({
      id: 100 + at,
      utcDate: `${date}T18:00:00Z`,
      status: "TIMED",
      homeTeam: { name: team1 },
      awayTeam: { name: team2 === "Hill" ? "Summit" : team2 },
    }));
    return send(200, { competition: { name: "Global Trophy" }, matches });
  }
  if (!url.startsWith("/v4/")) return send(404, {});
  return headers["x-auth-token"] === KEY
    ? send(200, league)
    : send(400, { message: "The token is invalid." });
});
afterAll(() => services.close().closeAllConnections());

let folder = "";
const suite = startSuite({
  nodes: 1,
  async settings(_origin, data) {
    folder = data;
    await once(services.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(services.address() as AddressInfo).port}`;
    return {
      QUORUMBOOK_RULES: JSON.stringify(RULES),
      QUORUMBOOK_OPENFOOTBALL_URL: `${url}/openfootball/football.json/master`,
      QUORUMBOOK_FOOTBALL_DATA_URL: url,
    };
  },
});
const { call } = suite;
const press = (within: Pick<Page, "getByRole">, name: string | RegExp) =>
  within.getByRole("button", { name, exact: true }).click();
const fixtures = async () => (await call<{ items: Fixture[] }>("GET", "/api/fixtures?limit=50")).items;
const reports = async () =>
  (await call<RouteAnswer<"GET /api/admin/feeds">>("GET", "/api/admin/feeds")).items;

test("an organiser chooses a competition, and is done", { timeout: 600_000 }, async () => {
  const { admin } = suite;
  const dialog = admin.getByRole("dialog");

  await step("three presses bring a whole tournament that is a month away", async () => {
    await admin.goto("/admin/club");
    await press(admin, "Choose a competition");
    expect(await inAllLooks(admin)).toEqual([]);
    const pictures = process.env["QUORUMBOOK_PICTURES"];
    if (pictures !== undefined)
      writeFileSync(join(pictures, "club-competitions.png"), shrinkPng(await dialog.screenshot()));
    expect(asked).toEqual([]);
    await press(dialog, /^World Cup \d+\. No key needed/);
    await dialog.getByText("6 matches to play, with 6 teams. 3 more follow").waitFor();
    expect(await inAllLooks(admin)).toEqual([]);
    expect(await fixtures()).toEqual([]);
    await press(dialog, "Follow this competition");
    await admin.getByText("6 matches to play in Nations Cup.").waitFor();
    await admin.getByTestId("followed").getByText("Last updated").waitFor();
    await admin.getByTestId("awaited").getByText("3 matches wait for their teams").waitFor();
    await admin.getByTestId("awaited").getByText("Each is added by itself").waitFor();
    expect(await inAllLooks(admin)).toEqual([]);
  });

  await step("it says why there are no matches, and keeps a key to itself", async () => {
    await press(admin, "Add a competition");
    await press(dialog, /^Premier League\. No key needed/);
    await dialog.getByText("has not published this season").waitFor();
    await press(dialog, "Back");
    await press(dialog, /^Premier League\. Needs a free key/);
    await dialog.getByLabel("Your key").fill("wrong");
    await press(dialog, "Show matches");
    await dialog.getByText("does not accept this key").waitFor();
    await dialog.getByLabel("Your key").fill(` ${KEY} `);
    await press(dialog, "Show matches");
    await press(dialog, "Follow this competition");
    await admin.getByText("7 matches to play").waitFor();
    const answers = await Promise.all(
      ["competitions", "site", "audit"].map((path) => call("GET", `/api/auth/${path}`)),
    );
    const logs = globSync(join(folder, "**/logs/*.log")).map((file) => readFileSync(file, "utf8"));
    expect(logs.join()).toContain("football-data:PL");
    expect(JSON.stringify([answers, logs])).not.toContain(KEY);
    expect(JSON.stringify(answers[0])).not.toContain("127.0.0.1");
    await expect(call("POST", "/api/auth/competitions", { follow: "openfootball:other" })).rejects.toThrow(
      /on the list/,
    );
  });

  await step("the feed's account is no member, and the feed resumes once it is enabled again", async () => {
    // A person may have such a name.
    await call("POST", "/api/auth/register", { username: "feeds.abcd", password: PASSWORD });
    await admin.reload();
    await admin.getByText("Still to pick: 1 of 1 member").waitFor();
    await admin.goto("/admin/customers");
    await admin.getByTestId("members").getByText("feeds.abcd").waitFor();
    expect(await admin.getByTestId("members").getByRole("link").count()).toBe(2);
    await admin.getByTestId("feed-accounts").getByRole("link").click();
    const block = async (isBlocked: boolean) => {
      await press(admin, "Edit access");
      await dialog.getByText("no new matches, start times or results arrive").waitFor();
      await dialog.getByLabel("Block user").setChecked(isBlocked);
      await press(dialog, "Save");
      await dialog.waitFor({ state: "hidden" });
    };
    await block(true);
    await admin.goto("/admin/club");
    await admin.getByText("account is blocked").waitFor();
    await admin.getByRole("link", { name: "Open the account" }).click();
    const [before] = await reports();
    await block(false);
    await waitFor(
      "the feed has resumed",
      async () => (await reports())[0]?.lastSuccessAt !== before?.lastSuccessAt,
    );

    const keys = async () => (await call<RouteAnswer<"GET /api/auth/keys">>("GET", "/api/auth/keys")).items;
    await call("DELETE", `/api/auth/keys/${(await keys())[0]?.id}`);
    await admin.goto("/admin/club");
    await admin.getByText("API key has been revoked").waitFor();
    await admin.getByRole("link", { name: "Open the account" }).click();
    await block(true);
    expect(await keys()).toEqual([]);
    const [halted] = await reports();
    await block(false);
    await waitFor(
      "the feed has resumed again",
      async () => (await reports())[0]?.lastSuccessAt !== halted?.lastSuccessAt,
    );
  });

  await step("a question offers the teams whose matches the book lacks, and can be withdrawn", async () => {
    const outline = {
      competition: "League",
      feed: null,
      teams: ["Port", "Vale", "Dale", "Glen"],
      awaited: [],
      endsAt: inHours(999),
    };
    await admin.goto("/admin/club");
    await expect
      .poll(async () => (await reports()).every(({ nextAt }) => nextAt! > inHours(0.1)), { timeout: 60_000 })
      .toBe(true);
    await call("PUT", "/api/auth/competitions/outline", outline);
    await admin.reload();
    await admin.locator(".club-settings > summary").click();
    await press(admin, "Ask a question");
    await dialog.getByText("all 4 teams").waitFor();
    await press(dialog, "Ask a question");
    await press(admin, "Withdraw");
    await press(dialog, "Withdraw question");
    // A page that is left before the response reports the outcome on the next one, and names the question there.
    await admin.getByText("The question is withdrawn.").waitFor();
    await expect
      .poll(async () => (await fixtures()).find(({ participants }) => participants.length === 4)?.state)
      .toBe("abandoned");
    await admin.goto("/");
    await admin.getByTestId("round").locator(".matches").first().waitFor();
    expect(await admin.getByText("Who will win").count()).toBe(0);
    await admin.goto("/admin/club");
  });

  await step("stopping keeps the matches open, and the check waits for no report", async () => {
    const match = (await fixtures()).find(({ name }) => name === "Quay – Ridge")!;
    const pick = (score: number[]) =>
      suite.callAs("feeds.abcd")("POST", `/api/fixtures/${match.id}/pick`, { score });
    await pick([1, 0]);
    await press(admin.getByTestId("followed").filter({ hasText: "World Cup" }), "Stop");
    await press(dialog, "Stop");
    await waitFor("the feed has stopped", async () => (await reports())[0]?.nextAt === null);
    expect((await fixtures()).find(({ id }) => id === match.id)).toEqual(match);
    await pick([2, 0]);
    await admin.getByTestId("awaited").getByText("Import the list again once it names them").waitFor();
  });

  await step("another service takes over the competition, and Club says which names wait", async () => {
    const before = (await fixtures()).length;
    await press(admin, "Add a competition");
    await press(dialog, /^World Cup \d+\. Uses your free key/);
    await press(dialog, "Follow this competition");
    await admin.getByTestId("followed").getByText("the source has Bridge – Summit").waitFor();
    const all = await fixtures();
    expect(all.find(({ name }) => name === "Quay – Ridge")?.feed?.name).toBe("football-data:WC");
    expect(all).toHaveLength(before);
  });
});

test("with a file, Club asks for the list again, and one import takes its results too", {
  timeout: 600_000,
}, async () => {
  const { admin } = suite;
  const dialog = admin.getByRole("dialog");
  const cup = cupOf("Old Cup", -5, "Ash Birch Cedar Elm Fir Oak".split(" "));
  const upload = (json: object) =>
    dialog.locator("[type=file]").setInputFiles({
      name: "cup.json",
      mimeType: "application/json",
      buffer: Buffer.from(JSON.stringify(json)),
    });
  const dated = (startsAt: string) => ({
    date: startsAt.slice(0, 10),
    time: `${startsAt.slice(11, 16)} UTC+0`,
  });
  const withLast = (more: object) => ({
    ...cup,
    matches: cup.matches.map((match, at) => (at === 5 ? { ...match, ...more } : match)),
  });
  await admin.goto("/admin/club#settings");
  await press(admin.locator(".club-settings"), "Import matches");
  await upload(withLast(dated(inHours(1))));
  await press(dialog, "Import 1 match");
  const notice = admin.getByTestId("awaited").filter({ hasText: "Old Cup" });
  await notice.getByText("3 matches wait for their teams").waitFor();
  await notice.getByText("Import the newest list now").waitFor();

  const { ref, competition, participants, id } = (await fixtures()).find(({ name }) => name === "Oak – Elm")!;
  const startsAt = `${inHours(-3).slice(0, 16)}:00.000Z`;
  await importMatches(call, [{ ref, competition, participants, startsAt }]);
  const newer = withLast({ ...dated(startsAt), score: { ft: [2, 1], ht: [1, 0] } });
  Object.assign(newer.matches[6]!, { team1: "Ash", team2: "Oak" });
  await press(notice, "Import the list again");
  await upload(newer);
  await dialog.getByTestId("import-preview").getByText("final 2-1").waitFor();
  await dialog.getByLabel("Also take the results").uncheck();
  await dialog.getByRole("button", { name: "Import 1 match", exact: true }).waitFor();
  await dialog.getByLabel("Also take the results").check();
  await press(dialog, "Import 1 match and 1 result");
  await dialog.waitFor({ state: "hidden" });
  await notice.getByText("2 matches wait for their teams").waitFor();
  expect(await call("GET", `/api/fixtures/${id}`)).toMatchObject({ facts: { score: [2, 1] } });
});

test("Club asks for the answer to a question once its competition has no match left", async () => {
  const { admin } = suite;
  const question = {
    ref: "winner",
    name: "Who wins?",
    competition: "Past Cup",
    participants: ["Ash", "Elm", "Oak"],
  };
  await importMatches(call, [{ ...question, startsAt: inHours(1) }]);
  await importMatches(call, [{ ...question, startsAt: inHours(-1) }]);
  await admin.goto("/admin/club");
  const due = admin.getByTestId("due-questions");
  await press(due, "Enter answer");
  await admin.getByLabel("Correct answer").selectOption("Elm");
  await press(admin.getByRole("dialog"), "Enter answer");
  await due.waitFor({ state: "hidden" });
});
