// The calls that reach the book's commands and its version directly.

import type { Command } from "../../all-features/commands.ts";
import { decodeCommand, encodeCommand } from "../../all-features/declared.ts";
import { checkCommand } from "../../input/check-command.ts";
import { BOOK_VERSION } from "../../kernel/base/versions.ts";
import type { Context, Plan } from "../plan.ts";
import { Refusal } from "../refusal.ts";
import { TICK } from "../transaction.ts";

import * as read from "../readers.ts";

export function apply(_before: Context, command: Command): Plan<unknown> {
  checkCommand(command);
  // A log that already has this command must still replay, so it is refused here and not in `execute`.
  if (command.type === "storeSegment")
    throw new Refusal({
      code: "invalid_request",
      path: "type",
      message:
        "storeSegment would move rows into an archive, which a Bookmaker cannot read back. To archive, use createBook with its option archive.",
    });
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
