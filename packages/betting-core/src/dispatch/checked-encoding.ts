// The encoder that programs get. The writer alone would turn a stake of 12.5 into 12 without a word.

import { CodecError } from "../base/errors.ts";
import type { Command } from "../commands.ts";
import type { NumberedBet } from "../features/bets/numbered-bet.ts";
import { commandMistake, typeMistake } from "./check-command.ts";
import { encodeCommand as encode } from "./command-codec.ts";
import { asMeant } from "./read-slips.ts";

/**
 * Canonical bytes: equal commands give equal bytes on every machine.
 *
 * @returns format byte, type byte, actor, key, fields of the type
 * @throws CodecError `CODEC_MALFORMED` that names a field which is missing, or whose value has no single meaning
 */
export function encodeCommand(command: Command | NumberedBet): Uint8Array {
  const isNumbered = (command as Partial<NumberedBet> | undefined)?.position !== undefined;
  if (isNumbered || commandMistake(command) === undefined) return encode(command);
  const meant = typeMistake(command) === undefined ? asMeant(command as Command) : command;
  const mistake = commandMistake(meant);
  if (mistake !== undefined) throw new CodecError("CODEC_MALFORMED", mistake);
  return encode(meant);
}
