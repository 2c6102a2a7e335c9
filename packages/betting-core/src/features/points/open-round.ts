// Opens matches for picks, and so fixes their points. Rounds need a calendar, so the leader says when and which.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { added, fieldsOf, flag, listOf, number, oneOf, optional } from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { isPlaceholder } from "../../markets/placeholders.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import { contestOf, winnersOffered } from "./contest.ts";
import { pickPhaseOf } from "../fixtures/pick-times.ts";
import type { Coupon, PickOffer } from "./picks-tables.ts";

/** Adds matches to a round of the present season. It passes over those that are open, have begun, or lack a side. */
export interface OpenRound extends Envelope {
  readonly type: "openRound";
  /** Matches with the same number share a joker. Season questions have 0. */
  readonly round: number;
  /** As `Points.offerOf` gives them. */
  readonly offers: readonly PickOffer[];
  /** The matches take picks from now on, but a later command without this fixes their points. */
  readonly ahead?: boolean;
}

export const OFFERS_MAX = 256;
const since = SINCE.points;

export const openRound: Declaration<OpenRound, Changed, false> = {
  type: "openRound",
  since,
  actor: "any",
  body: fieldsOf({
    round: number,
    offers: listOf(
      fieldsOf<PickOffer>({
        fixtureId: number,
        market: oneOf(["1x2", "winner", "outright"], { "1x2": since, winner: since, outright: since }),
        odds: optional(listOf(number)),
      }),
    ),
    ahead: added(SINCE.picksAhead, flag),
  }),
  keyLifetime: "hour",
  isLeaf: true,
  audited: false,
  houseCause: null,
  subjects: "book",

  decide(state, { round, offers, ahead = false }) {
    const { coupons, fixtures, seasons } = state;
    if (seasons.get(seasons.count)?.points === undefined) return { code: "picks_not_open" };
    if (offers.length > OFFERS_MAX) return invalid("offers", `must be at most ${OFFERS_MAX}`);
    const wrong = offers.findIndex((offer) => !fits(offer, fixtures.get(offer.fixtureId)));
    if (wrong >= 0)
      return invalid(`offers.${wrong}`, "must name a fixture, with a market and odds that fit it");
    let changed = 0;
    for (const offer of offers) {
      const { fixtureId } = offer;
      const early = contestOf(state, fixtureId)?.coupon;
      if (
        !canOpen(state, fixtures.get(fixtureId) as FixtureRecord, state.at) ||
        (ahead && early !== undefined)
      )
        continue;
      const coupon =
        early === undefined ? newCoupon(state, offer, round, ahead) : withFinalTerms(state, early, offer);
      coupons.put(coupon.id, coupon);
      state.events.push({ type: "fixtureChanged", fixtureId });
      changed = 1;
    }
    return changed;
  },

  answer: changedOrNot,
};

/** A match of an earlier season opens again if it turns out not to have begun. */
export function canOpen({ coupons, seasons }: BookState, fixture: FixtureRecord, at: number): boolean {
  const { id, participants } = fixture;
  const coupon = coupons.find(id);
  const isOpen = coupon?.season === seasons.count && coupon.isAhead !== true;
  if (isOpen || pickPhaseOf(fixture, at) !== "open") return false;
  return participants.length > 2 || !participants.some(isPlaceholder);
}

function newCoupon(
  { coupons, seasons }: BookState,
  { fixtureId, market, odds }: PickOffer,
  round: number,
  isAhead: boolean,
): Coupon {
  const terms = { market, ...present("odds", odds?.slice()), ...(isAhead && { isAhead }) };
  return { id: coupons.count + 1, season: seasons.count, round, fixtureId, ...terms };
}

/** An outright asks for no score and has no draw. So a match that has picks neither becomes one nor stops being one. */
function withFinalTerms({ picks }: BookState, early: Coupon, offer: PickOffer): Coupon {
  const asksTheSame = (early.market === "outright") === (offer.market === "outright");
  const { market, odds } = asksTheSame || !picks.has(early.id) ? offer : early;
  return amended(early, { market, odds: odds?.slice(), isAhead: undefined });
}

function fits(offer: PickOffer, fixture: FixtureRecord | undefined): boolean {
  if (fixture === undefined || (offer.market !== "outright" && fixture.participants.length > 2)) return false;
  return offer.odds === undefined || offer.odds.length === winnersOffered(offer, fixture).length;
}
