// The calls that reach the book's commands and its version directly.

import type { Command } from "../../all-features/commands.ts";
import { decodeCommand, encodeCommand } from "../../all-features/declared.ts";
import { checkCommand } from "../../input/check-command.ts";
import { BOOK_VERSION } from "../../kernel/base/versions.ts";
import type { Context, Plan } from "../plan.ts";
import { TICK } from "../transaction.ts";

import * as read from "../readers.ts";

export function apply(_before: Context, command: Command): Plan<unknown> {
  checkCommand(command);
  return { commands: [decodeCommand(encodeCommand(command))], result: (_after, outcome) => outcome };
}

export function upgrade(before: Context, version: unknown = BOOK_VERSION): Plan<number> {
  const upgradesTo = read.version(version, "upgrade: version");
  return {
    commands: upgradesTo > before.book.version ? [TICK] : [],
    upgradesTo,
    result: ({ book }) => book.version,
  };
}
