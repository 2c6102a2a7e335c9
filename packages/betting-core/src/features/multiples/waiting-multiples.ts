// A multiple with a leg in play waits, as a bet does. From its arrival it holds its cost, its reserve and its loads.
// Otherwise its owner could cause its refusal by a second multiple, after seeing how the match goes on.

import { present } from "../../kernel/base/present.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { DAY, PERMANENT } from "../../kernel/keys/requests-table.ts";
import type { Waiting } from "../in-play/waiting-table.ts";
import { tooLittleToStake } from "../../kernel/accounts/spendable.ts";
import { noteRefused } from "../in-play/refused-bets.ts";
import { beginWait, recordDecision, waitingFrom } from "../in-play/waiting-requests.ts";
import { acceptMultiple } from "./accept-multiple.ts";
import { Risk } from "./cap.ts";
import { countLoads } from "./loads.ts";
import type { FundClaim } from "./multiple-record.ts";
import { type AskedSlip, Offer } from "./offer.ts";
import type { PlaceMultiple } from "./place-multiple.ts";

export interface WaitingMultiple extends Waiting {
  readonly type: "placeMultiple";
  readonly slip: AskedSlip;
  /** The claim was made at the odds on arrival. */
  readonly claim: FundClaim;
  readonly keyId?: number;
  /** See `Offer.oddsToKeep`. */
  readonly keptOdds?: readonly number[];
}

/** A multiple in play that a later tick decides. From then on a repeat gets that decision. */
export interface WaitingMultipleOutcome {
  readonly status: "waiting";
  readonly type: "placeMultiple";
  readonly waiting: { readonly decideAt: UnixMillis };
}

export function holdMultiple(
  state: BookState,
  command: PlaceMultiple,
  claim: FundClaim,
  { delayMs, oddsToKeep: keptOdds }: Offer,
): void {
  const { type, actor: userId, key } = command;
  const waiting = waitingFrom(state, command, claim.account, delayMs);
  beginWait(state, {
    type,
    ...waiting,
    held: claim.cost,
    slip: slipOf(command),
    claim,
    ...present("keyId", command.keyId),
    ...(keptOdds.some((odds) => odds > 0) && { keptOdds }),
  });
  countClaim(state, claim, 1);
  state.events.push({ type: "multipleWaiting", userId, ...present("key", key), decideAt: waiting.decideAt });
}

/** Nothing that its owner does meanwhile can refuse it. A leg that keeps no odds gets the lower of those now and on arrival. */
export function decideWaitingMultiple(state: BookState, record: WaitingMultiple): void {
  const { slip, claim } = record;
  const { account, stake, folds, anchor } = claim;
  countClaim(state, claim, -1);
  const offer = new Offer(state, slip, state.at, record.keptOdds);
  const refusal = offer.stop(record) ?? offer.notOffered() ?? offer.changedOdds(slip);
  if (refusal !== undefined) return refuse(state, record, refusal);
  // Only a correction or a chargeback can have taken the cost that was held.
  if (state.balanceOf(account) < claim.cost) return refuse(state, record, tooLittleToStake(state, account));
  const parts = offer.parts.map((legs, part) =>
    legs.map(({ odds, picks }, leg) => ({ odds: Math.min(odds, claim.parts[part]![leg]!.odds), picks })),
  );
  const agreed = new Risk(state, { folds, parts }).claim(account, stake, anchor?.leg);
  const id = acceptMultiple(state, agreed, record);
  if (state.version < SINCE.lastingKeys) recordDecision(state, record, id, DAY);
  else recordDecision(state, record, state.multiples.held(id)!.firstRow, PERMANENT);
}

function refuse(state: BookState, record: WaitingMultiple, rejection: Rejection): void {
  const { account, stake, parts } = record.claim;
  const legs = parts[0]!;
  const { game, position } = legs[0]!.picks[0]!;
  recordDecision(state, record, rejection, DAY);
  noteRefused(state, account, {
    gameId: trusted(game),
    position,
    stake: trusted(stake),
    odds: trusted(legs[0]!.odds),
    code: rejection.code,
    legs: legs.length,
  });
  const userId = state.accounts.nameOf(account);
  state.events.push({ type: "multipleRefused", userId, ...present("key", record.key), rejection });
}

function countClaim(state: BookState, claim: FundClaim, sign: 1 | -1): void {
  state.multiplesIndex.reserves.count(claim, sign);
  countLoads(state, claim, sign);
}

/** Copies the slip with its fields in a fixed order, because the record is hashed as JSON. */
function slipOf({ accept, legs, builders = [] }: PlaceMultiple): AskedSlip {
  return {
    accept,
    legs: legs.map(({ picks, odds, place }) => ({
      picks: picks.map(({ gameId, outcome }) => ({ gameId, outcome })),
      odds,
      ...(place && { place: { gameId: place.gameId, odds: place.odds } }),
    })),
    builders: builders.map(({ leg, odds, versions }) => ({
      leg,
      odds,
      versions: versions.map(({ gameId, priceVersion }) => ({ gameId, priceVersion })),
    })),
  };
}
