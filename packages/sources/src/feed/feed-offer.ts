// What a feed imports: new matches, moved starts, new names and new prices.
import type { Commands, FixtureToImport, Game } from "@quorumbook/client";
import type { Market, Match, Start } from "../match.ts";
import { ask, type Fixture, hasBegun } from "../sync/book.ts";
import { modelOfOdds } from "../sync/modelled-markets.ts";
import { type OfferContext, offerOf, termsOf, withModel } from "../sync/offer.ts";
import { sendFixtures } from "../sync/send-fixtures.ts";
import { type Finding, type FollowedMatch, STOPS, unsure } from "./followed-match.ts";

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
  // The source's odds count the score from its start on, whatever the book's start is.
  const isUnderWay = start.at <= now || match.live !== undefined || match.result !== undefined;
  const isOpen = !isUnderWay && (known === undefined || known.state === "abandoned" || !isPlayed(known));
  const terms = termsOf(match, start, known, context);
  const priced = isOpen
    ? pricedFixture(match, start, known?.state === "abandoned" ? undefined : known, context)
    : undefined;
  const stop = isOpen && hasOdds && priced === undefined ? STOPS.unpriced : undefined;
  if (priced === undefined && (known === undefined || known.state === "abandoned")) return {};
  let fixture = {
    ...(priced ?? terms),
    ref: terms.ref,
    ...(known === undefined && context.inPlay && IN_PLAY),
  } as FixtureToImport;
  const { model, markets, participants, startsAt } = fixture;
  const wanted = JSON.stringify([participants, startsAt, model ?? markets]);
  const isAsInBook =
    priced === undefined &&
    known?.startsAt === startsAt &&
    String(known.participants) === String(participants);
  if (wanted === followed.imported || isAsInBook) return { stop };

  const isQuoted = known !== undefined && model === undefined && markets !== undefined;
  const games = isQuoted ? (await ask(() => commands.fixture(known.id))).games : [];
  const offered = new Set(markets?.map(kindOf));
  const free = markets?.filter((market) => !isPricedByHand(games, kindOf(market), followed));
  if (isQuoted) fixture = { ...fixture, markets: free ?? [] };
  const [item] = await sendFixtures(commands, [fixture], { dryRun: false, updatePrices: true });
  if (item?.result === "refused") {
    // A match that a person has abandoned stays so.
    const isMeant = item.code === "taken_over" || known?.state === "abandoned";
    return isMeant ? {} : unsure(`the book refuses it: ${item.errors?.[0]?.message ?? item.detail}`);
  }
  followed.imported = wanted;
  for (const market of free ?? []) followed.quoted.set(kindOf(market), String(market.pricing?.odds));
  await followed.followMarkets(
    games.filter(({ pricedBy }) => pricedBy !== "model"),
    (game) => offered.has(kindOf(game)),
  );
  return { stop, isChanged: item?.result !== "same", ref: fixture.ref };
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

function kindOf({ type, line, period }: Partial<Pick<Market, "type" | "line" | "period">>): string {
  return [type, line, period].join();
}

function isPricedByHand(games: readonly Game[], kind: string, { quoted }: FollowedMatch): boolean {
  const odds = games.find((game) => kindOf(game) === kind)?.outcomes.map((outcome) => outcome.odds);
  return odds !== undefined && quoted.has(kind) && quoted.get(kind) !== String(odds);
}
