// A person says that a feed is wrong about a match.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, number, time, word } from "../../kernel/base/bytes/layout.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { isDeclined, proposalKeyOf } from "./awaits-person.ts";

/** A feed remembers so many. That is twice as many as one report can have. */
const DECLINED_MAX = 400;

/** The proposal leaves the inbox and protects nothing any more, also if its feed repeats it. */
export interface DeclineProposal extends Envelope {
  readonly type: "declineProposal";
  readonly feed: string;
  readonly fixtureId: number;
  /** The `since` of the proposal that the person has seen. One that has replaced it stays. */
  readonly since: UnixMillis;
}

export const declineProposal: Declaration<DeclineProposal, Changed> = {
  type: "declineProposal",
  since: SINCE.protections,
  actor: "any",
  body: fieldsOf({ feed: word, fixtureId: number, since: time }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ feed }, { feeds }) => [{ kind: "feed", id: feeds.find(feed) }],

  decide(state, { type, actor, feed: name, fixtureId, since }) {
    const place = state.feeds.find(name);
    const feed = place === 0 ? undefined : state.feeds.get(place);
    const keys = (feed?.proposals ?? [])
      .filter((each) => each.fixtureId === fixtureId && each.since === since && !isDeclined(feed!, each))
      .map(proposalKeyOf);
    if (feed === undefined || keys.length === 0) return 0;
    const declined = [...(feed.declined ?? []), ...keys].slice(-DECLINED_MAX);
    state.decisionHooks.following(state, () => state.feeds.put(place, { ...feed, declined }));
    state.note(type, { actor, fixtureId, after: { feed: name } });
    return 1;
  },

  answer: changedOrNot,
};
