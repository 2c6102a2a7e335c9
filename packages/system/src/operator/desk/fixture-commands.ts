// The commands of a match day: import, list, stop and settle fixtures.
import type { Command } from "commander";
import type { Fixture, FixtureFilter } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import type { Shell } from "../shell.ts";
import { type Context, onDeskOf, withApproval, withPreview } from "./desk-command.ts";
import { enterScore, enterScores } from "./enter-scores.ts";
import { findFixture } from "./find-fixture.ts";
import { importFixtures } from "./import-fixtures.ts";
import { readOrder, readScore, readState, readTime } from "./typed-values.ts";
import { formatFixtures, formatGames } from "./words.ts";

const IMPORT_EXAMPLE = `
One market a row. Rows with the same ref are one fixture. Importing a file again is safe.
  ref,competition,home,away,startsAt,type,line,odds
  cup-1,Cup,North,South,2027-08-14T14:00:00Z,1x2,,1.95 3.6 4.1
  cup-1,Cup,North,South,2027-08-14T14:00:00Z,total,2.5,1.9 1.95`;
const SCORES_EXAMPLE = `
One fixture a row. Other columns: score (2-1), halfTime (1-0), order, state. A row without a result is skipped.
  ref,homeGoals,awayGoals
  cup-1,2,1`;

export function fixtureCommands(program: Command, shell: Shell): void {
  const onDesk = onDeskOf(shell);
  onDesk(
    withPreview(program.command("import"))
      .description("create or update fixtures and their markets from a file")
      .argument("<file>", "CSV or JSON of any length", shell.readPath)
      .addHelpText("after", IMPORT_EXAMPLE),
    importFixtures,
  );
  onDesk(
    program
      .command("fixtures")
      .description("list fixtures, earliest first")
      .argument("[words...]", "search for these words")
      .option("--competition <name>", "only this competition")
      .option("--state <state>", "scheduled, halfTime, final, abandoned or postponed")
      .option("--from <time>", "earliest start", readTime)
      .option("--to <time>", "only starts before this", readTime),
    listFixtures,
  );
  onDesk(
    program
      .command("markets")
      .description("show a fixture's markets and prices")
      .argument("<ref>", "the fixture"),
    showMarkets,
  );
  for (const action of ["suspend", "resume"] as const) {
    onDesk(
      program
        .command(action)
        .description(`${action} betting on some fixtures, or on all`)
        .argument("[refs...]", "the fixtures")
        .option("--all", "every fixture without a result")
        .option("--reason <text>", "shown to bettors and kept in the audit log"),
      changeFixtures.bind(undefined, action),
    );
  }
  onDesk(
    withApproval(withPreview(program.command("score")))
      .description("settle all markets of a fixture by its result")
      .argument("<ref>", "the fixture")
      .argument("[score]", "home first, such as 2-1", readScore)
      .option("--half-time <score>", "alone, it settles only the first half", readScore)
      .option("--order <numbers>", "the order of finish, with = for a tie: 3,1=5,2", readOrder)
      .option("--state <state>", "abandoned or postponed", readState)
      .option("--reason <text>", "required to correct a result"),
    enterScore,
  );
  onDesk(
    withPreview(program.command("scores"))
      .description("settle many fixtures from a file of results")
      .argument("<file>", "CSV", shell.readPath)
      .option("--reason <text>", "required to correct a result")
      .addHelpText("after", SCORES_EXAMPLE),
    enterScores,
  );
}

async function listFixtures(
  { desk, output }: Context,
  words: readonly string[],
  { competition, state, from, to }: FixtureFilter,
): Promise<void> {
  const filter = { competition, state, from, to, q: words.join(" ") || undefined };
  const items = await desk.list((commands, cursor) => commands.fixtures({ ...filter, cursor }));
  output.answer({ items }, formatFixtures(items));
}

async function showMarkets({ desk, output }: Context, ref: string): Promise<void> {
  const { id } = await findFixture(desk, ref);
  const fixture = await desk.ask((commands) => commands.fixture(id));
  output.answer(fixture, `${formatFixtures([fixture])}\n\n${formatGames(desk, fixture.games)}`);
}

async function changeFixtures(
  action: "suspend" | "resume",
  { desk, output }: Context,
  refs: readonly string[],
  { all = false, reason }: { readonly all?: boolean; readonly reason?: string },
): Promise<void> {
  if (all === refs.length > 0) throw new CommandError("give either the refs of fixtures, or --all");
  const inState = (state: Fixture["state"]) =>
    desk.list((commands, cursor) => commands.fixtures({ state, cursor }));
  const fixtures = all
    ? [...(await inState("halfTime")), ...(await inState("scheduled"))]
    : await Array.fromAsync(refs, (ref) => findFixture(desk, ref));
  for (const { id, ref } of fixtures) {
    const fixture = await desk.ask((commands, key) => commands.changeFixture(id, action, reason, key));
    const open = fixture.games.filter(({ status }) => status === "open").length;
    output.answer(fixture, `${ref}: ${open} of ${fixture.games.length} markets open`);
  }
}
