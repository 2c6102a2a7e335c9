// The commands of a match between its import and its result: live score, model, control, names and non-runners.
import { Argument, type Command, InvalidArgumentError, Option } from "commander";
import type {
  Fixture,
  FixtureDetail,
  FixtureModel,
  NewLiveScore,
  Phase,
  WithdrawalPreview,
} from "@quorumbook/client";
import { readDecimal } from "@quorumbook/server-kit";
import { cardNumbersOf } from "@quorumbook/sources";
import { CommandError } from "../../lib/command-error.ts";
import { readCount } from "../lib/readers.ts";
import {
  PUBLIC_REASON,
  confirm,
  type Context,
  type OnDesk,
  type PreviewOptions,
  withApproval,
  withPreview,
} from "./desk-command.ts";
import type { Request } from "./desk.ts";
import { findFixture } from "./find-fixture.ts";
import { fellAtOf, readFell } from "./goal-times.ts";
import { lateBetsCommand } from "./late-bets.ts";
import { realStartCommand } from "./real-start.ts";
import { readDeduction, readScore } from "./typed-values.ts";
import { formatFixtures, formatGames, formatWithdrawal } from "./words.ts";

type Score = NewLiveScore["score"];

const PHASES = ["firstHalf", "halfTime", "secondHalf", "ended", "playing", "break"];
const STOPPAGES = ["penalty", "review", "none"] as const;
const LIVE_EXAMPLE = `
What you leave out stays, and the minute runs on.
  quorumbook live cup-1 0-0                    # kick-off
  quorumbook live cup-1 1-0                    # a goal
  quorumbook live cup-1 2-0 --fell 12s         # a goal scored 12 seconds ago
  quorumbook live cup-1 --red-cards 0-1        # an away player is sent off
  quorumbook live cup-1 --stoppage penalty     # no bets until the score changes
  quorumbook live cup-1 --stoppage none        # the penalty is missed
  quorumbook live cup-1 --added 3              # the board shows 3 minutes
  quorumbook live cup-1 --phase halfTime
  quorumbook live cup-1 --phase secondHalf`;
const MODEL_EXAMPLE = `
Give the result's odds and a total, a handicap and a total, the result's odds alone, or --goals.
  quorumbook model cup-1 --result 1.95/3.6/4.1 --total 2.5/1.9/1.95`;

export function liveCommands(program: Command, onDesk: OnDesk): void {
  const command = (name: string, description: string): Command =>
    program.command(name).description(description).argument("<ref>", "the fixture");
  onDesk(
    command("live", "set the live score of a match")
      .argument("[score]", "home first, such as 1-0", readScore)
      .addOption(
        new Option("--phase <phase>", "a sport without halves has playing and break").choices(PHASES),
      )
      .option("--minute <minute>", "the minute of play", readMinutes)
      .option("--added <minutes>", "the added time that was announced for this half", readMinutes)
      .option(
        "--fell <when>",
        "when the latest goal was really scored: a time, or 12s before its report",
        readFell,
      )
      .option("--red-cards <count>", "all players sent off so far, home first, such as 0-1", readScore)
      .addOption(
        new Option(
          "--stoppage <reason>",
          "stop betting until the score changes, or until you say none",
        ).choices(STOPPAGES),
      )
      .option("--half-time <score>", "the score of the first half", readScore)
      .option("--valid <seconds>", "suspend the match unless a live score follows in this time", readCount)
      .option("--take-back", "remove a mistaken live score")
      .addHelpText("after", LIVE_EXAMPLE),
    setLive,
  );
  lateBetsCommand(program, onDesk);
  realStartCommand(program, onDesk);
  onDesk(
    withApproval(command("model", "let the model price the markets of a football match"))
      .option("--result <home/draw/away>", "odds from before the match", numbers(3))
      .option("--total <line/over/under>", "a line of goals with its odds", numbers(3))
      .option("--handicap <line/home/away>", "a handicap with its odds", numbers(3))
      .option("--goals <home/away>", "the expected goals, in place of odds", numbers(2))
      .option("--overround <percent>", "before the match (default: 6)", readPercent)
      .option("--in-play-overround <percent>", "in play (default: 9)", readPercent)
      .option("--pause <seconds>", "no prices for so long after a goal (default: 20)", readNumber)
      .option("--end", "end the model; its last prices stay")
      .addHelpText("after", MODEL_EXAMPLE),
    setModel,
  );
  onDesk(
    command("control", "take a fixture away from the feeds, or give it back").addArgument(
      new Argument("<by>", "who runs it").choices(["hand", "feed"]),
    ),
    async (context, ref: string, by: "hand" | "feed") => {
      const params = { id: (await findFixture(context.desk, ref)).id };
      await change(context, (commands, key) =>
        commands.call("PUT /api/fixtures/:id/control", { params, body: { by } }, key),
      );
    },
  );
  onDesk(
    withApproval(command("rename", "correct the names of a fixture"))
      .argument("[participants...]", "all of them, in their present order")
      .option("--name <name>", "the name of the fixture")
      .option("--competition <name>", "the name of its competition")
      .requiredOption("--reason <text>", "kept in the audit log"),
    rename,
  );
  onDesk(
    withApproval(withPreview(command("withdraw", "take a non-runner out of all markets of its race")))
      .argument("<runner>", "its card number or name")
      .option(
        "--deduction <percent>",
        "off earlier bets' winnings: 5 to 90, or rule4 (default: none)",
        readDeduction,
      )
      .requiredOption("--reason <text>", "kept in the audit log")
      .option(...PUBLIC_REASON)
      .option("--force", "even if the house can then lose more than its limit"),
    withdraw,
  );
}

