// `quorumbook game …`: what a trader does to one game or market.
import { type Command, Option } from "commander";
import { DEPTHS } from "@quorumbook/betting-core/internal";
import type { Answer, Game, NewTimes, WithdrawalPreview } from "@quorumbook/client";
import { readCount } from "../lib/readers.ts";
import { type Context, type OnDesk, PUBLIC_REASON, withApproval, withPreview } from "./desk-command.ts";
import type { Request } from "./desk.ts";
import { settleGame } from "./settle-game.ts";
import { readAmount, readDeduction, readOdds, readTime } from "./typed-values.ts";
import { betsWords, formatGameList, formatGames, formatWithdrawal } from "./words.ts";
import { voidBets } from "./void-bets.ts";
import { newGame, type OpenOptions } from "./new-game.ts";
import { outcomeKeys } from "./outcome-keys.ts";
import { remainingLines } from "./remaining-stops.ts";

const STATUS_CHANGES = [
  ["suspend", "pause betting"],
  ["close", "end betting"],
  ["void", "cancel the game and return all stakes"],
] as const;
const REASON = ["--reason <text>", "kept in the audit log"] as const;
const SHOWN_REASON = ["--reason <text>", "shown to bettors and kept in the audit log"] as const;
const FORCE = ["--force", "even if the house can then lose more than the reserve"] as const;

const EXAMPLES = `
Examples:
  quorumbook game open "Will it rain?" Yes No
  quorumbook game list
  quorumbook game settle 1 Yes --close
  quorumbook game settle 1 No --reason "Wrong result"`;

export function gameCommands(program: Command, onDesk: OnDesk): void {
  const game = program
    .command("game")
    .description("open, list, price and settle games and markets")
    .addHelpText("after", EXAMPLES);
  const command = (name: string, description: string): Command =>
    game.command(name).description(description).argument("<game>", "its number, from game list", readCount);

  onDesk(
    withApproval(game.command("open"))
      .description("open a game for betting")
      .argument("<question>", 'in quotes, such as "Will it rain?"')
      .argument("<outcomes...>", "two or more, such as Yes No")
      .option("--closes-at <time>", "when betting ends, such as 2027-08-14T14:00Z", readTime)
      .addOption(
        new Option(
          "--depth <bettors>",
          "how many will bet: with more, each stake moves the odds less",
        ).choices(DEPTHS),
      )
      .addHelpText(
        "after",
        "\nIt is priced as on the page: play money gets odds that move visibly, and real\nmoney gets the book's default pricing.",
      ),
    async (context, question: string, outcomes: readonly string[], options: OpenOptions) => {
      const body = await newGame(context.desk, question, outcomes, options);
      await showGame(context, (commands, key) => commands.createGame(body, key));
    },
  );
  onDesk(
    game
      .command("list")
      .description("list games, newest first")
      .argument("[words...]", "only games whose question has these words")
      .addOption(
        new Option("--status <status>", "only games with this status").choices([
          "open",
          "suspended",
          "closed",
          "settled",
          "voided",
        ]),
      )
      .option("--all", "also the markets of fixtures")
      .option("--limit <count>", "how many", readCount, 50),
    listGames,
  );
  onDesk(command("show", "show outcomes, odds and stakes"), (context, id: number) =>
    showGame(context, (commands) => commands.game(id)),
  );
  onDesk(
    command("bets", "list its bets, newest first").option("--limit <count>", "how many", readCount, 50),
    listBets,
  );
  onDesk(
    withApproval(command("prices", "set the odds of a quoted game"))
      .argument("<odds...>", "one for each outcome; - if it is not offered", addPrice)
      .option("--valid <seconds>", "suspend the game unless new prices come within this time", readCount)
      .option("--if-version <number>", "refuse unless this is the current price version", readCount),
    setPrices,
  );
  for (const [action, description] of STATUS_CHANGES) {
    const [flag, help] = action === "suspend" ? SHOWN_REASON : REASON;
    const change = command(action, description).option(flag, help);
    onDesk(
      action === "void" ? withApproval(change).option(...PUBLIC_REASON) : change,
      (context, id: number, { reason, publicReason }: { reason?: string; publicReason?: string }) => {
        const body = { ...(reason && { reason }), ...(publicReason && { publicReason }) };
        return showGame(context, (commands, key) =>
          commands.call(`POST /api/games/:id/${action}`, { params: { id }, body }, key),
        );
      },
    );
  }
  onDesk(
    withApproval(command("resume", "take bets again"))
      .option(...REASON)
      .option("--keep-prices", "also with prices from before a goal"),
    (context, id: number, { reason, keepPrices }: { reason?: string; keepPrices?: true }) => {
      const body = { ...(reason && { reason }), ...(keepPrices && { keepPrices }) };
      return showGame(context, (commands, key) =>
        commands.call("POST /api/games/:id/resume", { params: { id }, body }, key),
      );
    },
  );
  onDesk(command("release", "give a market's prices back to its fixture's model"), (context, id: number) =>
    showGame(context, (commands, key) =>
      commands.call("DELETE /api/games/:id/prices", { params: { id } }, key),
    ),
  );
  onDesk(
    withApproval(command("reschedule", "move the game, or open a closed one"))
      .option("--starts-at <time>", "the new start", readTime)
      .option("--closes-at <time>", "when betting ends (default: the start)", readTime)
      .requiredOption(...REASON),
    reschedule,
  );
  onDesk(
    withApproval(withPreview(command("settle", "pay the winners, correct the result, or undo a void")))
      .argument("[winners...]", "the winning outcome's label or key, such as Yes or opt1")
      .option("--close", "close betting first; a terminal offers that")
      .option("--push", "return all stakes")
      .option("--grades <grades...>", "one for each outcome: won, lost, void, halfWon, halfLost or 1/2")
      .option(...PUBLIC_REASON)
      .option("--reason <text>", "required for a correction"),
    settleGame,
  );
  onDesk(
    withApproval(
      command("withdraw", "take an outcome out and return its stakes; a runner leaves its whole race"),
    )
      .option("--dry-run", "show the bets and the deduction, and change nothing")
      .argument("<outcome>", "its label, or its key such as opt3")
      .option(
        "--deduction <percent>",
        "deduction from earlier bets' winnings: 5 to 90, or rule4",
        readDeduction,
      )
      .requiredOption(...REASON)
      .option(...PUBLIC_REASON)
      .option(...FORCE),
    withdraw,
  );
  onDesk(
    withApproval(command("limit", "set the most that the house may lose on a quoted market"))
      .argument("<amount>", "such as 5000.00")
      .option("--match", "for each quoted market of its match, also later ones")
      .requiredOption(...REASON),
    setLimit,
  );
  onDesk(
    withApproval(command("void-bets", "void the bets, legs and cash-outs since a moment, such as a goal"))
      .requiredOption("--from <time>", "the moment", readTime)
      .option("--until <time>", "bets from this time on stand", readTime)
      .option("--match", "also in all other markets of the game's match")
      .option("--dry-run", "name the bets and change nothing")
      .option(...PUBLIC_REASON)
      .requiredOption(...REASON)
      .option(...FORCE),
    voidBets,
  );
}

