// What follows from the list of commands: their types, their numbers, and the way from a command to its declaration.

import { readCommand, writeCommand } from "../kernel/apply/command-codec.ts";
import { CommandList } from "../kernel/apply/command-list.ts";
import type { AnyCommand, CommandDeclaration, Subject } from "../kernel/apply/declaration.ts";
import { checkObject } from "../kernel/base/arguments.ts";
import { decodeBet, encodeBet, NUMBERED_VERSION } from "../kernel/bets/bet-codec.ts";
import type { NumberedBet } from "../kernel/bets/numbered-bet.ts";
import type { AuditRow } from "../kernel/views.ts";
import type { BookState } from "./book-state.ts";
import { COMMAND_LIST } from "./command-list.ts";
import type { Command, CommandType } from "./commands.ts";

type Declared = Exclude<(typeof COMMAND_LIST)[number], "placeBet">;
/** Every command but the bet. */
export type DeclaredCommand = Parameters<Declared["decide"]>[1];
export type DeclaredAnswers = { readonly [Each in Declared as Each["type"]]: ReturnType<Each["answer"]> };
export type AuditedType = Extract<Declared, { readonly audited: true }>["type"];

/** What an admin, or the system, has done. This is an open list: a release may add to it. */
export type AuditAction = AuditedType | "growMargin" | "setAside";

/** One action, by whom and when. */
export interface AuditView extends AuditRow {
  readonly action: AuditAction;
}

/** The declaration of a command whose rule sees the whole book. */
export type Declaration<
  Command extends AnyCommand,
  Answer,
  Audited extends boolean = true,
> = CommandDeclaration<BookState, Command, Answer, Audited>;

export const COMMANDS: CommandList<BookState, Command> = new CommandList(COMMAND_LIST);

export const COMMAND_TYPES: readonly CommandType[] = COMMAND_LIST.map((each) =>
  each === "placeBet" ? each : each.type,
);

/**
 * The command that `encodeCommand` made these bytes of.
 *
 * @throws CodecError `CODEC_VERSION` for a version not known here, `CODEC_TRUNCATED` where bytes are missing,
 * `CODEC_MALFORMED` for all else that it cannot have made: trailing bytes, another encoding of a number, values
 * out of range
 */
export function decodeCommand(bytes: Uint8Array): Command {
  return readCommand(COMMANDS, bytes);
}

/** Like {@link decodeCommand}, but also reads numbered bets. */
export function decodeLogged(bytes: Uint8Array): Command | NumberedBet {
  return bytes?.[0] === NUMBERED_VERSION ? decodeBet(bytes) : decodeCommand(bytes);
}

/** The bytes of a command that the compiler has checked. */
export function encodeCommand(command: Command | NumberedBet): Uint8Array<ArrayBuffer> {
  return "position" in command ? encodeBet(command) : writeCommand(COMMANDS, command);
}

/** The least version of the book that takes this command. `openBook` needs none, because it sets the version. */
export function versionNeeded(command: Command): number {
  checkObject(command, "command", "an object with a type", "type");
  return COMMANDS.versionNeeded(command);
}

/** The games, bets and fixtures that a command needs in memory. */
export function subjectsOf(command: Command): readonly Subject[] {
  checkObject(command, "command", "an object with a type", "type");
  return COMMANDS.subjectsOf(command);
}