function readMinutes(text: string): number {
  return text === "0" ? 0 : readCount(text);
}

function readNumber(text: string): number {
  const value = readDecimal(text.replace(/^[+-]/, ""));
  if (value === undefined) throw new InvalidArgumentError(`"${text}" must be a number such as 2.5.`);
  return text.startsWith("-") ? -value : value;
}

/** In basis points. */
function readPercent(text: string): number {
  return Math.round(readNumber(text.replace(/ ?%$/, "")) * 100);
}

function numbers(count: number): (text: string) => number[] {
  return (text) => {
    const values = text
      .trim()
      .split(/[/\s]+/)
      .map(readNumber);
    if (values.length === count) return values;
    throw new InvalidArgumentError(`Must be ${count} numbers with / between them.`);
  };
}

async function change({ desk, output }: Context, request: Request<FixtureDetail>): Promise<void> {
  const fixture = await desk.ask(request);
  output.answer(fixture, formatFixtures([fixture]));
}

interface LiveOptions {
  readonly phase?: Phase;
  readonly minute?: number;
  readonly added?: number;
  readonly fell?: string | number;
  readonly halfTime?: Score;
  readonly redCards?: Score;
  readonly stoppage?: (typeof STOPPAGES)[number];
  readonly valid?: number;
  readonly takeBack?: true;
}

async function setLive(
  context: Context,
  ref: string,
  score: Score | undefined,
  options: LiveOptions,
): Promise<void> {
  const fixture = await findFixture(context.desk, ref);
  if (options.takeBack && score !== undefined) throw new CommandError("give either a score, or --take-back");
  const body = options.takeBack ? null : nextLive(fixture, score, options);
  const params = { id: fixture.id };
  await change(context, (commands, key) =>
    commands.call("PUT /api/fixtures/:id/live", { params, body }, key),
  );
}

/** Fills in what the trader has left out from the present live score. */
function nextLive(fixture: Fixture, typed: Score | undefined, options: LiveOptions): NewLiveScore {
  const { live, facts, sport } = fixture;
  const score = typed ?? live?.score;
  if (score === undefined) throw new CommandError("give the score, such as 0-0");
  // The model would price the match as if that score had stood at kick-off.
  if (
    live === undefined &&
    sport === "football" &&
    score.join() !== "0,0" &&
    (options.minute ?? options.phase) === undefined
  )
    throw new CommandError(
      "this is the first live score of the match, so give its --minute, and --phase after the first half",
    );
  const phase = options.phase ?? live?.phase ?? (sport === "football" ? "firstHalf" : "playing");
  const isRunning = phase === live?.phase && ["firstHalf", "secondHalf", "playing"].includes(phase);
  const ranOn = isRunning
    ? live.minute + Math.max(0, Math.floor((Date.now() - Date.parse(live.clockAt ?? live.at)) / 60_000))
    : undefined;
  const minute = options.minute ?? ranOn ?? { firstHalf: 0, secondHalf: 45 }[phase as string];
  const known =
    facts?.halfTime ??
    live?.halfTime ??
    (live?.phase === "firstHalf" && phase === "secondHalf" ? live.score : undefined);
  const halfTime =
    options.halfTime ?? (phase === "halfTime" ? score : phase === "firstHalf" ? undefined : known);
  const added = options.added ?? (phase === live?.phase ? live.added : undefined);
  const redCards = options.redCards ?? live?.redCards;
  return {
    phase,
    score,
    ...(added !== undefined && { added }),
    ...(options.fell !== undefined && { goalTimes: [latestGoalTime(fixture, score, options.fell)] }),
    ...(minute !== undefined && { minute }),
    ...(halfTime && { halfTime }),
    ...(redCards && { redCards }),
    ...(options.stoppage && { stoppage: options.stoppage }),
    ...(options.valid !== undefined && { validMs: options.valid * 1000 }),
  };
}

