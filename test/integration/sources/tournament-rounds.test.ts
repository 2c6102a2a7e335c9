// A tournament whose source calls each day a round.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Feed, SERVICES } from "@quorumbook/sources";
import { newFolder } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { BEGIN, bookOnAClock, DAY, HOUR } from "./book-on-a-clock.ts";
import { localService } from "./local-service.ts";

const dateOf = (day: number) => new Date(BEGIN + day * DAY).toISOString().slice(0, 10);
const GROUPS = { A: ["Spain", "Japan", "Ghana", "Peru"], B: ["Brazil", "Iran", "Mali", "Wales"] };

/** Two matches a day, on every third day. */
function worldCup() {
  const inGroups = ["01 23", "02 13", "03 12"]
    .flatMap((pairs) => Object.entries(GROUPS).map(([group, teams]) => ({ pairs, group, teams })))
    .flatMap(({ pairs, group, teams }, day) =>
      pairs.split(" ").map((pair, place) => ({
        round: `Matchday ${day + 1}`,
        date: dateOf(2 + 3 * day),
        time: `${14 + 3 * place}:00 UTC+0`,
        team1: teams[Number(pair[0])],
        team2: teams[Number(pair[1])],
        group: `Group ${group}`,
      })),
    );
  const later = [
    ["Semi-final", 21, "1A", "2B"],
    ["Semi-final", 22, "1B", "2A"],
    ["Final", 25, "W13", "W14"],
  ].map(([round, day, team1, team2]) => ({
    round,
    date: dateOf(Number(day)),
    time: "18:00 UTC+0",
    team1,
    team2,
  }));
  return { name: "World Cup", matches: [...inGroups, ...later] as Record<string, unknown>[] };
}

async function roundsIn({ commands }: Awaited<ReturnType<typeof bookOnAClock>>) {
  const answer = await commands.fixtures({});
  const fixtures = answer.ok ? answer.value.items : [];
  return Object.fromEntries(
    Array.from(
      Map.groupBy(fixtures, ({ round }) => round),
      ([round, all]) => [round, all.length],
    ),
  );
}

const THREE_ROUNDS = { "Round 1": 4, "Round 2": 4, "Round 3": 4 };

test("later imports and results keep the grouping, and find a match that has moved to another day", async () => {
  await using book = await bookOnAClock();
  const [cup, file] = [worldCup(), join(newFolder(), "worldcup.json")];
  const send = async (command: string, ...flags: string[]) => {
    writeFileSync(file, JSON.stringify(cup));
    const { out } = await book.run([command, file, "--dry-run", ...flags]);
    await book.run([command, file, "--yes", ...flags]);
    return out;
  };
  expect(await send("import", "--tournament-rounds")).toContain("3 matches wait for their teams.");
  expect(await roundsIn(book)).toEqual(THREE_ROUNDS);

  Object.assign(cup.matches[0]!, { round: "Matchday 2", date: dateOf(5) });
  Object.assign(cup.matches[12]!, { team1: "Spain", team2: "Iran" });
  expect(await send("import")).toContain("its start moves from");
  expect(await roundsIn(book)).toEqual({ ...THREE_ROUNDS, "Semi-final": 1 });

  book.advance(7 * DAY);
  Object.assign(cup.matches[1]!, { round: "Matchday 3", date: dateOf(6), score: { ft: [0, 0] } });
  expect(await send("scores")).not.toContain("the book does not have");
  expect((await book.fixture({ q: "Ghana Peru" })).round).toBe("Round 1");
});

test("without the choice, and with --number-rounds, the source's rounds stay, also at a later choice", async () => {
  await using book = await bookOnAClock();
  const file = join(newFolder(), "worldcup.json");
  writeFileSync(file, JSON.stringify(worldCup()));
  const days = Object.fromEntries([1, 2, 3, 4, 5, 6].map((day) => [`Matchday ${day}`, 2]));
  for (const flag of ["--number-rounds", "--tournament-rounds"]) {
    await book.run(["import", file, "--yes", flag]);
    expect(await roundsIn(book)).toEqual(days);
  }
});

test("a feed keeps the grouping for the matches that it offers later, even without the choice", async () => {
  await using book = await bookOnAClock();
  using service = await localService(() => ({ body: worldCup() }));
  const follow = async (tournamentRounds: boolean) => {
    const feed = new Feed(book.commands, {
      service: SERVICES.find(({ name }) => name === "openfootball")!,
      competition: "2026/worldcup",
      url: `${service.url}/football.json/master`,
      days: 6,
      inPlay: false,
      tournamentRounds,
      say: () => undefined,
      now: Date.now,
    });
    expect((await feed.round()).error).toBeUndefined();
  };
  await follow(true);
  expect(await roundsIn(book)).toEqual({ "Round 1": 4 });
  for (let times = 0; times < 3; times++) {
    book.advance(5 * DAY + HOUR);
    await follow(false);
  }
  expect(await roundsIn(book)).toEqual(THREE_ROUNDS);
});

test.each([[[]], [["--skip-blind-prices"]]])(
  "a file's fuller results agree with those that were typed (%j)",
  async (flags) => {
    await using book = await bookOnAClock();
    const [cup, file] = [worldCup(), join(newFolder(), "worldcup.json")];
    Object.assign(cup.matches[14]!, { team1: "Spain", team2: "Iran" });
    writeFileSync(file, JSON.stringify(cup));
    await book.run(["import", file, "--yes", ...flags]);
    book.advance(26 * DAY);
    const [first, final] = [
      await book.fixture({ q: "Spain Japan" }),
      await book.fixture({ q: "Spain Iran" }),
    ];
    for (const [{ id }, facts] of [
      [first, { score: [2, 0] }],
      [final, { score: [0, 0], winner: 1 }],
    ] as const) {
      const typed = { state: "final", partial: true, ...facts } as never;
      expect(await book.commands.recordFacts(id, typed, {}, `typed-result-${id}`)).toMatchObject({
        ok: true,
      });
    }

    cup.matches[0]!["score"] = { ft: [2, 0], ht: [1, 0] };
    cup.matches[14]!["score"] = { ft: [0, 0], ht: [0, 0], et: [1, 0] };
    writeFileSync(file, JSON.stringify(cup));
    const { out, error } = await book.run(["scores", file, "--yes"]);
    expect(error).toBeUndefined();
    expect(out).toContain("Results recorded");
    expect((await book.fixture({ q: "Spain Iran" })).facts).toMatchObject({ score: [0, 0], winner: 1 });
  },
);
