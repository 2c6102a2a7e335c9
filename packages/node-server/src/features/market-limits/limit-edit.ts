// A change of a match's limit, which the desk shows as the highest limit of its undecided markets.
import type { Book } from "@quorumbook/betting-core";
import type { Seen } from "@quorumbook/server-kit/text";
import type { Edit } from "../edits/edit.ts";

export function limitEdit(
  book: Book,
  fixtureId: number,
  { ifUnchanged: seen, marginMax }: { readonly ifUnchanged?: Seen; readonly marginMax: number },
): Edit<{ readonly marginMax: number }> {
  const limits = (book.fixture(fixtureId)?.gameIds ?? [])
    .flatMap((id) => book.game(id) ?? [])
    .filter(({ status }) => status !== "settled" && status !== "voided")
    .map(({ pricing }) => pricing.marginMax ?? 0);
  return { seen, wanted: { marginMax }, current: { marginMax: Math.max(0, ...limits) } };
}
