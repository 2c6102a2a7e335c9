// The waiting decisions that hold a customer's money, as staff see them.
import type { Book, UserId } from "@quorumbook/betting-core";
import { protectionsOf } from "@quorumbook/betting-core/internal";
import { holderText } from "../approvals/protections.ts";

const LISTED_MAX = 20;

export function holdsOf(book: Book, userId: UserId) {
  const protections = protectionsOf(book);
  const largest = protections.lossesOf(userId).toSorted((one, other) => other.amount - one.amount);
  return largest.slice(0, LISTED_MAX).map(({ by, amount }) => ({
    ...("feed" in by
      ? { cause: "proposal" as const, owner: by.feed, fixtureId: by.fixtureId }
      : { cause: "request" as const, owner: protections.authorOf(by.requestId) as string, ...by }),
    text: holderText(by),
    amount,
  }));
}