function addPrice(text: string, earlier: readonly (number | null)[] = []): (number | null)[] {
  return [...earlier, text === "-" ? null : readOdds(text)];
}

async function showGame({ desk, output }: Context, request: Request<Game>): Promise<void> {
  const game = await desk.ask(request);
  output.answer(game, formatGames(desk, [game]) + remainingLines(game.stops));
  if (game.warnings?.includes("arbitrage"))
    output.progress("Warning: at these odds a bettor can win for sure.");
}

async function listGames(
  { desk, output }: Context,
  words: readonly string[],
  { status, all, limit }: { status?: string; all?: true; limit: number },
): Promise<void> {
  const q = words.join(" ").trim();
  const filter = { ...(status && { status }), ...(q && { q }), ...(!all && { standalone: true }) };
  const found = await desk.list((commands, cursor) => commands.games({ ...filter, cursor }), limit + 1);
  const items = found.slice(0, limit);
  const none = `No games found.${all ? "" : " To include the markets of fixtures, add --all."}`;
  output.answer({ items }, found.length === 0 ? none : formatGameList(desk, items));
  if (found.length > limit) output.progress(`These are the newest ${limit}. For more, raise --limit.`);
}

async function listBets({ desk, output }: Context, id: number, { limit }: { limit: number }): Promise<void> {
  const items = await desk.list((commands, cursor) => commands.gameBets(id, { cursor }), limit);
  output.answer({ items }, await betsWords(desk, items));
}

function setPrices(
  context: Context,
  id: number,
  odds: readonly (number | null)[],
  { valid, ifVersion }: { valid?: number; ifVersion?: number },
): Promise<void> {
  const prices = {
    odds,
    ...(valid !== undefined && { validMs: valid * 1000 }),
    ...(ifVersion !== undefined && { ifPriceVersion: ifVersion }),
  };
  return showGame(context, (commands, key) => commands.setPrices(id, prices, key));
}

function reschedule(context: Context, id: number, { startsAt, closesAt, reason }: NewTimes): Promise<void> {
  const times = { ...(startsAt && { startsAt }), ...(closesAt && { closesAt }), reason };
  return showGame(context, (commands, key) => commands.reschedule(id, times, key));
}

async function withdraw(
  context: Context,
  id: number,
  typed: string,
  {
    reason,
    publicReason,
    force = false,
    deduction,
    dryRun,
  }: { reason: string; publicReason?: string; force?: boolean; deduction?: number | "rule4"; dryRun?: true },
): Promise<void> {
  const { desk, output } = context;
  const [outcome = typed] = outcomeKeys(await desk.ask((commands) => commands.game(id)), [typed]);
  const body = {
    outcome,
    reason,
    ...(publicReason && { publicReason }),
    ...(force && { force }),
    ...(deduction !== undefined && { deduction }),
  };
  if (!dryRun)
    return showGame(
      context,
      async (commands, key) =>
        (await commands.call(
          "POST /api/games/:id/withdraw",
          { params: { id }, query: {}, body },
          key,
        )) as Answer<Game>,
    );
  const preview = (await desk.ask((commands) =>
    commands.call("POST /api/games/:id/withdraw", { params: { id }, query: { dryRun: "true" }, body }),
  )) as WithdrawalPreview;
  output.answer(preview, `${formatWithdrawal(desk, preview)}\nDry run: nothing was changed.`);
}

async function setLimit(
  { desk, output }: Context,
  id: number,
  amount: string,
  { match, reason }: { match?: true; reason: string },
): Promise<void> {
  const body = { marginMax: readAmount(amount, desk.decimals), reason };
  const fixtureId = match && (await desk.ask((commands) => commands.game(id))).fixtureId;
  const done = await desk.ask((commands, key) =>
    fixtureId === undefined
      ? commands.call("PUT /api/games/:id/limit", { params: { id }, body }, key)
      : commands.call("PUT /api/fixtures/:id/limit", { params: { id: fixtureId }, body }, key),
  );
  output.answer(done, `Markets with the limit ${desk.money(done.marginMax)}: ${done.gameIds.join(", ")}.`);
}
