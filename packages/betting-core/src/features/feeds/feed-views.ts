// The feeds' reports as queries show them.

import type { BookState } from "../../all-features/book-state.ts";
import { changesNothing } from "../matches/plan-facts.ts";
import { awaitsPerson, isDeclined, isKept } from "./awaits-person.ts";
import type { FeedProposal, FeedRecord, FeedView } from "./feeds-table.ts";

/** A feed may report only once an hour, so the book itself leaves out the proposals that somebody has dealt with. */
export function feedViews(state: BookState): FeedView[] {
  return Array.from(state.feeds.entries(), ([, feed]) => feed)
    .filter(({ isForgotten }) => isForgotten !== true)
    .map((feed) => withOpenProposals(state, feed));
}

const withoutDeclined = ({ declined: _declined, kept: _kept, ...feed }: FeedRecord) => feed;

/** A proposal also stands among the matches that wait, with the same reason, and leaves that list too. */
function withOpenProposals(state: BookState, record: FeedRecord): FeedView {
  const feed = withoutDeclined(record);
  if (feed.proposals === undefined) return feed;
  const proposals = feed.proposals.filter((proposal) => isOpen(state, record, proposal));
  const done = feed.proposals
    .filter((proposal) => !proposals.includes(proposal))
    .map(({ fixtureId, reason }) => `${state.fixtures.get(fixtureId)?.ref} ${reason}`);
  const waiting = feed.waiting.filter(({ ref, reason }) => !done.includes(`${ref} ${reason}`));
  return { ...feed, proposals, waiting };
}

/** Whether the inbox lists the proposal. */
export function isOpen(state: BookState, feed: FeedRecord, proposal: FeedProposal): boolean {
  const { kind, fixtureId, facts } = proposal;
  if (isDeclined(feed, proposal) || !awaitsPerson(state, proposal, isKept(feed, proposal))) return false;
  return (
    kind === "result" || kind === "start" || !changesNothing(state, state.fixtures.get(fixtureId)!, facts!)
  );
}
