// What a feed imports: new matches, moved starts, new names and new prices. The book keeps what a person has set.
import type { Commands, FixtureToImport } from "@quorumbook/client";
import { refusalInWords } from "@quorumbook/server-kit/text";
import type { Match, Start } from "../match.ts";
import type { Pair } from "../pairing/pair-rows.ts";
import { BookError, type Fixture, hasBegun, isOver, wireTime } from "../sync/book.ts";
import { disputeOf, sendDisputes, weighStart } from "../sync/last-listed.ts";
import { timeInWords } from "../sync/preview.ts";
import { hasOwnPrices, lateLegDoubt, modelledPrices } from "../sync/made-prices.ts";
import { modelOfOdds } from "../sync/modelled-markets.ts";
import { type OfferContext, offerOf, termsOf } from "../sync/offer.ts";
import { implausible } from "../sync/quoted-markets.ts";
import { sendFixtures } from "../sync/send-fixtures.ts";
import { type Finding, STOPS, unsure } from "./finding.ts";
import type { FollowedMatch } from "./followed-match.ts";

/** A service's scores are up to half a minute old, so bets in play wait as long as the book allows. */
const IN_PLAY = { inPlay: true, delayMs: 30_000 };

export interface FeedContext extends OfferContext {
  readonly commands: Commands;
  readonly name: string;
  readonly hasOdds: boolean;
  readonly inPlay: boolean;
}

/** Imports the match unless the source still says what the book was last given. @returns with `ref` if it was sent */
export async function importMatch(
  match: Match,
  start: Start,
  pair: Pair,
  followed: FollowedMatch,
  context: FeedContext,
): Promise<Finding & { readonly ref?: string }> {
  const { fixture: known } = pair;
  const { fixture, ...finding } = wantedFixture(match, start, pair, context);
  if (fixture === undefined) return finding;
  const doubt = known && doubtOfFirstStart(fixture.startsAt, known, context.name);
  if (known !== undefined && doubt !== undefined) {
    const disputes = disputeOf(context.name, known, fixture.startsAt);
    // A book of version 9 refuses a dispute, so the feed sends it again after the upgrade.
    const text = JSON.stringify([disputes, context.rules.version]);
    if (text !== followed.imported) await sendDisputes(context.commands, disputes);
    followed.imported = text;
    return { waiting: doubt };
  }
  const { updatedAt } = match;
  const feed = { name: context.name, ...(updatedAt !== undefined && { updatedAt: wireTime(updatedAt) }) };
  const { participants, startsAt, model, markets, round, source, provisional, stage, group, neutral, guess } =
    fixture;
  const prices = [model, markets?.filter(({ pricing }) => pricing !== undefined) ?? [], guess];
  const wanted = JSON.stringify([
    participants,
    startsAt,
    prices,
    feed,
    round,
    source,
    provisional,
    stage,
    group,
    neutral,
  ]);
  // A person may give a value back at any time, and only an import then replaces it.
  const isByHand = (known?.feed?.byHand.length ?? 0) > 0;
  const isAsLeft = known !== undefined && !isByHand && pricesOf(known) === followed.pricesThen;
  if (wanted === followed.imported && isAsLeft) return finding;
  const asked = { ...fixture, feed, ...(known === undefined && context.inPlay && IN_PLAY) };
  const items = await sendFixtures(context.commands, [asked], { dryRun: false, updatePrices: true }).catch(
    ifTwoAreNeeded,
  );
  if (items === undefined) return unsure("its prices or its limit need two admins");
  const [item] = items;
  if (item?.result === "refused") {
    // A match that a person has abandoned stays so.
    const isMeant = item.code === "taken_over" || known?.state === "abandoned";
    return isMeant ? {} : unsure(`the book refuses it: ${refusalInWords(item)}`);
  }
  followed.imported = isByHand ? undefined : wanted;
  return { ...finding, ref: fixture.ref };
}

/** A feed that is new to a fixture has no start of its own there yet, so it cannot tell whether a person has set this one. */
function doubtOfFirstStart(startsAt: string, known: Fixture, feed: string): string | undefined {
  const isSame = (other: string): boolean => Date.parse(other) === Date.parse(startsAt);
  if (isOver(known) || isSame(known.startsAt)) return undefined;
  const { feed: marks } = known;
  // The book itself keeps a person's start from a source that says what the last one did.
  if (marks && (marks.name === feed || !marks.byHand.includes("start") || isSame(marks.startsAt)))
    return undefined;
  return weighStart(feed, known, isSame) === "news"
    ? undefined
    : `the source has the start ${timeInWords(startsAt)}, and the book ${timeInWords(known.startsAt)}. The feed takes the match over once they agree`;
}

