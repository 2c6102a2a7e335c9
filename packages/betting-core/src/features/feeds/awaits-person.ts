// Whether the proposal of a feed still waits for a person.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { factsText } from "../../markets/facts.ts";
import { isOver } from "../fixtures/fixtures-table.ts";
import type { FeedProposal, FeedRecord } from "./feeds-table.ts";

/** It does not compare a correction with the book's result. Whoever trades a match by hand must still learn of its end. */
export function awaitsPerson(
  state: BookState,
  { kind, fixtureId, facts, startsAt }: FeedProposal,
  wasKept = false,
): boolean {
  const fixture = state.fixtures.get(fixtureId);
  if (fixture === undefined) return false;
  const isAdmitted = wasKept || (kind === "result" && state.version >= SINCE.protections);
  if (fixture.control === "hand" && !isAdmitted) return false;
  if (kind === "result" && facts?.state === "postponed" && fixture.facts?.state === "postponed") return false;
  if (kind === "result") return !isOver(fixture);
  if (kind !== "start") return facts !== undefined;
  const { realStart } = fixture;
  if (startsAt === undefined) return false;
  if (realStart === undefined) return startsAt <= state.at;
  return realStart.feed !== undefined && realStart.at !== startsAt;
}

export function isDeclined({ declined }: FeedRecord, proposal: FeedProposal): boolean {
  return declined?.includes(proposalKeyOf(proposal)) === true;
}

export function isKept({ kept }: FeedRecord, proposal: FeedProposal): boolean {
  return kept?.includes(proposalKeyOf(proposal)) === true;
}

/** A repeat has the same key, whatever its kind, reason and time are by then. */
export function proposalKeyOf({ fixtureId, facts, startsAt }: FeedProposal): string {
  return `${fixtureId} ${facts === undefined ? startsAt : factsText(facts)}`;
}
