// What a feed imports: new matches, moved starts, new names and new prices.
import type { Commands, FixtureToImport } from "@quorumbook/client";
import type { Match, Start } from "../match.ts";
import { ask, type Fixture, hasBegun } from "../sync/book.ts";
import { modelOfOdds } from "../sync/modelled-markets.ts";
import { type OfferContext, offerOf, termsOf, withModel } from "../sync/offer.ts";
import { sendFixtures } from "../sync/send-fixtures.ts";
import { type Finding, type FollowedMatch, STOPS, unsure } from "./followed-match.ts";
import { kindOf } from "./hand-changes.ts";

/** A service's scores are up to half a minute old, so bets in play wait as long as the book allows. */
const IN_PLAY = { inPlay: true, delayMs: 30_000 };

export interface FeedContext extends OfferContext {
  readonly commands: Commands;
  readonly hasOdds: boolean;
  readonly inPlay: boolean;
}

/** Imports the match unless the source still says what the book was last given. */
export async function importMatch(
  match: Match,
  start: Start,
  known: Fixture | undefined,
  followed: FollowedMatch,
  context: FeedContext,
): Promise<Finding & { readonly isChanged?: boolean; readonly ref?: string }> {
  const { commands, now, hasOdds } = context;
  const { hand } = followed;
  const standing = known?.state === "abandoned" ? undefined : known;
  const terms = termsOf(match, start, known, context);
  const { startsAt, participants } = standing === undefined ? terms : hand.termsToSend(terms, standing);
  // The source's odds count the score from its start on. A person may know of an earlier one.
  const isUnderWay =
    Math.min(start.at, Date.parse(startsAt)) <= now || match.live !== undefined || match.result !== undefined;
  const isOpen = !isUnderWay && (standing === undefined || !isPlayed(standing));
  const priced = isOpen ? pricedFixture(match, start, standing, context) : undefined;
  const stop = isOpen && hasOdds && priced === undefined ? STOPS.unpriced : undefined;
  if (priced === undefined && standing === undefined) return {};
  const { model, markets } = priced ?? {};
  const isQuoted = standing !== undefined && model === undefined && markets !== undefined;
  const games = isQuoted ? (await ask(() => commands.fixture(standing.id))).games : [];
  const free = markets?.filter((market) => !hand.isPricedByHand(market, market.pricing?.odds, games));
  const finding = { stop, waiting: hand.note };
  const wanted = JSON.stringify([terms.participants, terms.startsAt, model ?? markets]);
  const isAsInBook =
    priced === undefined &&
    known?.startsAt === startsAt &&
    String(known.participants) === String(participants);
  if (isAsInBook) hand.sentTerms(terms);
  if (wanted === followed.imported || isAsInBook) return finding;

  const fixture = {
    ...(priced ?? terms),
    ref: terms.ref,
    startsAt,
    participants,
    ...(known === undefined && context.inPlay && IN_PLAY),
    ...(isQuoted && { markets: free }),
  } as FixtureToImport;
  const [item] = await sendFixtures(commands, [fixture], { dryRun: false, updatePrices: true });
  if (item?.result === "refused") {
    // A match that a person has abandoned stays so.
    const isMeant = item.code === "taken_over" || known?.state === "abandoned";
    return isMeant ? {} : unsure(`the book refuses it: ${item.errors?.[0]?.message ?? item.detail}`);
  }
  hand.sentTerms(terms);
  for (const market of free ?? []) hand.sentPrices(market, market.pricing?.odds);
  const offered = new Set(markets?.map(kindOf));
  await followed.followMarkets(
    games.filter(({ pricedBy }) => pricedBy !== "model"),
    (game) => offered.has(kindOf(game)),
  );
  followed.imported = wanted;
  return { ...finding, isChanged: item?.result !== "same", ref: fixture.ref };
}

/** A fixture that has only passed its start gets new prices with a later one. */
function isPlayed(fixture: Fixture): boolean {
  return hasBegun(fixture, -Infinity);
}

function pricedFixture(match: Match, start: Start, known: Fixture | undefined, context: FeedContext) {
  const isFootball = (match.sport ?? "football") === "football";
  const hasOwnPrices = known !== undefined && known.gameIds.length > 0 && known.model === undefined;
  const model = isFootball && !hasOwnPrices ? modelOfOdds(match) : undefined;
  if (model !== undefined)
    return withModel(termsOf(match, start, known, context), model, known, context.listing);
  // Quoted markets next to a model would keep its old prices open.
  if (context.hasOdds && isFootball && !hasOwnPrices) return undefined;
  const { fixture } = offerOf(match, start, known, { ...context, now: -Infinity });
  return fixture?.model === undefined && fixture?.markets === undefined ? undefined : fixture;
}
