// `quorumbook replay`: compares a book's results with those under another pricing.
import { type Command, Option } from "commander";
import { decimalText } from "@quorumbook/server-kit";
import { table } from "../../lib/table.ts";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { loadBook } from "./load-book.ts";
import { type PricingChange, replayBook, type WhatIf } from "./replay-book.ts";

const STRATEGIES = ["ratio/pre", "ratio/post", "cpmm", "lmsr", "tote"];

export function replayCommand(program: Command, shell: Shell): void {
  shell
    .local(program.command("replay"))
    .description("replay a stopped node's settled games under another pricing")
    .argument("<folder>", "its data folder, or a copy of it", shell.readPath)
    .addOption(new Option("--strategy <name>", "how odds follow the stakes").choices(STRATEGIES))
    .option("--commission <basis points>", "the house's cut", readCount)
    .option("--margin <minor units>", "the most that the house may lose on a game", readCount)
    .option("--virtual-stake <minor units>", "the larger it is, the less a bet moves the odds", readCount)
    .addHelpText(
      "after",
      "\nReplays the same stakes in the same order, in games with one winner. At other odds, people might have bet" +
        "\ndifferently. Without --strategy, quoted games keep their prices.",
    )
    .action(async (folder: string, options: PricingChange & { readonly commission?: number }, command) => {
      const { strategy, commission, margin, virtualStake } = options;
      const book = await loadBook(folder);
      const result = replayBook(book, {
        ...(strategy !== undefined && { strategy }),
        ...(commission !== undefined && { commissionBp: commission }),
        ...(margin !== undefined && { margin }),
        ...(virtualStake !== undefined && { virtualStake }),
      });
      shell.of(command).verbatim.answer(result, formatWhatIf(result, book.rules().currency.exponent));
    });
}

function formatWhatIf({ original, replayed, recordsFrom }: WhatIf, decimals: number): string {
  const money = (units: number): string => decimalText(units, decimals);
  const refused = Object.entries(replayed.bets.refused).map(([code, count]) => `${code} ${count}`);
  const note =
    recordsFrom === undefined ? "" : `Only games opened after ${recordsFrom}: older records were deleted.\n`;
  return (
    note +
    table([
      ["", "as it was", "what if"],
      ["games", String(original.games), String(replayed.games)],
      ["bets", String(original.bets.taken), String(replayed.bets.taken)],
      ["refused", "", refused.join(", ") || "none"],
      ["staked", money(original.staked), money(replayed.staked)],
      ["house result", money(original.houseResult), money(replayed.houseResult)],
      ["worst game", money(-original.worstGameLoss), money(-replayed.worstGameLoss)],
    ])
  );
}
