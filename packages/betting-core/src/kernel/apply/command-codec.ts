// Commands as bytes: format, type, actor, key, body. Equal commands give equal bytes, and the reader refuses all other
// bytes, so a malformed command cannot come into being.

import { checkBytes } from "../base/arguments.ts";
import { ByteReader } from "../base/bytes/byte-reader.ts";
import { ByteWriter } from "../base/bytes/byte-writer.ts";
import { KEY_MAX, type Layout } from "../base/bytes/layout.ts";
import { CodecError } from "../base/errors.ts";
import { SYSTEM, trusted, type UserId } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";
import { BOOK_VERSION, SINCE } from "../base/versions.ts";
import { NUMBERED_VERSION } from "../bets/bet-codec.ts";
import { isBet } from "../bets/numbered-bet.ts";
import { readPlainBet, writePlainBet } from "../bets/plain-bet-layout.ts";
import type { CommandList } from "./command-list.ts";
import type { AnyCommand } from "./declaration.ts";

/**
 * The first byte of a command is its format. It is 1 for all that versions 1 and 2 know, and 2 for a numbered bet. From 3
 * on it is the version that the command needs, so an older program refuses it and cannot misread it.
 */
const FIRST_FORMAT = 1;
const ACTOR_MAX = 128;

const scratch = new ByteWriter();

/**
 * Canonical bytes: equal commands give equal bytes on every machine.
 *
 * @returns format byte, type byte, actor, key, fields of the type
 */
export function writeCommand<State, Command extends AnyCommand>(
  commands: CommandList<State, Command>,
  command: Command,
): Uint8Array<ArrayBuffer> {
  begin(commands, command)
    .byte(scratch.format)
    .byte(commands.byteOf(command.type))
    .text(command.actor)
    .optionalText(command.key);
  return withBody(commands, command).take();
}

/** The bytes of what a command asks: everything but its type, actor and key. They are valid until the next call. */
export function writeBody(commands: CommandList, command: AnyCommand): Uint8Array {
  begin(commands, command);
  return withBody(commands, command).lend();
}

function begin<State, Command extends AnyCommand>(
  commands: CommandList<State, Command>,
  command: Command,
): ByteWriter {
  const version = commands.versionUsedBy(command);
  scratch.format = version >= SINCE.versionInFormat ? version : FIRST_FORMAT;
  return scratch.clear();
}

function withBody<State, Command extends AnyCommand>(
  commands: CommandList<State, Command>,
  command: Command,
): ByteWriter {
  if (isBet(command)) writePlainBet(scratch, command);
  else (commands.declarationOf(command.type).body as Layout<unknown>).write(scratch, command);
  return scratch;
}

/** @throws CodecError for all bytes that `writeCommand` cannot have made */
export function readCommand<State, Command extends AnyCommand>(
  commands: CommandList<State, Command>,
  bytes: Uint8Array,
): Command {
  checkBytes(bytes, "The bytes of a command");
  const from = new ByteReader(bytes);
  from.format = from.byte();
  if (from.format !== FIRST_FORMAT && (from.format <= NUMBERED_VERSION || from.format > BOOK_VERSION)) {
    throw new CodecError(
      "CODEC_VERSION",
      `a command of version ${from.format}; versions up to ${BOOK_VERSION} are known here`,
    );
  }
  const type = commands.typeAt(from.choice(commands.length));
  if (type === undefined) throw new CodecError("CODEC_MALFORMED", "this book has no such command");
  const actor = trusted<UserId>(from.text(ACTOR_MAX, 1));
  const key = from.optionalText(KEY_MAX, 1);
  const envelope: Envelope = key === undefined ? { actor } : { actor, key };
  const declaration = type === "placeBet" ? undefined : commands.declarationOf(type);
  const command = (declaration === undefined
    ? readPlainBet(from, envelope)
    : { type, ...envelope, ...declaration.body.read(from) }) as unknown as Command;
  from.end();
  // A command could be written with parts, or in a format, that it does not need.
  const hasOneForm =
    from.format === FIRST_FORMAT &&
    (declaration === undefined || (declaration.since <= 2 && declaration.body.needs === undefined));
  if (!hasOneForm && !areEqual(writeCommand(commands, command), bytes)) {
    throw new CodecError("CODEC_MALFORMED", `these are not the canonical bytes of this ${type}`);
  }
  if (actor === SYSTEM && declaration?.actor !== "any") {
    throw new CodecError("CODEC_MALFORMED", `${type} is a user's command, not the system's`);
  }
  return command;
}

function areEqual(one: Uint8Array, other: Uint8Array): boolean {
  return one.length === other.length && one.every((byte, at) => byte === other[at]);
}
