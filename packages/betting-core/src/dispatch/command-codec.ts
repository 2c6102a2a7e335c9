// Commands as bytes: version, type, actor, key, body. Canonical, so that equal commands are equal bytes; strict, so
// that a malformed command cannot come into being.

import type { NumberedBet } from "../features/bets/numbered-bet.ts";
import type { Command, CommandType, Envelope } from "../commands.ts";
import { COMMAND, COMMAND_TYPES } from "./declared.ts";
import { CodecError } from "../base/errors.ts";
import { SYSTEM, trusted, type UserId } from "../base/units.ts";
import { decodeBet, encodeBet, NUMBERED_VERSION } from "../features/bets/bet-codec.ts";
import { ByteReader } from "../base/bytes/byte-reader.ts";
import { ByteWriter } from "../base/bytes/byte-writer.ts";
import { readBody, writeBody } from "./command-body.ts";
import { KEY_MAX } from "../base/bytes/layout.ts";
import { NEW_FIELDS } from "./version-2-layouts.ts";

/** First byte of every command. A change of layout takes the next number, and the old one stays readable. */
export const COMMAND_VERSION = 1;
const ACTOR_MAX = 128;

const scratch = new ByteWriter();

/**
 * Canonical bytes: equal commands give equal bytes on every machine.
 *
 * @returns version byte, type byte, actor, key, fields of the type
 */
export function encodeCommand(command: Command | NumberedBet): Uint8Array {
  if ("position" in command) return encodeBet(command);
  scratch.clear();
  scratch.byte(COMMAND_VERSION).byte(COMMAND[command.type]).text(command.actor).optionalText(command.key);
  writeBody(scratch, command);
  return scratch.take();
}

/**
 * The command that {@link encodeCommand} made these bytes of.
 *
 * @throws CodecError `CODEC_VERSION` for a version not known here, `CODEC_TRUNCATED` where bytes are missing,
 * `CODEC_MALFORMED` for all else that it cannot have made: trailing bytes, another encoding of a number, values
 * out of range
 */
export function decodeCommand(bytes: Uint8Array): Command {
  const from = new ByteReader(bytes);
  const version = from.byte();
  if (version !== COMMAND_VERSION) {
    throw new CodecError(
      "CODEC_VERSION",
      `a command of version ${version}; ${COMMAND_VERSION} is known here`,
    );
  }
  const type = COMMAND_TYPES[from.choice(COMMAND_TYPES.length)] as CommandType;
  const actor = trusted<UserId>(from.text(ACTOR_MAX, 1));
  const key = from.optionalText(KEY_MAX, 1);
  const envelope: Envelope = key === undefined ? { actor } : { actor, key };
  const command = readBody(from, type, envelope);
  from.end();
  if ((type in NEW_FIELDS || type === "putFixture") && !isEncodedAs(command, bytes)) {
    throw new CodecError("CODEC_MALFORMED", `these are not the canonical bytes of this ${type}`);
  }
  if (actor === SYSTEM && OF_USERS.has(type)) {
    throw new CodecError("CODEC_MALFORMED", `${type} is a user's command, not the system's`);
  }
  return command;
}

/** Like {@link decodeCommand}, but also reads numbered bets. */
export function decodeLogged(bytes: Uint8Array): Command | NumberedBet {
  return bytes[0] === NUMBERED_VERSION ? decodeBet(bytes) : decodeCommand(bytes);
}

/** New fields and signed lines could be written in more than one way. */
function isEncodedAs(command: Command, bytes: Uint8Array): boolean {
  const canonical = encodeCommand(command);
  return canonical.length === bytes.length && canonical.every((byte, at) => byte === bytes[at]);
}

/** Commands that move the actor's own account. */
const OF_USERS: ReadonlySet<CommandType> = new Set([
  "openAccount",
  "deposit",
  "withdraw",
  "placeBet",
  "cashOut",
  "setLimits",
]);
