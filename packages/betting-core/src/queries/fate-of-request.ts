import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { fateOf, type RequestFate } from "../features/giving-up/request-fate.ts";
import type { UserId } from "../kernel/base/units.ts";

/** What the book has under this key now. It closes nothing, so `unknown` is not final. */
export function fateOfRequest(book: Book, actor: UserId, key: string, at: number = book.at): RequestFate {
  return fateOf(stateOf.get(book)!, actor, key, at) ?? { status: "unknown" };
}
