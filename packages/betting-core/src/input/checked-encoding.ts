// The encoder that programs get. The writer alone would turn a stake of 12.5 into 12 without a word.

import type { Command } from "../all-features/commands.ts";
import { encodeCommand as encode } from "../all-features/declared.ts";
import { CodecError } from "../kernel/base/errors.ts";
import type { NumberedBet } from "../kernel/bets/numbered-bet.ts";
import { commandMistake, typeMistake } from "./check-command.ts";
import { asMeant } from "./read-mistakes.ts";

/**
 * Canonical bytes: equal commands give equal bytes on every machine.
 *
 * @returns format byte, type byte, actor, key, fields of the type
 * @throws CodecError `CODEC_MALFORMED` that names a field which is missing, or whose value has no single meaning
 */
export function encodeCommand(command: Command | NumberedBet): Uint8Array<ArrayBuffer> {
  const isNumbered = (command as Partial<NumberedBet> | undefined)?.position !== undefined;
  if (isNumbered || commandMistake(command) === undefined) return encode(command);
  const meant = typeMistake(command) === undefined ? asMeant(command as Command) : command;
  const mistake = commandMistake(meant);
  if (mistake !== undefined) throw new CodecError("CODEC_MALFORMED", mistake);
  return encode(meant);
}
