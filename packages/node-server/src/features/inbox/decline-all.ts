// Ends all that one author or feed has waiting, such as after a trader's dismissal. The admin first sees what that sets free.
import { type Command, gameId, type PaymentView, type UserId } from "@quorumbook/betting-core";
import { type Protector, protectionsOf } from "@quorumbook/betting-core/internal";
import { waitingWithdrawals } from "@quorumbook/sources/statement-tables";
import { hash } from "node:crypto";
import { invalidField } from "../../contract/invalid-field.ts";
import { logTime, refused } from "../../http/route-steps.ts";
import type { Call } from "../../http/serve.ts";
import type { BookServices } from "../../services/book-services.ts";

/** Each of these entries looks at all that waits, so only a few are applied in one event-loop iteration. */
const BATCH = 8;

interface Asked {
  readonly by?: string;
  readonly feed?: string;
  readonly previewHash?: string;
}

export async function declineAll(services: BookServices, call: Call, asked: Asked, isDryRun: boolean) {
  const { gateway, protections } = services;
  if ((asked.by === undefined) === (asked.feed === undefined))
    throw invalidField("/by", "or `feed` must be given, but not both");
  if (!isDryRun && asked.previewHash === undefined)
    throw invalidField("/previewHash", "must be that of a dry run of this request");
  await gateway.barrier(call.deadline);
  await protections.refresh();
  await protections.weighWithdrawals();
  const { commands, seen, hasEnded } = waitingOf(services, asked, call.actor);
  const previewHash = hash("sha256", JSON.stringify(seen)).slice(0, 16);
  const answer = { declined: commands.length, ...setFreeBy(services, hasEnded), previewHash };
  if (isDryRun || commands.length === 0) return answer;
  if (asked.previewHash !== previewHash) throw refused({ code: "preview_stale", previewHash });
  while (commands.length > 0)
    await Promise.all(commands.splice(0, BATCH).map((command) => gateway.submit(command, call.deadline)));
  return answer;
}

/** A request that an admin has approved is being carried out, and stays. */
function waitingOf(services: BookServices, { by, feed = "" }: Asked, actor: UserId) {
  const { book } = services.machine;
  const requests = book.inbox
    .approvals(logTime(services))
    .filter((each) => each.by === by && each.state !== "approved");
  const proposals = book.feeds().find(({ name }) => name === feed)?.proposals ?? [];
  const requestIds = new Set(requests.map(({ id }) => id));
  const commands: Command[] = [
    ...requests.map(({ id }) => ({ type: "decideApproval", actor, step: "withdraw", id }) as const),
    ...proposals.map(
      ({ fixtureId, since }) => ({ type: "declineProposal", actor, feed, fixtureId, since }) as const,
    ),
  ];
  return {
    commands,
    seen: [requests.map(({ askedIndex }) => askedIndex), proposals],
    hasEnded: (each: Protector): boolean =>
      "feed" in each ? each.feed === feed : requestIds.has(each.requestId),
  };
}

function setFreeBy({ machine: { book }, protections }: BookServices, hasEnded: (by: Protector) => boolean) {
  const { ended = [], lasting = [] } = Object.groupBy(protections.all(), ({ by }) =>
    hasEnded(by) ? "ended" : "lasting",
  );
  const unstopped = protections.gamesStoppedBy(ended).difference(protections.gamesStoppedBy(lasting));
  const reopened = [...unstopped].filter((id) => {
    const isWaiting = book.game(gameId(id))?.status === "suspended";
    return (
      isWaiting &&
      book.stops.ofGame(gameId(id)).every(({ cause }) => cause === "request" || cause === "oldPrices")
    );
  });
  const unstored = protections.unenforced();
  const isReleased = (payment: PaymentView): boolean =>
    protections.whyHeld(payment) !== undefined &&
    protectionsOf(book).holdersOf(payment.userId, { paymentId: payment.id }, { unstored, hasEnded })
      .length === 0;
  const released = waitingWithdrawals(book).filter(isReleased);
  return {
    markets: reopened.length,
    withdrawals: released.length,
    amount: released.reduce((sum, { amount }) => sum + amount, 0),
  };
}
