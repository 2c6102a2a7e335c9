// The release of a freeze carries out a protective request that was set aside, so its refusal must not say that it is over.
import type { Envelope } from "@quorumbook/betting-core";
import { fateOfRequest } from "@quorumbook/betting-core/internal";
import type { Refusal } from "../contract/problem-codes.ts";
import type { BookServices } from "../services/book-services.ts";

export function withKeptProtection(
  refusal: Refusal,
  asker: Envelope | undefined,
  { machine }: BookServices,
): Refusal {
  if (refusal.code !== "set_aside" || asker?.key === undefined) return refusal;
  if (fateOfRequest(machine.book, asker.actor, asker.key).status !== "waiting") return refusal;
  const detail =
    "A bug kept the book from doing this now. It has kept the request, and carries it out when an admin releases the freeze.";
  return { ...refusal, detail, facts: { ...refusal.facts, isKept: true } };
}
