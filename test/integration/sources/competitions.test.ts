// Knock-out matches and guessed prices, from a source to the markets.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Feed, SERVICES } from "@quorumbook/sources";
import { newFolder } from "@quorumbook/test-support";
import { BEGIN, bookOnAClock, DAY, HOUR } from "./book-on-a-clock.ts";
import { localService } from "./local-service.ts";

const day = (days: number) => new Date(BEGIN + days * DAY).toISOString();

async function desk() {
  const book = await bookOnAClock();
  const file = join(newFolder("competitions"), "plan");
  const run = async (words: string[]) => {
    const { error, out } = await book.run(words);
    expect(error, out).toBeUndefined();
    await book.node.catchUp();
    return out;
  };
  /** @returns the preview */
  const send = async (command: string, rows: string[], ...flags: string[]) => {
    writeFileSync(file, rows.join("\n"));
    const preview = await run([command, file, "--dry-run", ...flags]);
    await run([command, file, "--yes", ...flags]);
    return preview;
  };
  const oddsOf = async (q: string) => (await book.fixture({ q })).games[0]!.outcomes.map(({ odds }) => odds!);
  const winnerOf = async (q: string) =>
    (await book.fixture({ q })).games.find(({ type }) => type === "winner");
  const fixtureOf = async (id: number) => {
    const answer = await book.commands.fixture(id);
    if (!answer.ok) throw new Error(`no fixture ${id}`);
    return answer.value;
  };
  return { ...book, fixtureOf, run, send, oddsOf, winnerOf };
}

test("a feed opens and settles who goes through, after two legs and in a final", async () => {
  await using book = await desk();
  const match = (round: string, days: number, team1: string, team2: string) => ({
    round,
    date: day(days).slice(0, 10),
    time: "12:00 UTC+0",
    team1,
    team2,
  });
  const matches = [
    match("Semi-final", 1, "East", "West"),
    match("Semi-final", 3, "West", "East"),
    match("Final", 5, "North", "Galip 1"),
  ];
  using service = await localService(({ pathname }) =>
    pathname === "/worldcup.json/master/2026/worldcup.json" ? { body: { name: "Cup", matches } } : undefined,
  );
  const follower = new Feed(book.commands, {
    service: SERVICES.find(({ name }) => name === "openfootball")!,
    competition: "2026/worldcup",
    url: `${service.url}/football.json/master`,
    days: 14,
    inPlay: false,
    say: () => undefined,
    now: Date.now,
  });
  const feed = async () => {
    book.advance(HOUR);
    expect((await follower.round()).error).toBeUndefined();
  };
  const play = async (at: number, score: object) => {
    book.advance(2 * DAY);
    Object.assign(matches[at]!, { score: { ht: [0, 0], ...score } });
    // A result counts once the source repeats it, and prices follow in the round after that.
    for (let round = 0; round < 3; round++) await feed();
  };
  await feed();
  await expect(book.fixture({ q: "North" })).rejects.toThrow("no fixture");
  expect(await book.winnerOf("West")).toBeUndefined();
  await play(0, { ft: [2, 0] });
  const [west, east] = (await book.winnerOf("West"))!.outcomes;
  expect(west!.odds).toBeGreaterThan(3 * east!.odds!);
  matches[2]!.team2 = "East";
  await play(1, { ft: [2, 0], et: [2, 0] });
  Object.assign(matches[1]!, { score: { ft: [2, 0], et: [2, 0], p: [3, 4] } });
  for (let round = 0; round < 2; round++) await feed();
  expect((await book.winnerOf("West"))?.grades).toEqual(["lost", "won"]);
  await play(2, { ft: [0, 0], et: [1, 0] });
  expect((await book.winnerOf("North"))?.grades).toEqual(["won", "lost"]);
  expect((await book.fixture({ q: "North" })).games[0]?.grades).toEqual(["lost", "won", "lost"]);
});

test("a match that is listed alone decides who goes through only if its sheet says so, and until a second leg appears", async () => {
  await using book = await desk();
  const [header, first] = ["league,round,start,home,away,stage", `Cup,Semi-final,${day(1)},East,West`];
  const firstLeg = async () => (await book.fixtureOf(1)).games.find(({ type }) => type === "winner");
  expect(await book.send("import", [header, first])).toContain("it may be one of two legs");
  expect(await firstLeg()).toBeUndefined();
  await book.send("import", [header, `${first},knockOut`]);
  await book.send("import", [header, first]);
  expect((await book.fixtureOf(1)).stage).toBe("knockOut");

  const second = `Cup,Semi-final,${day(8)},West,East`;
  expect(await book.send("import", [header, second])).toContain("Void that market");
  await book.send("import", [header, first, second]);
  book.advance(2 * DAY);
  await book.send("scores", [`${header},score`, `${first},,1-0`], "--regular-time");
  expect((await firstLeg())?.status).toBe("closed");
});

