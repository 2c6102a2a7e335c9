// The commands about teams and competitions: see docs/guides/teams.md.
import { type Command, Option } from "commander";
import type { Competition, Sport, Team } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";
import { type Context, type OnDesk, withApproval } from "./desk-command.ts";
import type { Desk } from "./desk.ts";
import { printable } from "./format-report.ts";
import { ratingsCommand } from "./ratings-command.ts";

interface TeamOptions {
  readonly shortName?: string;
  readonly colours?: string[];
  readonly join?: string;
  readonly part?: string;
  readonly partIn?: string;
  readonly reason?: string;
}

interface CompetitionOptions {
  readonly sameAs?: string;
  readonly own?: true;
  readonly sport?: Sport;
  readonly reason: string;
}

const TEAM_EXAMPLE = `
Name a team by any of its names, or by its id as id:7. --join and --part need --reason.
  quorumbook team "Manchester United" --short-name "Man Utd" --colours "#da291c,#ffe500"
  quorumbook team "Tottenham Hotspur" --join Spurs --reason "Our sheet calls them so"
  quorumbook team "Tottenham Hotspur" --part Spurs --reason "That is another club"
  quorumbook team Arsenal --part-in "Liga Profesional" --reason "That is Arsenal de Sarandí"`;
const COMPETITION_EXAMPLE = `
An import or a feed asks for this when the book has a row's sides on that day under another competition's name.
  quorumbook competition EPL --same-as "Premier League" --reason "Another source"
  quorumbook competition "Veterans' Cup" --own --reason "They play before the first teams"`;
const ID = /^id:(\d{1,9})$/;

export function teamCommands(program: Command, onDesk: OnDesk, sports: readonly string[]): void {
  for (const list of ["teams", "competitions"] as const) {
    onDesk(
      program
        .command(list)
        .description(`list ${list} with their other names`)
        .argument("[words...]", "search for these words"),
      async ({ desk, output }, words: readonly string[]) => {
        const items = await listed(desk, list, words.join(" "));
        output.answer({ items }, items.length === 0 ? `No ${list} were found.` : formatNames(items));
      },
    );
  }
  const only = (flags: string, description: string, ...others: string[]): Option =>
    new Option(flags, description).conflicts(others);
  onDesk(
    withApproval(program.command("team"))
      .description("merge two teams, split them, or set how a team is shown")
      .argument("<team>", "its name, or id:7")
      .option("--short-name <name>", "for lists and buttons")
      .option("--colours <first,second>", "of its crest", (text) => text.split(/[\s,]+/).filter(Boolean))
      .addOption(
        only(
          "--join <team>",
          "make this team or new name an alias",
          "shortName",
          "colours",
          "part",
          "partIn",
        ),
      )
      .addOption(
        only("--part <alias>", "make this alias a team of its own", "shortName", "colours", "partIn"),
      )
      .addOption(
        only("--part-in <competition>", "its matches there are another team's", "shortName", "colours"),
      )
      .option("--reason <text>", "kept in the audit log")
      .addHelpText("after", TEAM_EXAMPLE),
    changeTeam,
  );
  onDesk(
    withApproval(program.command("competition"))
      .description("say whether a name is a competition of its own, or another name of one")
      .argument("<name>", "the book need not know it yet")
      .addOption(only("--same-as <competition>", "the competition that it means", "own"))
      .option("--own", "it is a competition of its own")
      .addOption(new Option("--sport <sport>", "default: that of --same-as, or football").choices(sports))
      .requiredOption("--reason <text>", "kept in the audit log")
      .addHelpText("after", COMPETITION_EXAMPLE),
    nameCompetition,
  );
  ratingsCommand(program, onDesk);
}

async function changeTeam({ desk, output }: Context, name: string, options: TeamOptions): Promise<void> {
  const { shortName, colours, join, part, partIn, reason = "" } = options;
  if ((join ?? part ?? partIn ?? shortName ?? colours) === undefined)
    throw new CommandError("give --join, --part, --part-in, --short-name or --colours");
  if ((join ?? part ?? partIn) !== undefined && reason === "") throw new CommandError("give --reason");
  const { id, sport } = await found(desk, "teams", name);
  const params = { id };
  const competitionId =
    partIn === undefined ? undefined : (await found(desk, "competitions", partIn, sport)).id;
  const team = await desk.ask((commands, key) => {
    if (join !== undefined) {
      const other = ID.test(join) ? { otherId: Number(join.slice(3)) } : { name: join };
      return commands.call("POST /api/teams/:id/join", { params, body: { ...other, reason } }, key);
    }
    const which = { ...(part !== undefined && { name: part }), ...(competitionId && { competitionId }) };
    if (Object.keys(which).length > 0)
      return commands.call("POST /api/teams/:id/part", { params, body: { ...which, reason } }, key);
    const body = { ...(shortName !== undefined && { shortName }), ...(colours && { colours }) };
    return commands.call("PATCH /api/teams/:id", { params, body }, key);
  });
  output.answer(team, formatNames([team]));
}

async function nameCompetition(
  { desk, output }: Context,
  name: string,
  options: CompetitionOptions,
): Promise<void> {
  const { sameAs, own, reason } = options;
  if ((sameAs ?? own) === undefined) throw new CommandError("give --same-as or --own");
  const same = sameAs === undefined ? undefined : await found(desk, "competitions", sameAs, options.sport);
  const body = {
    name,
    sport: same?.sport ?? options.sport ?? "football",
    ...(same && { sameAs: same.id }),
    reason,
  };
  const competition = await desk.ask((commands, key) =>
    commands.call("PUT /api/competitions", { body }, key),
  );
  output.answer(competition, formatNames([competition]));
}

function listed(desk: Desk, list: "teams" | "competitions", q: string): Promise<(Team | Competition)[]> {
  return desk.list<Team | Competition>((commands, cursor) =>
    commands.call(`GET /api/${list}`, { query: { limit: 200, ...(q && { q }), ...(cursor && { cursor }) } }),
  );
}

/** A whole name counts before a part of one. @throws CommandError unless exactly one fits */
async function found(
  desk: Desk,
  list: "teams" | "competitions",
  name: string,
  sport?: Sport,
): Promise<Competition> {
  const id = ID.exec(name)?.[1];
  const all = await listed(desk, list, id === undefined ? name : "");
  const fitting = all.filter(
    (one) => (sport ?? one.sport) === one.sport && (id ?? String(one.id)) === String(one.id),
  );
  const isSame = (other: string): boolean =>
    other.localeCompare(name.trim(), "en", { sensitivity: "base" }) === 0;
  const whole = fitting.filter((one) => [one.name, ...(one.aliases ?? [])].some(isSame));
  const [first, ...others] = whole.length > 0 ? whole : fitting;
  if (first === undefined)
    throw new CommandError(`"${name}" is not in the book. "quorumbook ${list}" lists what is`);
  if (others.length === 0) return first;
  throw new CommandError(
    `"${name}" can mean several ${list}. Name one by its id:\n${formatNames([first, ...others])}`,
  );
}

function formatNames(items: readonly (Team | Competition)[]): string {
  const areTeams = items.some((one) => "shortName" in one);
  const rows = items.map((one) => [
    `id:${one.id}`,
    one.name,
    ...("shortName" in one ? [one.shortName] : []),
    [one.sport, one.group, "onlyIn" in one && `only in competition id:${one.onlyIn}`]
      .filter(Boolean)
      .join(", "),
    one.aliases?.join(" | ") ?? "",
  ]);
  return printable(
    table([["", "name", ...(areTeams ? ["short"] : []), "sport", "other names"], ...rows]).split("\n"),
  );
}