/** A fixture in a list shows only its model and its main market. */
export function pricesOf({ model, main }: Fixture): string {
  return JSON.stringify(model ?? [main?.priceVersion]);
}

function wantedFixture(
  match: Match,
  start: Start,
  pair: Pair,
  context: FeedContext,
): Finding & { readonly fixture?: FixtureToImport } {
  const { fixture: known, doubt } = pair;
  const { result, live } = match;
  const { now, hasOdds } = context;
  const isCalledOff = result?.state === "postponed" || result?.state === "abandoned";
  if (known !== undefined && (isCalledOff || doubt !== undefined)) {
    // The book learns only the time of this answer, so that an older one does not open the match again.
    const { ref, competition, feed } = known;
    if (feed === undefined || isOver(known)) return {};
    return { fixture: { ref, competition, participants: feed.participants, startsAt: feed.startsAt } };
  }
  if (known?.state === "final") return {};
  const standing = known === undefined || known.state === "abandoned" ? undefined : asFeedLeftIt(known);
  const terms = termsOf(match, start, { ...pair, fixture: standing ?? known }, context) as FixtureToImport;
  // The source's odds count the score from its start on. A person may know of an earlier one.
  const byHandAt = standing?.startsAt === terms.startsAt ? Date.parse(known?.startsAt ?? "") : start.at;
  const isUnderWay = Math.min(start.at, byHandAt) <= now || live !== undefined || result !== undefined;
  const isOpen = !isUnderWay && (standing === undefined || !isPlayed(standing));
  if (!isOpen) return standing === undefined ? {} : { fixture: terms };
  const priced = pricedFixture(match, start, { ...pair, fixture: standing }, context);
  if (priced !== undefined) return { fixture: priced, waiting: lateLegDoubt(match, standing) };
  const waiting = doubtOfPrices(match);
  if (hasOdds || waiting !== undefined)
    return { ...(standing !== undefined && { fixture: terms }), stop: STOPS.unpriced, waiting };
  if (context.rules.refuseGuessedPrices !== true) return standing === undefined ? {} : { fixture: terms };
  // Its start and its result still come from this feed.
  const isPriced = standing !== undefined && hasOwnPrices(standing);
  return {
    fixture: terms,
    waiting: isPriced ? undefined : "it needs prices, because the book refuses guessed ones",
  };
}

/** A match that nobody quotes yet needs no person. One with quotes that cannot be right does. */
function doubtOfPrices({ unpriced, markets = [] }: Match): string | undefined {
  if (unpriced?.code === "quotes_disagree") return unpriced.text;
  return markets.map((market) => implausible(market)).find((wrong) => wrong !== undefined)?.text;
}

/** A person's start and names must not come back to the book as the source's. */
function asFeedLeftIt(fixture: Fixture): Fixture {
  const { startsAt, participants } = fixture.feed ?? fixture;
  return { ...fixture, startsAt, participants };
}

/** A fixture that has only passed its start gets new prices with a later one. */
function isPlayed(fixture: Fixture): boolean {
  return hasBegun(fixture, -Infinity);
}

function pricedFixture(match: Match, start: Start, pair: Pair, context: FeedContext) {
  const { fixture: known } = pair;
  const isFootball = (match.sport ?? "football") === "football";
  const isQuoted = known !== undefined && known.gameIds.length > 0 && known.model === undefined;
  const model = isFootball && !isQuoted ? modelOfOdds(match) : undefined;
  if (model !== undefined)
    return {
      ...termsOf(match, start, pair, context),
      ...modelledPrices(match, model, known, context),
    } as FixtureToImport;
  // Quoted markets next to a model would keep its old prices open.
  if (context.hasOdds && isFootball && !isQuoted) return undefined;
  const { fixture } = offerOf(match, start, pair, { ...context, now: -Infinity });
  return fixture?.model === undefined && fixture?.markets === undefined ? undefined : fixture;
}

/** Such a refusal concerns one match, so the feed goes on with the others. Any other error is thrown again. */
function ifTwoAreNeeded(error: unknown): undefined {
  if (error instanceof BookError && error.problem.code === "second_person_required") return undefined;
  throw error;
}
