// Version 9 has no holds. So a node claims the withdrawal itself, under a name that says the cause.
import type { Command, HoldCause, PaymentView } from "@quorumbook/betting-core";
import { holderFor } from "@quorumbook/betting-core/internal";
import type { BookServices } from "../services/book-services.ts";

export function claimAsHold(paymentId: number, cause: HoldCause): Command {
  const actor = holderFor(cause);
  return { type: "claimPayment", actor, paymentId, by: "person", holder: actor };
}

/** Whether the book would take a claim. A hold that it refuses would only fill the log. */
export function isClaimable(
  { machine: { book } }: Pick<BookServices, "machine">,
  payment: PaymentView,
): boolean {
  const { id, userId, claim, underReview } = payment;
  if (claim !== undefined || underReview || book.holdsPayouts) return false;
  return !book.isPayoutFrozen(id) && !book.reviews.holdsPayoutsOf(userId);
}

/**
 * When claims become required, a program without them may be sending any withdrawal that waits. The holds come first, so
 * that a crash cannot leave the rule without them.
 */
export async function holdWaitingWithdrawals<Result>(
  machine: BookServices["machine"],
  submit: (command: Command) => Promise<unknown>,
  requireClaims: () => Promise<Result>,
): Promise<Result> {
  const seen = new Set<number>();
  const holdAll = async (): Promise<void> => {
    const lastId = machine.book.payments({ limit: 1 }).items[0]?.id ?? 0;
    for (let cursor: number | null | undefined; cursor !== null;) {
      const query = {
        state: "requested",
        kind: "withdrawal",
        ...(cursor !== undefined && { cursor }),
      } as const;
      const page = machine.book.payments(query);
      const unseen = page.items.filter(({ id }) => id <= lastId && !seen.has(id));
      for (const { id } of unseen) seen.add(id);
      const open = unseen.filter((payment) => isClaimable({ machine }, payment));
      const hold = { type: "claimPayment", actor: holderFor("upgrade"), by: "person" } as const;
      await Promise.all(open.map(({ id }) => submit({ ...hold, paymentId: id })));
      cursor = page.nextCursor;
    }
  };
  await holdAll();
  const result = await requireClaims();
  await holdAll();
  return result;
}
