// `quorumbook late-bets`: what a match took between a goal or a red card and the book's suspension for it.
import { acceptedFrom } from "@quorumbook/betting-core/internal";
import type { Command } from "commander";
import type { Fixture, VoidedBets } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";
import { readCount } from "../lib/readers.ts";
import {
  confirm,
  type Context,
  type OnDesk,
  type PreviewOptions,
  PUBLIC_REASON,
  withApproval,
  withPreview,
} from "./desk-command.ts";
import type { Desk } from "./desk.ts";
import { findFixture } from "./find-fixture.ts";
import { printable } from "./format-report.ts";
import { fellAtOf, readFell } from "./goal-times.ts";
import { namesOf } from "./names-of.ts";

/** No book has taken anything in this span. */
const NO_TIME = { from: new Date(0).toISOString(), until: new Date(1).toISOString() };
const AFTER_GOAL = "Taken after a goal";
const AT_FALSE_STATE = "Priced at a score or a red card that was later corrected";

interface Options extends PreviewOptions {
  readonly goal?: number;
  readonly card?: number;
  readonly reversal?: true;
  readonly fell?: string | number;
  readonly reason: string;
  readonly publicReason?: string;
  readonly force?: true;
  readonly approval?: readonly string[];
}

export function lateBetsCommand(program: Command, onDesk: OnDesk): void {
  const command = program
    .command("late-bets")
    .description("show and void the bets, legs and cash-outs between a goal or a red card and its report")
    .argument("<ref>", "the fixture");
  onDesk(
    withApproval(withPreview(command))
      .option("--goal <number>", "1 is the first goal of the match (default: the latest)", readCount)
      .option("--card <number>", "a red card in place of a goal; 1 is the first", readCount)
      .option("--reversal", "what was priced at a goal or card that was taken back, as the inbox lists it")
      .option(
        "--fell <when>",
        "a time, or 12s before its report (default: its own time, or the source's lag)",
        readFell,
      )
      .option("--reason <text>", "kept in the audit log", AFTER_GOAL)
      .option(...PUBLIC_REASON)
      .option("--force", "even if the house can then lose more than its limit"),
    voidLateBets,
  );
}

async function voidLateBets({ desk, output }: Context, ref: string, options: Options): Promise<void> {
  const fixture = await findFixture(desk, ref);
  const params = { id: fixture.id };
  const span = options.reversal ? await reversedSpanOf(desk, fixture, options) : spanOf(fixture, options);
  const preview = await desk.ask((commands) =>
    options.reversal
      ? commands.call("POST /api/fixtures/:id/void-bets", {
          params,
          query: { dryRun: "true" },
          body: { ...span, reason: AT_FALSE_STATE },
        })
      : commands.call("GET /api/admin/fixtures/:id/positions", { params, query: span }),
  );
  const { positions = [], previewHash } = preview;
  if (span === NO_TIME)
    return output.answer(preview, "Nothing was taken late, because bets waited until the report had come.");
  if (positions.length === 0)
    return output.answer(preview, `Nothing was taken from ${span.from} until ${span.until}.`);
  if (!(await confirm(output, options, { json: preview, words: await formatPositions(desk, preview) })))
    return;
  const { card, publicReason = options.reversal && AT_FALSE_STATE, force } = options;
  const usual = options.reversal
    ? AT_FALSE_STATE
    : card === undefined
      ? AFTER_GOAL
      : "Taken after a red card";
  const reason = options.reason === AFTER_GOAL ? usual : options.reason;
  const body = {
    ...span,
    reason,
    ...(publicReason && { publicReason }),
    ...(force && { force }),
    ...(previewHash && { previewHash }),
  };
  const done = await desk.ask((commands, key) =>
    commands.call("POST /api/fixtures/:id/void-bets", { params, query: {}, body }, key),
  );
  const { voided, legs = 0, sales = 0, refunded } = done;
  output.answer(
    done,
    `Voided: ${voided} bets, ${legs} legs, ${sales} cash-outs. Refunded: ${desk.money(refunded)}.`,
  );
}

