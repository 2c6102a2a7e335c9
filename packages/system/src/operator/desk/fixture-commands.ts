// The commands of a match day: import, list, stop and settle fixtures.
import { type Command, Option } from "commander";
import { SPORTS } from "@quorumbook/betting-core";
import type { FixtureFilter } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import type { Shell } from "../shell.ts";
import { endEmergencyStop, pullEmergencyStop, withBrake } from "./brake.ts";
import { type Context, onDeskOf, PUBLIC_REASON, withApproval, withPreview } from "./desk-command.ts";
import { enterScore, enterScores } from "./enter-scores.ts";
import { findFixture } from "./find-fixture.ts";
import { printable } from "./format-report.ts";
import { importFixtures } from "./import-fixtures.ts";
import { withFileFlags, withOverrule } from "./input-file.ts";
import { liveCommands } from "./live-commands.ts";
import { readOrder, readScore, readState, readTime, readWinner } from "./typed-values.ts";
import { formatFixtures, formatGames } from "./words.ts";
import { resumeAfterRestore } from "./resume-after-restore.ts";
import { teamCommands } from "./team-commands.ts";
import { remainingLines } from "./remaining-stops.ts";

const FORMATS = `The format is found by the content: a sheet (CSV or .xlsx), iCalendar, a file of football-data.co.uk,
openfootball or fixturedownload.com, or a saved response of The Odds API, football-data.org, OpenLigaDB,
API-Football or ESPN. A file may have 20 MB, 50 000 rows and 2 million cells.

--column and --title may be repeated, and are remembered for the next file of the same form.
A column may be named by its place, such as #3. In a title, {*} stands for any words, and {home=North}
names a side that the title leaves out. Only titles that fit a pattern are then matches.

A refused row stops no other, and makes the exit code 1. With --json, each of the rows has its remarks:
  refused   unreadable, sure_win, odds_too_low, no_usable_quote, quotes_disagree, too_early, extra_time,
            contradiction, unknown_runner, fixture_not_found, date_differs, or a refusal of the book
  in doubt  competition_unknown, names_differ, sides_swapped, ambiguous, played, listed_twice, differs
  noted     arbitrage, duplicate, start_moves, provisional, renamed, sport_changes, prices_stay, markets_wait,
            late_bets, may_be_leg, single_match, second_leg, moves, stays, replaces, kept
  skipped   begun, settled, called_off, sides_unknown, no_result, not_offered, before_first, second_id
Some remarks, such as names_differ and date_differs, refuse one row and only warn in another: see isRefusal.`;
const IMPORT_EXAMPLE = `
${FORMATS}

A sheet needs the sides and a start. A football match without odds is priced from earlier results.
  date,time,home,away,1,X,2
  2027-08-14,15:00,North,South,1.95,3.6,4.1
Or one market a row. Rows with the same ref are one fixture. Importing a file again is safe.
  ref,competition,home,away,startsAt,type,line,odds
  cup-1,Cup,North,South,2027-08-14T14:00:00Z,1x2,,1.95 3.6 4.1
  cup-1,Cup,North,South,2027-08-14T14:00:00Z,total,2.5,1.9 1.95`;
const SCORES_EXAMPLE = `
${FORMATS}

In a sheet, a row finds its fixture by ref, or by home, away and date. Scores are those of regular time.
Other columns: score (2-1), halfTime (1-0), overtime, sets, winner, order, state. A row without a result is skipped.
  ref,homeGoals,awayGoals
  cup-1,2,1`;

