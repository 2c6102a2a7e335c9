// `quorumbook verify-receipt`: checks a saved receipt without asking the house, and says what it proves.
import { createReadStream } from "node:fs";
import { text } from "node:stream/consumers";
import {
  ODDS_SCALE,
  type Receipt,
  type ReceiptFault,
  type ReceiptVerdict,
  verifyReceipt,
} from "@quorumbook/betting-core";
import type { Command } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { printable } from "../desk/format-report.ts";
import { credentialsFrom } from "../online/credentials.ts";
import type { Shell } from "../shell.ts";
import { signerAt } from "./ask-the-book.ts";

/** The receipt of the largest multiple is far smaller. */
const FILE_BYTES_MAX = 4 * 1024 * 1024;

const FAULTS: Readonly<Record<ReceiptFault, string>> = {
  malformed: "the receipt or the key cannot be read. It is incomplete, or from a newer release",
  unknown_key: "the receipt is not signed with this key. If the house has replaced its key, add --book URL",
  bad_signature: "the signature does not match the checkpoint",
  not_in_history: "the bet or its names are not in the history that was signed",
};

type Valid = Extract<ReceiptVerdict<"bet" | "multiple">, { valid: true }>;

export function receiptCommand(program: Command, shell: Shell): void {
  shell
    .local(program.command("verify-receipt"))
    .description("check the receipt of a bet or an accumulator, and show what it proves")
    .argument(
      "<file>",
      "the file that the page has saved, or the response of a receipt's route",
      shell.readPath,
    )
    .requiredOption("--key <key>", "the house's public key, as GET /api/receipt-key has it")
    .option(
      "--book <url>",
      "ask the book whether the key is retired, and then whether its history has the receipt; a private book needs your login",
    )
    .action(
      async (
        file: string,
        { key, book }: { readonly key: string; readonly book?: string },
        command: Command,
      ) => {
        const receipt = await receiptIn(file);
        const note: unknown = receipt.checkpoint;
        const signer =
          book === undefined
            ? key.trim()
            : await signerAt(book, key.trim(), String(note), credentialsFrom(shell.env));
        const verdict = await verifyReceipt<"bet" | "multiple">(receipt, signer);
        if (!verdict.valid) throw new CommandError(`${file}: ${FAULTS[verdict.fault]}`, exitCodes.damaged);
        const checkpoint = { origin: verdict.checkpoint.origin, size: verdict.checkpoint.size };
        shell.of(command).verbatim.answer({ ...verdict, checkpoint }, printable(describe(verdict)));
      },
    );
}

async function receiptIn(file: string): Promise<Receipt> {
  const json = await text(createReadStream(file, { end: FILE_BYTES_MAX }));
  try {
    const saved = JSON.parse(json) as Receipt & { readonly receipt?: Receipt };
    return saved.receipt ?? saved;
  } catch (cause) {
    throw new CommandError(`${file} is not the JSON of a receipt`, exitCodes.damaged, { cause });
  }
}

function describe(verdict: Valid): string[] {
  const { checkpoint, picks } = verdict;
  const { userId, placedAt } = "bet" in verdict ? verdict.bet : verdict.multiple;
  const unnamed = "bet" in verdict ? [verdict.bet] : verdict.multiple.legs.flatMap((leg) => leg.picks);
  return [
    `Valid: it is among the ${checkpoint.size} entries that ${checkpoint.origin} has signed.`,
    ...(verdict.signedBy === undefined
      ? []
      : [`Your key has handed over to ${verdict.signedBy}. If a key may have been stolen, add --book URL.`]),
    `${termsOf(verdict)} Amounts are in minor units.`,
    `User ${userId} placed it at ${new Date(placedAt).toISOString()}.`,
    ...(picks?.map(
      ({ gameId, question, label, sides }) =>
        `  game ${gameId}: ${label} (${question}; ${sides.join(" | ")})`,
    ) ?? [
      ...unnamed.map(({ gameId, outcome }) => `  game ${gameId}: ${outcome}`),
      "This receipt has no names, so it does not prove which sides these were.",
    ]),
  ];
}

function termsOf(verdict: Valid): string {
  if ("bet" in verdict) {
    const { betId, stake, odds, payout } = verdict.bet;
    return `Bet ${betId}: ${stake} at ${odds / ODDS_SCALE}, to pay ${payout}.`;
  }
  const { id, stake, legs, potentialPayout } = verdict.multiple;
  const odds = legs.map((leg) => leg.odds / ODDS_SCALE).join(", ");
  return `Accumulator ${id}: ${stake} a line at ${odds}, to pay up to ${potentialPayout}.`;
}
