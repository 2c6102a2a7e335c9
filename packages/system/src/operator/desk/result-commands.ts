// `quorumbook results` and `quorumbook table`: what the house and the members have won.
import type { Command } from "commander";
import { table } from "../../lib/table.ts";
import { readCount } from "../lib/readers.ts";
import type { Context, OnDesk } from "./desk-command.ts";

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
      .description("the club's table; by default of all time")
      .option(...FROM)
      .option(...TO)
      .option("--limit <count>", "how many members", readCount, 50),
    standings,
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
    [...matches, { name: "Other games", ...games }, { name: "Multiples", ...multiples }]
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
  const names = new Map<string, string>();
  for (let at = 0; at < items.length; at += 50) {
    const ids = items.slice(at, at + 50).map(({ userId }) => userId);
    for (const { id, username } of (await desk.ask((commands) => commands.usersById(ids))).items)
      names.set(id, username);
  }
  const rows = items.map(({ rank, userId, bets, staked, result }) => [
    String(rank),
    names.get(userId) ?? `id:${userId}`,
    String(bets),
    desk.money(staked),
    desk.money(result),
  ]);
  output.answer({ items }, table([["rank", "member", "bets", "staked", "result"], ...rows]));
}

function spanOf({ from, to }: Span): Span {
  return { ...(from && { from }), ...(to && { to }) };
}