/** The latest goal is the one that this score brings, or else the last one in the book. */
function latestGoalTime({ live, allGoals }: Fixture, score: Score, fell: string | number) {
  const scorers = [1, 2].filter((side) => (score[side - 1] ?? 0) > (live?.score[side - 1] ?? 0));
  if (scorers.length > 1) throw new CommandError("--fell is for one goal, so report the goals one by one");
  const last = scorers.length === 0 ? allGoals?.at(-1) : undefined;
  const side = scorers[0] ?? last?.side;
  if (side === undefined) throw new CommandError("--fell needs a goal, and this match has none");
  const reportedAt = last?.reportedAt === undefined ? Date.now() : Date.parse(last.reportedAt);
  return { side, fellAt: fellAtOf(fell, reportedAt) };
}

interface ModelOptions {
  readonly result?: number[];
  readonly total?: number[];
  readonly handicap?: number[];
  readonly goals?: number[];
  readonly overround?: number;
  readonly inPlayOverround?: number;
  readonly pause?: number;
  readonly end?: true;
}

async function setModel(context: Context, ref: string, options: ModelOptions): Promise<void> {
  const { id, model } = await findFixture(context.desk, ref);
  const body = options.end ? null : nextModel(model, options);
  await change(context, (commands, key) =>
    commands.call("PUT /api/fixtures/:id/model", { params: { id }, body }, key),
  );
}

/** What the trader has left out stays as in the present model. */
function nextModel(model: FixtureModel | undefined, options: ModelOptions): FixtureModel {
  const { result, goals, overround, inPlayOverround, pause } = options;
  const withLine = (type: "total" | "handicap") => {
    const [line, ...odds] = options[type] ?? [];
    return line === undefined ? [] : [{ type, line, odds }];
  };
  const from = [
    ...(result ? [{ type: "1x2" as const, odds: result }] : []),
    ...withLine("handicap"),
    ...withLine("total"),
  ];
  const { from: oldFrom, expectedGoals, guessed, ...terms } = model ?? {};
  const given = { ...(from.length > 0 && { from }), ...(goals && { expectedGoals: goals }) };
  const kept = {
    ...(oldFrom && { from: oldFrom }),
    ...(expectedGoals && { expectedGoals }),
    ...(guessed && { guessed }),
  };
  const isGiven = Object.keys(given).length > 0;
  if (!isGiven && model === undefined) throw new CommandError("give --result and --total, or --goals");
  return {
    ...(isGiven ? given : kept),
    ...terms,
    ...(overround !== undefined && { overroundBp: overround }),
    ...(inPlayOverround !== undefined && { inPlayOverroundBp: inPlayOverround }),
    ...(pause !== undefined && { pauseMs: Math.round(pause * 1000) }),
  };
}

async function rename(
  context: Context,
  ref: string,
  participants: readonly string[],
  {
    name,
    competition,
    reason,
  }: { readonly name?: string; readonly competition?: string; readonly reason: string },
): Promise<void> {
  const names = {
    ...(participants.length > 0 && { participants }),
    ...(name && { name }),
    ...(competition && { competition }),
  };
  if (Object.keys(names).length === 0)
    throw new CommandError("give the participants, --name or --competition");
  const params = { id: (await findFixture(context.desk, ref)).id };
  await change(context, (commands, key) =>
    commands.call("PATCH /api/fixtures/:id", { params, body: { ...names, reason } }, key),
  );
}

async function withdraw(
  { desk, output }: Context,
  ref: string,
  runner: string,
  options: PreviewOptions & {
    readonly reason: string;
    readonly publicReason?: string;
    readonly deduction?: number | "rule4";
    readonly force?: true;
  },
): Promise<void> {
  const fixture = await findFixture(desk, ref);
  const { reason, publicReason, deduction, force } = options;
  const position = positionOf(fixture, runner);
  const body = {
    participant: position + 1,
    ...(publicReason && { publicReason }),
    reason,
    ...(deduction !== undefined && { deduction }),
    ...(force && { force }),
  };
  const send = (query: { dryRun?: "true" }) =>
    desk.ask((commands, key) =>
      commands.call("POST /api/fixtures/:id/withdraw", { params: { id: fixture.id }, query, body }, key),
    );
  const preview = (await send({ dryRun: "true" })) as WithdrawalPreview;
  const words = `Non-runner: ${fixture.participants[position]}. ${formatWithdrawal(desk, preview)}`;
  if (!(await confirm(output, options, { json: preview, words }))) return;
  const done = (await send({})) as FixtureDetail;
  output.answer(done, formatGames(desk, done.games));
}

/** From 0. A number is that of the card, which may have gaps. */
function positionOf(fixture: Fixture, runner: string): number {
  const { participants } = fixture;
  const numbers = cardNumbersOf(fixture);
  const isNamed = (name: string): boolean =>
    name.localeCompare(runner.trim(), "en", { sensitivity: "base" }) === 0;
  const position = /^\d+$/.test(runner) ? numbers.indexOf(Number(runner)) : participants.findIndex(isNamed);
  if (position >= 0) return position;
  const card = participants.map((name, at) => `${numbers[at]} ${name}`).join(", ");
  throw new CommandError(`no runner has the number or name "${runner}". The card has: ${card}`);
}
