// Finds out whether the book would refuse a request, before a second admin is asked for it.
import type { CommandOf, CommandType, MinorUnits } from "@quorumbook/betting-core";
import { refusalOf } from "@quorumbook/betting-core/internal";
import { refused } from "../../http/route-steps.ts";
import type { Fields } from "../../http/serve.ts";
import type { Scene } from "./guarded.ts";

/** Takes the fields that the route's handler submits. @throws ProblemError with the book's refusal */
export function tryCommand<Type extends CommandType>(
  { book, call: { actor }, now }: Scene,
  type: Type,
  fields: Fields<CommandOf<Type>>,
): void {
  const command = { ...(fields as object), type, actor } as Parameters<typeof refusalOf>[1];
  // The handler opens the account of a customer who has only signed up, and refuses an unknown one.
  if ("userId" in command && !book.hasAccount(command.userId)) return;
  const rejection = refusalOf(book, command, now);
  if (rejection !== undefined) throw refused(rejection);
}

/** For a command whose preview makes its checks. @throws ProblemError */
export function requirePreviewed(
  asked: { readonly previewHash?: string; readonly force?: boolean },
  { previewHash, excess = 0 }: { readonly previewHash?: string; readonly excess?: number },
): void {
  if (previewHash !== undefined && (asked.previewHash ?? previewHash) !== previewHash)
    throw refused({ code: "preview_stale", previewHash });
  if (excess > 0 && asked.force !== true)
    throw refused({ code: "margin_exceeded", excess: excess as MinorUnits });
}