test("a sheet's winner of the second leg does not decide a level tie", async () => {
  await using book = await desk();
  const header = "league,round,start,home,away,score,winner,aet";
  const [first, second] = [`Cup,Final,${day(1)},East,West`, `Cup,Final,${day(3)},West,East`];
  await book.send("import", [header, first, second]);
  book.advance(2 * DAY);
  await book.send("scores", [header, `${first},1-0,East`]);
  await book.send("import", [header, second]);
  book.advance(2 * DAY);
  await book.send("scores", [header, `${second},1-0,West`]);
  const { ref, lacking } = await book.fixtureOf(2);
  expect(lacking).toMatchObject([{ lacks: "winner" }]);
  await book.run(["score", ref, "1-0", "--winner", "away", "--yes"]);
  expect((await book.winnerOf("West"))?.grades).toEqual(["lost", "won"]);
});

test("a stand-in that no plan has shown gives its fixture to the real side", async () => {
  await using book = await desk();
  const calendar = (title: string) => [
    "BEGIN:VCALENDAR",
    "BEGIN:VEVENT",
    "UID:7",
    "DTSTART:20261201T180000Z",
    `SUMMARY:${title}`,
    "END:VEVENT",
    "END:VCALENDAR",
  ];
  await book.send("import", calendar("Galip 1 v Galip 2"));
  await book.send("import", calendar("North v South"));
  expect(await book.fixture({ q: "North" })).toMatchObject({
    id: 1,
    teams: [{ name: "North" }, { name: "South" }],
  });
});

test.each(["football", "basketball"])(
  "guessed prices of %s follow results of other competitions, and ratings",
  async (sport) => {
    await using book = await desk();
    const send = (command: string, rows: string[]) => book.send(command, rows, "--sport", sport);
    const plan = ["league,start,home,away,neutral", `Shield,${day(5)},North,South,yes`];
    await send("import", plan);
    const [even, other] = [(await book.oddsOf("Shield"))[0]!, (await book.oddsOf("Shield")).at(-1)];
    expect(even).toBe(other);
    await send("import", ["id,league,start,home,away", `f,Friendly,${day(1)},North,East`]);
    book.advance(DAY + 4 * HOUR);
    await book.run(["score", "f", "4-0", "--yes"]);
    expect(await send("import", plan)).not.toContain("--update-prices");
    expect((await book.oddsOf("Shield"))[0]).toBeLessThan(even);
    expect((await book.fixture({ q: "Shield" })).guess).toEqual({ unknownSides: [2] });
    expect(await send("ratings", ["team,rating", "South,1900"])).toContain("not in the file: North");
    await send("import", plan);
    expect((await book.oddsOf("Shield"))[0]).toBeGreaterThan(2 * even);
    expect((await book.fixture({ q: "Shield" })).guess).toEqual({ unknownSides: [] });
    expect(await send("import", plan)).toContain("1 same");
  },
);

test("a guess never replaces a trader's price, and the rule against guesses stops only the others", async () => {
  await using book = await desk();
  const send = (command: string, rows: string[], ...flags: string[]) =>
    book.send(command, rows, "--sport", "handball", ...flags);
  const plan = ["league,start,home,away", `League,${day(5)},North,South`];
  const games = async () => (await book.fixture({ q: "North" })).games;
  await send("import", plan);
  const [result, winner] = await games();
  const price = (id: number, odds: number[]) =>
    book.commands.call("PUT /api/games/:id/prices", { params: { id }, body: { odds } });
  await price(result!.id, [2, 8, 2.2]);
  await send("ratings", ["date,home,away,score", "2026-01-10,North,South,20-30"]);
  await send("import", plan, "--update-prices");
  expect(await book.oddsOf("North")).toEqual([2, 8, 2.2]);
  expect((await games())[1]!.outcomes[0]!.odds).toBeGreaterThan(winner!.outcomes[0]!.odds!);
  await book.commands.call("PUT /api/admin/rules", {
    body: { refuseGuessedPrices: true, reason: "Real money" },
  });
  expect((await games()).map(({ status }) => status)).toEqual(["open", "suspended"]);
  await price(winner!.id, [1.8, 2]);
  expect((await games())[1]?.status).toBe("open");
  expect((await book.fixture({ q: "North" })).guess).toBeUndefined();
});
