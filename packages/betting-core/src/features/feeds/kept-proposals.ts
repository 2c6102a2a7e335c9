// Any trader can take a match over, but only an admin may decline a proposal. So the proposals that wait at that moment
// stay, and keep holding their money, although the feed reports them no more.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { isKept, proposalKeyOf } from "./awaits-person.ts";
import { isOpen } from "./feed-views.ts";
import type { FeedProposal, FeedRecord } from "./feeds-table.ts";

/** Call it before the match changes hands. */
export function keepProposals(state: BookState, fixtureId: number): void {
  if (state.version < SINCE.holds) return;
  for (const [place, feed] of state.feeds.entries()) {
    const keys = (feed.proposals ?? [])
      .filter((each) => each.fixtureId === fixtureId && !isKept(feed, each) && isOpen(state, feed, each))
      .map(proposalKeyOf);
    if (keys.length > 0) state.feeds.put(place, { ...feed, kept: [...(feed.kept ?? []), ...keys] });
  }
}

/**
 * Returns the proposals that the feed has after a report. A kept one ends when it is decided, or when its match goes back
 * to the feeds. Only a person's command adds to them.
 */
export function withKeptProposals(
  state: BookState,
  last: FeedRecord | undefined,
  reported: readonly FeedProposal[] | undefined,
): { readonly proposals: readonly FeedProposal[] | undefined; readonly kept?: readonly string[] } {
  const staying = (last?.proposals ?? []).filter(
    (each) =>
      isKept(last!, each) &&
      state.fixtures.get(each.fixtureId)?.control === "hand" &&
      isOpen(state, last!, each),
  );
  if (staying.length === 0) return { proposals: reported };
  const kept = staying.map(proposalKeyOf);
  return {
    proposals: [...staying, ...(reported ?? []).filter((each) => !kept.includes(proposalKeyOf(each)))],
    kept,
  };
}
