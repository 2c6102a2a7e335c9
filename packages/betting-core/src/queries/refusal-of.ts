// Tries a command without changing the book, so that nobody is asked to approve what the book would refuse.

import { COMMANDS, type DeclaredCommand } from "../all-features/declared.ts";
import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { turnAway } from "../kernel/apply/admission.ts";
import { InvariantError } from "../kernel/base/errors.ts";
import { isRefusal } from "../kernel/base/rejected.ts";
import type { Rejection } from "../kernel/base/rejections.ts";

/**
 * @param command one whose declaration has `hasTrial`, without a key
 * @returns undefined if the book would take it, and also if only the archive can tell
 */
export function refusalOf(book: Book, command: DeclaredCommand, at: number): Rejection | undefined {
  const state = stateOf.get(book)!;
  const declaration = COMMANDS.declarationOf(command.type);
  if (declaration.hasTrial !== true) throw new InvariantError(`${command.type} has no trial`);
  const { outcome } = turnAway(state, command) ?? {};
  if (outcome?.status === "rejected")
    return outcome.rejection.code === "archived" ? undefined : outcome.rejection;
  const result = declaration.decide(state, command, at);
  return isRefusal(result) ? result : undefined;
}