export function fixtureCommands(program: Command, shell: Shell): void {
  const onDesk = onDeskOf(shell);
  onDesk(
    withOverrule(withFileFlags(withApproval(withPreview(program.command("import")))))
      .description("create or update fixtures and their markets from a file")
      .argument("<file>", "fixtures, with or without odds", shell.readPath)
      .option("--competition <name>", "the competition of all its matches")
      .addOption(
        new Option(
          "--ties <kind>",
          "whether a cup's ties are single matches or have two legs, if the file does not show it",
        ).choices(["single", "legs"]),
      )
      .option("--update-prices", "move the prices of known fixtures to those of the file")
      .option("--no-model", "open no market for a match without odds")
      .option("--skip-blind-prices", "guess no prices where neither team has a result or a rating")
      .option("--number-rounds", "put new matches without a round into rounds in which no team plays twice")
      .option(
        "--tournament-rounds",
        "give a new tournament three rounds of group matches, and one for each knock-out stage",
      )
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
      .addOption(new Option("--sport <sport>", "only this sport").choices(SPORTS))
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
    const change = program
      .command(action)
      .description(`${action} betting on some fixtures, or on all`)
      .argument("[refs...]", "the fixtures")
      .option(
        "--all",
        action === "resume"
          ? "end the emergency stop, and reopen what it has suspended"
          : "pull the emergency stop: every market, also later ones",
      )
      .option("--reason <text>", "shown to bettors and kept in the audit log");
    if (action === "suspend") {
      withBrake(change, shell, changeFixtures.bind(undefined, action));
      continue;
    }
    withApproval(change)
      .option("--keep-prices", "also open markets with prices from before a goal")
      .option("--after-restore", "the fixtures and games that a restore has suspended");
    onDesk(change, changeFixtures.bind(undefined, action));
  }
  liveCommands(program, onDesk);
  teamCommands(program, onDesk, SPORTS);
  onDesk(
    withApproval(withPreview(program.command("score")))
      .description("settle all markets of a fixture by its result")
      .argument("<ref>", "the fixture")
      .argument("[score]", "of regular time, home first, such as 2-1", readScore)
      .option("--half-time <score>", "alone, it settles only the first half", readScore)
      .option("--overtime <score>", "the score with extra time or overtime, without a shoot-out", readScore)
      .option("--sets <score>", "in tennis, where the score counts games", readScore)
      .option("--winner <side>", "home or away: who won, if no score says so", readWinner)
      .option(
        "--order <runners>",
        "the order of finish by card number or name, with = for a tie: 3,1=5,2",
        readOrder,
      )
      .option("--state <state>", "abandoned or postponed", readState)
      .option("--shortened", "in cricket: voids the markets on runs that are not yet decided")
      .option("--confirmed", "settles by a score that the sport does not allow, such as 2-2 in volleyball")
      .option("--reason <text>", "required to correct a result")
      .option(...PUBLIC_REASON),
    enterScore,
  );
  onDesk(
    withOverrule(withFileFlags(withApproval(withPreview(program.command("scores")))))
      .description("settle many fixtures from a file of results")
      .argument("<file>", "results", shell.readPath)
      .option(
        "--regular-time",
        "take cup scores of a source that does not mark extra time as those of 90 minutes",
      )
      .option("--reason <text>", "required to correct a result")
      .option(...PUBLIC_REASON)
      .addHelpText("after", SCORES_EXAMPLE),
    enterScores,
  );
}

async function listFixtures(
  { desk, output }: Context,
  words: readonly string[],
  { competition, state, sport, from, to }: FixtureFilter,
): Promise<void> {
  const filter = { competition, state, sport, from, to, q: words.join(" ") || undefined };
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
  {
    all = false,
    afterRestore = false,
    reason,
    keepPrices,
  }: {
    readonly all?: boolean;
    readonly afterRestore?: boolean;
    readonly reason?: string;
    readonly keepPrices?: true;
  },
): Promise<void> {
  if (afterRestore && (all || refs.length > 0))
    throw new CommandError("--after-restore takes neither refs nor --all");
  if (afterRestore) return await resumeAfterRestore({ desk, output });
  if (all === refs.length > 0) throw new CommandError("give either the refs of fixtures, or --all");
  if (all && action === "suspend") return await pullEmergencyStop({ desk, output }, reason);
  const fixtures = all
    ? (await endEmergencyStop({ desk, output }, reason)).filter(({ suspension }) => keepPrices && !suspension)
    : await Array.fromAsync(refs, (ref) => findFixture(desk, ref));
  for (const { id, ref, name } of fixtures) {
    const request = {
      params: { id },
      body: { ...(reason && { reason }), ...(keepPrices && { keepPrices }) },
    };
    const fixture = await desk.ask((commands, key) =>
      commands.call(`POST /api/fixtures/:id/${action}`, request, key),
    );
    const waiting = fixture.games.filter(({ pricesOutOfDate }) => pricesOutOfDate).length;
    const open = fixture.games.filter(({ status }) => status === "open").length;
    output.answer(
      fixture,
      `${all ? printable([name]) : ref}: ${open} of ${fixture.games.length} markets open${waiting > 0 ? `, ${waiting} wait for new prices` : ""}${remainingLines(fixture.stops, "oldPrices")}`,
    );
  }
}
