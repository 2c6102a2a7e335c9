// An entry of a replicated book's log, and its bytes. The first byte names its kind; a later format takes a new one.

import type { Command } from "../../all-features/commands.ts";
import { decodeCommand, encodeCommand } from "../../all-features/declared.ts";
import type { Book } from "../../book.ts";
import { ByteReader } from "../../kernel/base/bytes/byte-reader.ts";
import { ByteWriter } from "../../kernel/base/bytes/byte-writer.ts";
import { CodecError } from "../../kernel/base/errors.ts";
import { type GameId, trusted } from "../../kernel/base/units.ts";
import type { Transaction } from "../transaction.ts";

/** What the caller's node saw of a match or a question. If that has changed since, every node skips the entry. */
export interface Precondition {
  readonly subject: string | GameId;
  readonly state: string;
}

export type LogEntry =
  | { readonly transaction: Transaction; readonly precondition: Precondition | undefined }
  /** The book begins as the backup that has this fingerprint. */
  | { readonly backup: string };

/** The facts from which a call derives its commands. Logs store this text, so its form must never change. */
export function stateOfSubject(book: Book, subject: Precondition["subject"]): string {
  if (typeof subject === "number") return book.game(subject)!.status;
  const match = book.fixture(subject);
  return match === undefined
    ? ""
    : JSON.stringify([match.state, match.startsAt, match.competition, match.participants]);
}

const [UNCONDITIONAL, ON_MATCH, ON_QUESTION, BACKUP] = [0xb0, 0xb1, 0xb2, 0xb3];
const TEXT_MAX = 1 << 20;
const writer = /* @__PURE__ */ new ByteWriter();

export function encodeEntry(entry: LogEntry): Uint8Array {
  const to = writer.clear();
  if ("backup" in entry) return to.byte(BACKUP).text(entry.backup).take();
  const { transaction, precondition } = entry;
  if (precondition === undefined) to.byte(UNCONDITIONAL);
  else if (typeof precondition.subject === "string")
    to.byte(ON_MATCH).text(precondition.subject).text(precondition.state);
  else to.byte(ON_QUESTION).integer(precondition.subject).text(precondition.state);
  to.integer(transaction.version).byte(Number(transaction.ticksFirst)).optionalText(transaction.starts);
  const commands = transaction.commands.map(encodeCommand);
  to.integer(commands.length);
  for (const { length } of commands) to.integer(length);
  for (const command of commands) to.append(command);
  return to.take();
}

export function decodeEntry(bytes: Uint8Array): LogEntry {
  const from = new ByteReader(bytes);
  const kind = from.byte();
  if (kind === BACKUP) return { backup: from.text(TEXT_MAX) };
  let precondition: Precondition | undefined;
  if (kind === ON_MATCH) precondition = { subject: from.text(TEXT_MAX), state: from.text(TEXT_MAX) };
  else if (kind === ON_QUESTION)
    precondition = { subject: trusted<GameId>(from.integer()), state: from.text(TEXT_MAX) };
  else if (kind !== UNCONDITIONAL)
    throw new CodecError("CODEC_VERSION", "this log is another program's, or from a later release");
  const [version, ticksFirst, starts] = [from.integer(), from.choice(2) === 1, from.optionalText(TEXT_MAX)];
  const lengths: number[] = [];
  for (let left = from.integer(); left > 0; left--) lengths.push(from.integer());
  const commands: Command[] = lengths.map((length) => decodeCommand(from.slice(length)));
  return { transaction: { version, ticksFirst, starts, commands }, precondition };
}
