// `quorumbook game settle`: a result by hand, or its correction.
import type { Game, SettlePreview, Verdict } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { Refused } from "../online/refused.ts";
import { confirm, type Context, type PreviewOptions } from "./desk-command.ts";
import { formatGames, formatMultiplesEffect, formatResult } from "./words.ts";
import { outcomeKeys } from "./outcome-keys.ts";

interface Options extends PreviewOptions {
  readonly close?: true;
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
  const game = await desk.ask((commands) => commands.game(id));
  const verdict = verdictOf(outcomeKeys(game, winners), options);
  const { status } = game;
  const { reason = "", publicReason } = options;
  const isCorrection = status === "settled" || status === "voided";
  if (isCorrection && reason === "")
    throw new CommandError(`game ${id} is ${status}. To correct that, add --reason`);
  const isOpen = status === "open" || status === "suspended";
  const isAsked = process.stdin.isTTY && !options.yes;
  if (isOpen && !isAsked && !options.close && !options.dryRun)
    throw new CommandError(
      `wrong_status: Game ${id} is ${status}. To close betting and settle it, add --close`,
    );

  const readPreview = async () => {
    const json = await desk.ask((commands) =>
      isCorrection
        ? commands.previewResettlement(id, verdict, { multiples: "optional" })
        : commands.previewSettlement(id, verdict, { multiples: "optional" }),
    );
    return { json, words: formatPreview(desk, game, json) };
  };
  let preview = await readPreview();
  if (!(await confirm(output, options, preview, isOpen ? "Close betting and settle?" : undefined))) return;
  if (isOpen) {
    await desk.ask((commands, key) =>
      commands.call("POST /api/games/:id/close", { params: { id }, body: {} }, key),
    );
    output.progress("Betting is closed.");
    const confirmed = preview.words;
    preview = await readPreview();
    if (preview.words !== confirmed) {
      await confirm(output, options, preview, "The bets changed meanwhile. Settle?").catch(
        (cause: unknown) => {
          throw new CommandError("cancelled; the game is closed, but not settled", undefined, { cause });
        },
      );
    }
  }
  const { previewHash } = preview.json;
  const settled = await desk
    .ask((commands, key) =>
      isCorrection
        ? commands.resettle(id, verdict, reason, key, {
            previewHash,
            voided: status === "voided",
            ...(publicReason && { publicReason }),
          })
        : commands.settle(id, verdict, previewHash, key),
    )
    .catch((error: Error) => {
      // The server speaks only of the settlement, but this command has closed the game.
      if (isOpen && error instanceof Refused)
        output.progress("The game is now closed, but its settlement has not gone through.");
      throw error;
    });
  output.answer(
    settled,
    `${formatGames(desk, [settled.game])}\nPaid: ${desk.money(settled.paid)}. House: ${desk.money(settled.bookResult)}.`,
  );
}

function formatPreview(desk: Context["desk"], { question, outcomes }: Game, preview: SettlePreview): string {
  const { grades, paid, takenBack, bookResult } = preview;
  const back = takenBack ? `, and take back ${desk.money(takenBack)}` : "";
  return [
    question,
    grades && `Result: ${formatResult(outcomes, grades)}.`,
    `This would pay ${desk.money(paid)}${back}. House: ${desk.money(bookResult)}.${formatMultiplesEffect(desk, preview)}`,
  ]
    .filter(Boolean)
    .join("\n");
}

function verdictOf(winners: readonly string[], { push, grades }: Options): Verdict {
  const [winner] = winners;
  if ([winner, push, grades].filter(Boolean).length !== 1) {
    throw new CommandError("give one result: the winning outcome, --push or --grades");
  }
  if (grades !== undefined) return { grades };
  if (winner === undefined) return { push: true };
  return winners.length === 1 ? { winner } : { winners };
}
