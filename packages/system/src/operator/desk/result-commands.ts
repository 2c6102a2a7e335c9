// `quorumbook results`, `table` and `points`: what the house and the members have won.
import type { Command } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";
import { readCount } from "../lib/readers.ts";
import type { Context, OnDesk } from "./desk-command.ts";
import { namesOf } from "./names-of.ts";

const FROM = ["--from <day>", "the first UTC day, such as 2027-08-14"] as const;
const TO = ["--to <day>", "the day after the last one"] as const;

interface Span {
  readonly from?: string;
  readonly to?: string;
}

export function resultCommands(program: Command, onDesk: OnDesk): void {
  onDesk(
    program
      .command("results")
      .description("the house's result by day and match; by default today's")
      .option(...FROM)
      .option(...TO),
    results,
  );
  onDesk(
    program
      .command("table")
      .description("the club's money leaderboard; by default for all time")
      .option(...FROM)
      .option(...TO)
      .option("--limit <count>", "how many members", readCount, 50),
    standings,
  );
  onDesk(
    program
      .command("points")
      .description("the club's points leaderboard; by default for this season")
      .option("--season <number>", "an earlier season", readCount)
      .option("--round <name>", "only this round: its number, name or id, or last")
      .option("--limit <count>", "how many members", readCount, 50),
    pointsTable,
  );
}

async function results({ desk, output }: Context, span: Span): Promise<void> {
  const answer = await desk.ask((commands) =>
    commands.call("GET /api/admin/results", { query: spanOf(span) }),
  );
  const cells = ({ bets, staked, result }: Pick<typeof answer, "bets" | "staked" | "result">) => [
    String(bets),
    desk.money(staked),
    desk.money(result),
  ];
  const rows = answer.items.flatMap(({ day, matches, games, multiples }) =>
    [...matches, { name: "Other games", ...games }, { name: "Accumulators", ...multiples }]
      .filter(({ bets }) => bets > 0)
      .map((each) => [day, each.name].concat(cells(each))),
  );
  output.answer(
    answer,
    table([["day", "match", "bets", "staked", "result"], ...rows, ["total", "", ...cells(answer)]]),
  );
}

async function standings(
  { desk, output }: Context,
  { limit, ...span }: Span & { limit: number },
): Promise<void> {
  const items = await desk.list(
    (commands, cursor) =>
      commands.call("GET /api/table", { query: { ...spanOf(span), ...(cursor && { cursor }) } }),
    limit,
  );
  const nameOf = await namesOf(desk, items);
  const rows = items.map(({ rank, userId, bets, staked, result }) => [
    String(rank),
    nameOf(userId),
    String(bets),
    desk.money(staked),
    desk.money(result),
  ]);
  output.answer({ items }, table([["rank", "member", "bets", "staked", "result"], ...rows]));
}

async function pointsTable(
  { desk, output }: Context,
  options: { season?: number; round?: string; limit: number },
): Promise<void> {
  const { items: seasons } = await desk.ask((commands) =>
    commands.call("GET /api/points/seasons", { query: {} }),
  );
  const { season = seasons.length, round, limit } = options;
  if (seasons.find(({ number }) => number === season)?.game === null)
    throw new CommandError(`season ${season} is played for money. The command "table" shows its results`);
  const query = { season, ...(round !== undefined && { round: await findRound(desk, season, round) }) };
  const items = await desk.list(
    (commands, cursor) =>
      commands.call("GET /api/points/standings", { query: { ...query, ...(cursor && { cursor }) } }),
    limit,
  );
  const nameOf = await namesOf(desk, items);
  const rows = items.map(({ rank, userId, picks, right, points }) =>
    [rank, nameOf(userId), picks, right, points].map(String),
  );
  output.answer({ items }, table([["rank", "member", "picks", "right", "points"], ...rows]));
}

/** @returns the round's id */
async function findRound(desk: Context["desk"], season: number, typed: string): Promise<string> {
  const { current, items } = await desk.ask((commands) =>
    commands.call("GET /api/points/rounds", { query: { season } }),
  );
  const wanted = typed === "last" ? current : typed.toLowerCase();
  const found = items.filter(({ id, number, name, week }) =>
    [id, number?.toString(), name?.toLowerCase() ?? week].some((word) => word === wanted),
  );
  if (found[0] === undefined) throw new CommandError(`season ${season} has no round "${typed}"`);
  if (found.length === 1) return found[0].id;
  const ids = found.map(({ id, competition }) => `${id} (${competition})`).join(", ");
  throw new CommandError(`several competitions have a round "${typed}". Give one of these ids: ${ids}`);
}

function spanOf({ from, to }: Span): Span {
  return { ...(from && { from }), ...(to && { to }) };
}
