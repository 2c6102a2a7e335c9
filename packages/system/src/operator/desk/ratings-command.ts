// `quorumbook ratings`: see docs/guides/competitions.md.
import type { Command } from "commander";
import { RATINGS_MAX, teamKeyOf } from "@quorumbook/betting-core/internal";
import { someOf } from "@quorumbook/server-kit/text";
import {
  type GivenRating,
  listFixtures,
  ratingsFromResults,
  readRatingsTable,
  type Sport,
} from "@quorumbook/sources";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";
import { confirm, type Context, type OnDesk, type PreviewOptions, withPreview } from "./desk-command.ts";
import { printable } from "./format-report.ts";
import { type FileFlags, withBytes, withFileFlags, withListing } from "./input-file.ts";
import { withTypedCommands } from "../../lib/typed-command.ts";

type Options = PreviewOptions & FileFlags & { readonly sport: Sport };

const SHOWN = 10;
const EXAMPLE = `
The file is a table with the columns team and rating, or any file of results that "quorumbook scores" reads.
It needs --sport. A rating is in Elo points. A team without one begins at 1500.
  quorumbook ratings last-season.csv --sport handball`;

export function ratingsCommand(program: Command, onDesk: OnDesk): void {
  onDesk(
    withFileFlags(withPreview(program.command("ratings")))
      .description("tell the book how strong teams are, for guessed prices")
      .argument("<file>", "ratings, or past results")
      .option("--competition <name>", "needed for women's and youth sides, if the file does not name it")
      .addHelpText("after", EXAMPLE),
    (context, file: string, flags: PreviewOptions & FileFlags) =>
      withBytes(file, async (bytes) => {
        if (flags.sport === undefined) throw new CommandError("give --sport, such as --sport football");
        const options = { ...flags, sport: flags.sport };
        const given = await readRatingsTable(bytes, options.competition, options.encoding);
        if (given !== undefined) return giveRatings(context, given, options);
        // Only the order of the results counts, so their zone does not.
        return withListing(context, file, { zone: "UTC", ...options }, async (listing) => {
          if (listing.question !== undefined) throw listing.question;
          const unread = listing.matches.flatMap(
            ({ faults = [] }) => faults.find(({ about }) => about !== "market") ?? [],
          );
          const notes = unread
            .slice(0, 1)
            .map(({ place, text }) => `Rows with an error: ${unread.length}, such as ${place}: ${text}.`);
          await giveRatings(context, ratingsFromResults(listing, options.sport, Date.now()), options, notes);
        });
      }),
  );
}

async function giveRatings(
  context: Context,
  given: readonly GivenRating[],
  options: Options,
  notes: readonly string[] = [],
): Promise<void> {
  const { desk, output } = context;
  const { sport } = options;
  if (given.length === 0)
    throw new CommandError(printable([`the file has no rating, and no dated result of ${sport}`, ...notes]));
  const ratings = given.toSorted((one, other) => other.points - one.points);
  const missing = await teamsLeftOut(context, ratings, sport);
  const words = printable([
    ...table([
      ["team", "rating"],
      ...ratings.slice(0, SHOWN).map(({ name, points }) => [name, String(points)]),
    ]).split("\n"),
    ...notes,
    ...(missing.length === 0
      ? []
      : [
          `These teams have matches to come, and are not in the file: ${someOf(missing)}.`,
          withTypedCommands('If the file has another name for one, join the two with "quorumbook team".'),
        ]),
    `Preview: ${ratings.length} rated`,
  ]);
  if (!(await confirm(output, options, { json: { ratings, missing }, words }))) return;
  for (let from = 0; from < ratings.length; from += RATINGS_MAX) {
    const body = { sport, ratings: ratings.slice(from, from + RATINGS_MAX) };
    await desk.ask((commands, key) => commands.call("PUT /api/ratings", { body }, key));
  }
  output.answer(
    { ratings, missing },
    `Stored: ${ratings.length} rated. Guessed prices follow with the next import, or the feed's next round.`,
  );
}

async function teamsLeftOut(
  { desk }: Context,
  ratings: readonly GivenRating[],
  sport: Sport,
): Promise<string[]> {
  const rated = new Set(
    ratings
      .map(({ name, competition }) => teamKeyOf(name, competition))
      .map(({ group, key }) => `${group}/${key}`),
  );
  const fixtures = await listFixtures(desk.commands, { sport, state: "scheduled" });
  const left = fixtures
    .flatMap(({ teams = [] }) => teams)
    .filter(
      ({ name, aliases = [], group = "" }) =>
        ![name, ...aliases].some((one) => rated.has(`${group}/${teamKeyOf(one).key}`)),
    );
  return [...new Set(left.map(({ name }) => name))];
}
