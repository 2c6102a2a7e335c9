// Names what is wrong with a command that a program has built itself. The declarations say what each must look like.

import type { CommandType } from "../all-features/commands.ts";
import { COMMAND_TYPES, COMMANDS } from "../all-features/declared.ts";
import { didYouMean, isRecord, mustBe, wrong } from "../kernel/base/arguments.ts";
import { fieldsOf, money, number, optional, type Shaped, word } from "../kernel/base/bytes/layout.ts";
import { type ShapeFault, shapeFault, WHOLE } from "./shape-fault.ts";
import { acceptPolicy } from "../kernel/base/codes.ts";
import { InvariantError } from "../kernel/base/errors.ts";
import { BOOK_VERSION } from "../kernel/base/versions.ts";
import { NumberedBet } from "../kernel/bets/numbered-bet.ts";

const envelope = /* @__PURE__ */ fieldsOf<{ actor: string; key?: string }>({
  actor: word,
  key: optional(word),
});
/** The bet has no declaration. */
const bet: Shaped = {
  shape: {
    is: "fields",
    fields: [
      ["gameId", number],
      ["outcome", word],
      ["stake", money],
      ["odds", number],
      ["accept", acceptPolicy],
      ["minOdds", /* @__PURE__ */ optional(number)],
    ],
  },
};

// The path of a field tells what its number counts.
export const ODDS = /(?:odds|Odds)(?:\[\d+\])?$/;
export const MONEY = /(?:[sS]take|amount|price|[mM]argin|Bankroll|Balance)(?:Min|Max)?$/;
export const TIME = /(?:At|Until|By)$/;
const UNITS: readonly (readonly [RegExp, string])[] = [
  [ODDS, " of ten-thousandths (25000 is 2.50)"],
  [MONEY, " of minor units (1250 is 12.50)"],
  [TIME, " of milliseconds since 1970"],
  [/\.line$/, " of quarters (10 is 2.5)"],
];

/** @throws TypeError that names the field */
export function checkCommand(command: unknown): void {
  const mistake = commandMistake(command);
  if (mistake !== undefined) throw new TypeError(mistake);
}

/** Says in a sentence why this is no command, or which of its fields is wrong. */
export function commandMistake(command: unknown): string | undefined {
  const unknown = typeMistake(command);
  if (unknown !== undefined) return unknown;
  const { type } = command as { type: CommandType };
  const fault = fieldFault(command as { type: CommandType });
  return fault && mistakeOf(type, fault);
}

/** Says in a sentence why this is none of the book's commands. */
export function typeMistake(command: unknown): string | undefined {
  if (!isRecord(command) || typeof command["type"] !== "string")
    return mustBe("A command", 'an object with a type, such as { type: "deposit", actor, amount }', command);
  const { type } = command;
  if (COMMANDS.has(type)) return undefined;
  const hint = didYouMean(type, COMMAND_TYPES) || ` There are ${COMMAND_TYPES.join(", ")}.`;
  return `There is no command of the type ${JSON.stringify(type.slice(0, 60))}.${hint}`;
}

/** Returns the first field that the command's layout cannot write. */
export function fieldFault(command: { readonly type: CommandType }): ShapeFault | undefined {
  if (command instanceof NumberedBet) return undefined;
  return shapeFault(envelope, command) ?? shapeFault(bodyOf(command.type), command);
}

export function shapeOf(type: CommandType): Shaped {
  return { shape: { is: "parts", parts: [envelope, bodyOf(type)] } };
}

function bodyOf(type: CommandType): Shaped {
  return type === "placeBet" ? bet : COMMANDS.declarationOf(type).body;
}

/** @param last the index of the entry before */
export function checkEntry(entry: unknown, last: number): void {
  if (!isRecord(entry))
    throw wrong("The entry", "an object such as { index: book.index + 1, at: Date.now() }", entry);
  const { index, at, version } = entry;
  if (!Number.isInteger(index)) throw wrong("entry.index", "a whole number, such as book.index + 1", index);
  if (!Number.isFinite(Number(at)))
    throw wrong("entry.at", "a number of milliseconds, such as Date.now()", at);
  if (!Number.isInteger(version ?? 1)) throw wrong("entry.version", `1 to ${BOOK_VERSION}`, version);
  if ((index as number) <= last)
    throw new InvariantError(
      `entry ${index as number} comes after entry ${last}: each needs a higher index, such as book.index + 1`,
    );
}

export function mistakeOf(subject: string, fault: ShapeFault): string {
  return mustBe(subject + fault.path, wantedOf(fault), fault.value);
}

/** Continues "… must be". */
export function wantedOf({ path, wanted }: ShapeFault): string {
  return wanted === WHOLE ? wanted + (UNITS.find(([names]) => names.test(path))?.[1] ?? "") : wanted;
}
