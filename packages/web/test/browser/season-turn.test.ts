// An organiser answers an import's questions, repairs a wrong competition, and turns the season, on a phone.
import type { Fixture } from "@quorumbook/client";
import { beforeAll, expect, test } from "vitest";
import { onPhone } from "./support/axe.ts";
import { PASSWORD, PHONE } from "./support/browser.ts";
import { importMatches, inHours, matchOf } from "./support/matches.ts";
import { resize } from "./support/resize.ts";
import { startSuite, step } from "./support/suite.ts";

const RULES = { payments: "none", table: true, points: {}, sideBets: false };
const suite = startSuite({ nodes: 1, settings: async () => ({ QUORUMBOOK_RULES: JSON.stringify(RULES) }) });
const { call } = suite;
const markets = [{ type: "1x2" as const, pricing: { odds: [2, 3.5, 3.8], margin: 20_000 } }];
const inRound1 = (home: string, away: string, competition: string, hours: number) =>
  matchOf(home, away, { markets, competition, round: "Round 1", startsAt: inHours(hours) });
const FIRST = [inRound1("Hill", "Vale", "League 2026", 1), inRound1("Port", "Mill", "League 2026", 1)];
const read = async (q: string) =>
  (await call<{ items: Fixture[] }>("GET", `/api/fixtures?q=${q}`)).items.at(-1)!;
const press = (name: string) => suite.admin.getByRole("button", { name, exact: true }).last().click();

async function look(name: string): Promise<void> {
  const folder = process.env["QUORUMBOOK_PICTURES"];
  if (folder !== undefined) await suite.admin.screenshot({ path: `${folder}/turn-${name}.png` });
  expect.soft(await onPhone(suite.admin), name).toEqual([]);
}

beforeAll(async () => {
  await importMatches(call, FIRST);
  await call("POST", "/api/auth/register", { username: "ann", password: PASSWORD });
  for (const id of [1, 2]) await suite.callAs("ann")("POST", `/api/fixtures/${id}/pick`, { winner: 0 });
  await importMatches(
    call,
    FIRST.map((match) => ({ ...match, startsAt: inHours(0) })),
  );
  await call("POST", "/api/fixtures/1/facts", { facts: { state: "final", score: [2, 1] } });
  await resize(suite.admin, PHONE.viewport);
});

test("a club gets its imports right, and reaches its next season", { timeout: 600_000 }, async () => {
  const { admin } = suite;
  const dialog = admin.getByRole("dialog");

  await step("an import asks about a cup's ties, and about rows of the league's teams", async () => {
    await admin.goto("/admin/club#settings");
    await press("Import matches");
    const paste = (...rows: string[]) => dialog.getByLabel("Paste spreadsheet rows").fill(rows.join("\n"));
    await paste(
      "sport,competition,round,start,home,away",
      `football,Town Cup,Semi-final,${inHours(90)},Ash,Elm`,
    );
    const ties = dialog.getByLabel("Are these cup ties single matches?");
    await ties.waitFor();
    await expect.poll(() => dialog.getByRole("button", { name: "Import 1 match" }).isDisabled()).toBe(true);
    await ties.selectOption("single");
    await expect.poll(() => dialog.getByRole("button", { name: "Import 1 match" }).isEnabled()).toBe(true);
    await paste(
      "sport,start,home,away",
      `football,${inHours(170)},Hill,Port`,
      `football,${inHours(170)},Vale,Mill`,
    );
    await dialog.getByLabel("Are these matches part of League 2026?").selectOption({ index: 2 });
    await dialog.getByTestId("import-preview").waitFor();
    await look("question");
    await press("Import 2 matches");
    await dialog.waitFor({ state: "detached" });
    expect(await read("Hill Port")).toMatchObject({ competition: "Matches", round: "Round 1" });
  });

  await step("matches move to the league, but not into a round that their teams have played", async () => {
    await admin.goto(`/admin/club?match=${(await read("Hill Port")).id}`);
    await admin
      .getByRole("listitem", { name: "Hill – Port" })
      .getByRole("button", { name: "More actions" })
      .click();
    await press("Move to another competition");
    await dialog.locator("[name=competition]").fill("League 2026");
    await dialog.getByLabel(/^Also move/).check();
    await dialog.locator("[type=submit]").click();
    await dialog.getByText("Hill has already played in Round 1 of League 2026.").waitFor();
    await look("move");
    await dialog.locator("[name=round]").fill("Round 2");
    await dialog.locator("[type=submit]").click();
    await dialog.waitFor({ state: "detached" });
    for (const q of ["Hill Port", "Vale Mill"]) {
      const moved = await read(q);
      expect(moved).toMatchObject({ competition: "League 2026", round: "Round 2" });
      await call("POST", `/api/fixtures/${moved.id}/facts`, { facts: { state: "abandoned" } });
    }
  });

  await step(
    "the prompt says that picks stay, and the new season opens while an old result is missing",
    async () => {
      await importMatches(call, [inRound1("Mill", "Hill", "League 2027", 2_000)]);
      await admin.goto("/admin/club");
      await admin.getByTestId("season-turn").getByText("Picks on matches that have not begun stay").waitFor();
      await look("prompt");
      await admin.getByTestId("season-turn").getByRole("button", { name: "Start season 2" }).click();
      await dialog.getByText("will still count for season 1").waitFor();
      await press("Start the season");
      const rows = (name: string) => admin.getByRole("listitem", { name });
      await rows("Mill – Hill").waitFor();
      await admin.reload();
      await rows("Mill – Hill").waitFor();
      await rows("Port – Mill").waitFor();
      await look("new-season");
      await admin.goto("/admin/club?match=2");
      await admin.getByRole("link", { name: /Go to season 2/ }).click();
      await rows("Mill – Hill").waitFor();
    },
  );
});
