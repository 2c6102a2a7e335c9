// Takes a match away from the feeds, or gives it back.

import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, number, oneOf } from "../../kernel/base/bytes/layout.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { amended, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { followLongerWait } from "../fixtures/kept-prices.ts";
import { suspendForFeed, suspendIfSilent } from "./change-fixture.ts";
import { marksGivenBack } from "./feed-marks.ts";
import { type FixtureAnswer, fixtureChanged } from "./fixture-answer.ts";
import { restoreFeedStops } from "../stopping/match-stops.ts";

/** Says who runs a fixture. With `hand`, it refuses the commands of keys. */
export interface SetControl extends Envelope {
  readonly type: "setControl";
  readonly fixtureId: number;
  readonly by: "hand" | "feed";
}

export const setControl: Declaration<SetControl, FixtureAnswer> = {
  type: "setControl",
  since: 3,
  actor: "any",
  body: fieldsOf({ fixtureId: number, by: oneOf(["hand", "feed"], { hand: 3, feed: 3 }) }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, { type, actor, fixtureId, by }) {
    const fixture = state.fixtures.get(fixtureId);
    if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
    const before = fixture.control ?? "feed";
    if (before === by) return 0;
    const fields =
      by === "hand" ? { control: by } : { control: undefined, feed: marksGivenBack(state, fixture) };
    // Only some proposals count for a match that a person has taken over.
    state.decisionHooks.following(state, () => {
      if (by === "hand") state.decisionHooks.keepProposals(state, fixtureId);
      state.fixtures.put(fixtureId, amended(fixture, fields));
    });
    followLongerWait(state, fixture);
    state.events.push({ type: "fixtureChanged", fixtureId });
    state.note(type, { actor, fixtureId, before: { by: before }, after: { by } });
    if (by === "feed") {
      // The feed is in charge again, so a suspension of its own that a person has lifted returns.
      const lifted = fixture.suspension === undefined && !isOver(fixture) ? fixture.feed?.stop : undefined;
      if (lifted !== undefined) suspendForFeed(state, fixtureId, lifted);
      restoreFeedStops(state, state.fixtures.get(fixtureId) as FixtureRecord);
      suspendIfSilent(state, fixtureId);
    }
    return 1;
  },

  answer: fixtureChanged,
};
