// `quorumbook game void-bets`: voids what a market, or its whole match, took in a span of time.
import type { BetsToVoid, VoidedBets } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import type { Context } from "./desk-command.ts";

export async function voidBets(
  { desk, output }: Context,
  gameId: number,
  { from, until, reason, publicReason, force, dryRun, match }: BetsToVoid & { dryRun?: true; match?: true },
): Promise<void> {
  const body = {
    from,
    reason,
    ...(publicReason && { publicReason }),
    ...(until && { until }),
    ...(force && { force }),
  };
  const id = match ? (await desk.ask((commands) => commands.game(gameId))).fixtureId : gameId;
  if (id === undefined) throw new CommandError(`game ${gameId} belongs to no match. Leave out --match`);
  const route = match ? "POST /api/fixtures/:id/void-bets" : "POST /api/games/:id/void-bets";
  const query = dryRun ? ({ dryRun: "true" } as const) : {};
  const answer = await desk.ask((commands, key) =>
    commands.call(route, { params: { id }, query, body }, dryRun ? undefined : key),
  );
  const refunded = desk.money(answer.refunded);
  if (!dryRun)
    return output.answer(answer, `Bets voided: ${answer.voided}. Refunded: ${refunded}.${others(answer)}`);
  const needsForce = answer.excess
    ? ` The house could then lose ${desk.money(answer.excess)} beyond its limit, which needs --force.`
    : "";
  const words = `Bets to void: ${answer.betIds?.join(", ") || "none"}. To refund: ${refunded}.`;
  output.answer(answer, `${words}${others(answer)}${needsForce}\nDry run: nothing was changed.`);
}

function others({ legs, waiting, sales }: VoidedBets): string {
  return [
    legs && ` Legs of accumulators: ${legs}.`,
    waiting && ` Waiting requests: ${waiting}.`,
    sales && ` Cash-outs: ${sales}.`,
  ]
    .filter(Boolean)
    .join("");
}
