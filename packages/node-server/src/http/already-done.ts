// Tells the author of a request that a second admin has approved it, and that it is done.
//
// Such a request is not replayed like other writes, because a node checks the approval before the request enters the
// log. If it let a retry pass without one, the idempotency key could expire on the way, and the book would then carry
// out the request again, unapproved. So the node only looks the key up. Each approval takes one more log entry, whose
// key covers the request and so proves that a retry is the same one.
import type { Book, Command, UserId } from "@quorumbook/betting-core";
import { isRetry, useOfKey } from "@quorumbook/betting-core/internal";
import { ProblemError } from "../contract/problem-codes.ts";
import type { Origin } from "../security/second-person.ts";
import { digestOfRequest, doneKey } from "./derived-keys.ts";
import type { RouteRequest } from "./route-request.ts";

/** Whether exactly this request was approved and done within the last day. features/approvals/entries.ts records that. */
export function wasApproved(book: Book, request: RouteRequest, actor: UserId): boolean {
  const key = request.idempotencyKey;
  return key !== null && isDone(book, { by: actor, key, digest: digestOfRequest(request) });
}

export function isDone(book: Book, { by: actor, key, digest }: Origin): boolean {
  const use = useOfKey(book, { actor, key: doneKey(key, digest) });
  return use?.type === "openAccount" && use.status === "accepted";
}

/** @param sameRequest whether it is proven that the key's write was this very request */
export function alreadyDone(sameRequest: boolean): ProblemError {
  return new ProblemError({
    code: "already_done",
    detail: sameRequest
      ? "This request was already done under this Idempotency-Key. Do not send it again."
      : "A write was already done under this Idempotency-Key. If you are retrying that write, do not send it again. If this is another request, send it with a new key.",
    ...(sameRequest && { facts: { sameRequest } }),
  });
}

/**
 * A request can stop being risky once it is done, such as a higher limit. The command of one admin alone has conditions
 * that the approved one lacked, so the book would take its retry for another request.
 *
 * @throws ProblemError `already_done`
 */
export function refuseApprovedAsAlone(book: Book, request: RouteRequest, command: Command): void {
  if (request.approved !== null || useOfKey(book, command) === undefined) return;
  if (wasApproved(book, request, command.actor) && !isRetry(book, command)) throw alreadyDone(true);
}
