// The socket's messages about a customer's multiples.
import type { Book, MultipleEvent, UserId } from "@quorumbook/betting-core";
import { messageText } from "../../contract/message-text.ts";
import { timeToWire } from "../../contract/times.ts";
import { rejectionProblem } from "../../contract/rejection-problem.ts";
import { multipleAnswer } from "./answers.ts";

/** A snapshot has this many pages of 200 open multiples. Clients read further ones over REST. */
const OPEN_PAGES_MAX = 5;

export function multipleText(index: number, event: MultipleEvent, book: Book): string {
  const requestId = event.key;
  if (event.type === "multipleWaiting") {
    return messageText({
      type: "betWaiting",
      index,
      requestId: requestId ?? "",
      decideAt: timeToWire(event.decideAt),
    });
  }
  if (event.type === "multipleRefused") {
    const { code, detail, facts } = rejectionProblem(event.rejection);
    return messageText({ type: "betRejected", index, requestId: requestId ?? "", code, detail, ...facts });
  }
  const type = event.type === "multiplePlaced" ? "multipleConfirmed" : "multipleSettled";
  const multiple = multipleAnswer(book.multiples.viewOf(event.multipleId, event.record));
  return messageText({ type, index, requestId, multiple });
}

/** Returns the lists of multiples for a personal snapshot. They can take megabytes. */
export function multiplesSnapshot(book: Book, userId: UserId): Record<string, readonly object[]> {
  const waiting = book.multiples
    .waiting(userId)
    .map(({ key, decideAt }) => ({ requestId: key, decideAt: timeToWire(decideAt) }));
  return {
    openMultiples: openMultiplesOf(book, userId),
    ...(waiting.length > 0 && { waitingMultiples: waiting }),
  };
}

function openMultiplesOf(book: Book, userId: UserId): object[] {
  const open: object[] = [];
  let cursor: number | null = null;
  for (let pages = 0; pages < OPEN_PAGES_MAX; pages++) {
    const page = book.multiples.list({
      userId,
      status: "open",
      limit: 200,
      ...(cursor !== null && { cursor }),
    });
    open.push(...page.items.map(multipleAnswer));
    cursor = page.nextCursor;
    if (cursor === null) break;
  }
  return open;
}
