// A change of a customer's terms. The book resets a limit that a command leaves out.
import type { Book, UserId } from "@quorumbook/betting-core";
import type { Seen } from "@quorumbook/server-kit/text";
import type { Edit } from "../edits/edit.ts";

export function termsEdit<Body extends { readonly ifUnchanged?: Seen }>(
  book: Book,
  userId: string,
  { ifUnchanged: seen, ...wanted }: Body,
): Edit<Omit<Body, "ifUnchanged">> {
  const current = { stakeMax: null, shareBp: null, ...book.terms(userId as UserId) };
  return { seen, wanted, current, whole: ["stakeMax", "shareBp"] };
}
