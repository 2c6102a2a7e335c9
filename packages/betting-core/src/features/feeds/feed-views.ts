// The feeds' reports as queries show them.

import type { BookState } from "../../all-features/book-state.ts";
import { isOver } from "../fixtures/fixtures-table.ts";
import { changesNothing } from "../matches/plan-facts.ts";
import type { FeedProposal, FeedView } from "./feeds-table.ts";

/** A feed may report only once an hour, so the book itself leaves out the proposals that somebody has dealt with. */
export function feedViews(state: BookState): FeedView[] {
  return Array.from(state.feeds.entries(), ([, feed]) => feed)
    .filter(({ isForgotten }) => isForgotten !== true)
    .map((feed) => withOpenProposals(state, feed));
}

/** A proposal also stands among the matches that wait, with the same reason, and leaves that list too. */
function withOpenProposals(state: BookState, feed: FeedView): FeedView {
  if (feed.proposals === undefined) return feed;
  const proposals = feed.proposals.filter((proposal) => isOpen(state, proposal));
  const done = feed.proposals
    .filter((proposal) => !proposals.includes(proposal))
    .map(({ fixtureId, reason }) => `${state.fixtures.get(fixtureId)?.ref} ${reason}`);
  const waiting = feed.waiting.filter(({ ref, reason }) => !done.includes(`${ref} ${reason}`));
  return { ...feed, proposals, waiting };
}

function isOpen(state: BookState, { kind, fixtureId, facts, startsAt }: FeedProposal): boolean {
  const fixture = state.fixtures.get(fixtureId);
  if (fixture === undefined || fixture.control === "hand") return false;
  if (kind === "result" && facts?.state === "postponed" && fixture.facts?.state === "postponed") return false;
  if (kind === "result") return !isOver(fixture);
  if (kind !== "start") return facts !== undefined && !changesNothing(state, fixture, facts);
  const { realStart } = fixture;
  if (startsAt === undefined) return false;
  if (realStart === undefined) return startsAt <= state.at;
  return realStart.feed !== undefined && realStart.at !== startsAt;
}
