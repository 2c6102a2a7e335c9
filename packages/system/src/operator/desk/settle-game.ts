// `quorumbook game settle`: a result by hand, or its correction.
import type { Verdict } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { confirm, type Context, type PreviewOptions } from "./desk-command.ts";
import { formatGames, formatMultiplesEffect } from "./words.ts";

interface Options extends PreviewOptions {
  readonly push?: true;
  readonly grades?: readonly string[];
  readonly reason?: string;
  readonly publicReason?: string;
}

export async function settleGame(
  { desk, output }: Context,
  id: number,
  winners: readonly string[],
  options: Options,
): Promise<void> {
  const verdict = verdictOf(winners, options);
  const { status, question } = await desk.ask((commands) => commands.game(id));
  const { reason = "", publicReason } = options;
  const isCorrection = status === "settled" || status === "voided";
  if (isCorrection && reason === "")
    throw new CommandError(`game ${id} is ${status}. To correct that, add --reason`);
  const preview = await desk.ask((commands) =>
    isCorrection
      ? commands.previewResettlement(id, verdict, { multiples: "optional" })
      : commands.previewSettlement(id, verdict, { multiples: "optional" }),
  );
  const { grades = winners, paid, bookResult, previewHash } = preview;
  const words = `${question}: ${grades.join(", ")}. Paid: ${desk.money(paid)}. House: ${desk.money(bookResult)}.${formatMultiplesEffect(desk, preview)}`;
  if (!(await confirm(output, options, { json: preview, words }))) return;
  const settled = await desk.ask((commands, key) =>
    isCorrection
      ? commands.resettle(id, verdict, reason, key, {
          previewHash,
          voided: status === "voided",
          ...(publicReason && { publicReason }),
        })
      : commands.settle(id, verdict, previewHash, key),
  );
  output.answer(settled, formatGames(desk, [settled.game]));
}

function verdictOf(winners: readonly string[], { push, grades }: Options): Verdict {
  const [winner] = winners;
  if ([winner, push, grades].filter(Boolean).length !== 1) {
    throw new CommandError("give one result: the winners (such as opt1), --push or --grades");
  }
  if (grades !== undefined) return { grades };
  if (winner === undefined) return { push: true };
  return winners.length === 1 ? { winner } : { winners };
}