async function reversedSpanOf(desk: Desk, { id }: Fixture, { goal, card, fell, approval }: Options) {
  if ((goal ?? card ?? fell) !== undefined)
    throw new CommandError("--reversal takes no --goal, --card or --fell");
  const { lateBets, approvals } = await desk.ask((commands) =>
    commands.call("GET /api/admin/inbox", { query: { reversals: "true" } }),
  );
  const item = lateBets.find(({ fixtureId }) => fixtureId === id);
  if (item === undefined) {
    // While its void waits for a second admin, the inbox lists that request in place of the item.
    const asked = approvals.findLast(
      ({ state, path, body }) =>
        state === "open" && path.startsWith(`/api/fixtures/${id}/void-bets`) && body["inSlices"] === true,
    );
    if (asked === undefined)
      throw new CommandError(
        "your inbox lists no bets at a false score for this match. Only admins see them",
      );
    // That request may be about other late bets. An approval covers its whole body, so it fits only the right one.
    if (approval === undefined)
      throw new CommandError(
        `request ${asked.id} to void bets of this match waits in the inbox. Have it approved or declined first`,
      );
    return { from: String(asked.body["from"]), until: String(asked.body["until"]), inSlices: true as const };
  }
  if (item.reversal === undefined)
    throw new CommandError(
      "the inbox lists earlier late bets of this match. Void them or let them stand first",
    );
  return { from: item.from, until: item.until, inSlices: true as const };
}

function spanOf({ allGoals = [], cards = [], waits = [] }: Fixture, { goal, card, fell }: Options) {
  if (goal !== undefined && card !== undefined) throw new CommandError("give either --goal or --card");
  const kind = card === undefined ? "goal" : "red card";
  const incidents: typeof allGoals = card === undefined ? allGoals : cards;
  const number = card ?? goal ?? incidents.length;
  const incident = incidents[number - 1];
  if (incident?.reportedAt === undefined)
    throw new CommandError(
      `the book has ${incidents.length === 0 ? `no ${kind} of this match` : `no report of ${kind} ${number}`}. "quorumbook game void-bets --match" takes any time`,
    );
  const { fellAt, lagMs } = incident;
  const reportedAt = Date.parse(incident.reportedAt);
  const earliest = lagMs === undefined ? undefined : new Date(reportedAt - lagMs).toISOString();
  const from = fell === undefined ? (fellAt ?? earliest) : fellAtOf(fell, reportedAt);
  if (from === undefined)
    throw new CommandError(
      `nobody has said when ${kind} ${number} ${card === undefined ? "fell" : "was shown"}. Give --fell, such as --fell 12s`,
    );
  const waited = waits.map((wait) => ({ from: Date.parse(wait.from), ms: wait.ms }));
  const accepted = acceptedFrom(waited, Date.parse(from));
  // Whatever arrived after the incident was still waiting at its report, and has been refused.
  if (waits.length > 0 && accepted + Number(from === earliest) > reportedAt) return NO_TIME;
  // What was taken in the millisecond of the report came before it.
  return { from: new Date(accepted).toISOString(), until: new Date(reportedAt + 1).toISOString() };
}

async function formatPositions(
  desk: Desk,
  { positions = [], refunded, excess, hasMore }: VoidedBets,
): Promise<string> {
  const nameOf = await namesOf(desk, positions);
  const rows = positions.map(({ kind, betId, multipleId, at, userId, gameId, outcome, stake, price }) => [
    kind,
    String(betId ?? multipleId ?? ""),
    at,
    nameOf(userId),
    `${gameId} ${outcome}`,
    desk.money(stake),
    price === undefined ? "" : desk.money(price),
  ]);
  const needsForce = excess
    ? ` The house could then lose ${desk.money(excess)} beyond its limit, which needs --force.`
    : "";
  const listed = table([["kind", "number", "taken", "customer", "game", "stake", "cashed out for"], ...rows]);
  return printable([
    ...listed.split("\n"),
    `To refund: ${desk.money(refunded)}.${needsForce}`,
    ...(hasMore ? ["These are only the earliest. All later ones of that time are voided too."] : []),
  ]);
}
