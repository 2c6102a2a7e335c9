// Gives each match of a file its sport: the one that it names, that the book has for its competition, or that a person says.
import { competitionKeyOf, teamKeyOf } from "@quorumbook/betting-core/internal";
import { hasOwnOdds, type Listing, type Match, type Sport } from "../match.ts";
import { OpenQuestion } from "../open-question.ts";
import type { Shelf } from "../pairing/pair-rows.ts";
import { keysOf, NO_COMPETITION } from "../pairing/row.ts";
import { type Fixture, isOver } from "../sync/book.ts";
import { inSport } from "./in-sport.ts";
import { type Sign, signInFile, signInResults, signOf } from "./signs.ts";
import { likelySport, sportInWords } from "./sport-words.ts";

/** The sport of competitions that neither the file nor the book gives one, or `ask`. Without it, they are football. */
export type SportAnswer = Sport | "ask" | undefined;

/**
 * @param isRealMoney odds for the wrong sport would cost money, so neither a default nor a competition's name decides
 * @throws OpenQuestion if a person must say the sport
 */
export function withSports(listing: Listing, shelf: Shelf, given: SportAnswer, isRealMoney = false): Listing {
  const answer = given ?? (isRealMoney ? "ask" : undefined);
  const titleOf = ({ competition }: Match): string => competition ?? listing.competition ?? NO_COMPETITION;
  const isOpen = ({ sport = listing.sport, participants }: Match) =>
    sport === undefined && participants.length === 2;
  const [remembered, ofFile] = [memoryOf(shelf, isRealMoney), signInFile(listing)];
  const found = new Map<string, Sport | undefined>();
  const doubts = new Map<string, string>();
  // The book's own formats go to it as they are, unless money depends on their sport.
  const isLiteral = listing.origin === "own" && !isRealMoney;
  for (const [title, all] of Map.groupBy(isLiteral ? [] : listing.matches, titleOf)) {
    const open = all.filter(isOpen);
    if (open.length === 0) continue;
    const sign = signOf(title, ofFile, open);
    // Rows that name a sport are no guide to those that leave it empty.
    const known = all.some(({ sport }) => sport) ? undefined : remembered(title, open, sign);
    const isGuess = speaksAgainst("football", sign) && signInResults(open) === undefined;
    if ((known ?? answer) === undefined && isGuess && open.some(hasOwnOdds))
      doubts.set(title, doubtOn(title, sign));
    else found.set(title, known ?? answered(title, sign, answer));
  }
  const sportOf = (match: Match) =>
    isOpen(match) ? found.get(titleOf(match)) : (match.sport ?? listing.sport);
  const sports = [...new Set(listing.matches.flatMap((match) => sportOf(match) ?? []))];
  const notes = [
    sports.length > 0 && `The matches are read as ${listed(sports)}.`,
    listing.matches.some((match) => isOpen(match) && sportOf(match) === undefined) &&
      "New matches that name no sport are taken for football.",
    ...Array.from(doubts.values(), (doubt) => `Only matches with their own odds are offered: ${doubt}.`),
  ].filter((note) => note !== false);
  const matches = listing.matches.map((match) => {
    const sport = sportOf(match);
    const isStored = sport !== undefined && listing.sport === undefined;
    const doubt = isOpen(match) && !hasOwnOdds(match) ? doubts.get(titleOf(match)) : undefined;
    return Object.assign(
      inSport(match, sport ?? "football"),
      isStored && { sport },
      doubt !== undefined && { unpriced: { code: "sport_unknown", text: doubt } as const },
    );
  });
  return { ...listing, matches, notes: [...notes, ...listing.notes] };
}

/** For a feed, which has nobody to ask. A competition gets the sport that the book has for its sides there, or none. */
export function withBookSports(listing: Listing, shelf: Shelf): Listing {
  const open = listing.matches.filter(({ sport = listing.sport }) => sport === undefined);
  if (open.length === 0) return listing;
  const remembered = memoryOf(shelf, true);
  const titles = Map.groupBy(open, ({ competition = NO_COMPETITION }) => competition);
  const sports = new Map([...titles].map(([title, all]) => [title, remembered(title, all, undefined)]));
  const matches = listing.matches.map((match) => ({
    ...match,
    sport: match.sport ?? sports.get(match.competition ?? NO_COMPETITION),
  }));
  return { ...listing, matches };
}

function answered(title: string, sign: Sign | undefined, answer: SportAnswer): Sport | undefined {
  if (answer !== undefined && answer !== "ask") return answer;
  if (answer === undefined && !speaksAgainst("football", sign)) return undefined;
  throw new OpenQuestion("sport", doubtOn(title, sign), sign === undefined ? likelySport(title) : sign.sport);
}

function doubtOn(title: string, sign: Sign | undefined): string {
  const subject = title === NO_COMPETITION ? "its sport" : `the sport of ${title}`;
  return `the file does not name ${subject}${sign ? `, but ${sign.text}` : ""}`;
}

function speaksAgainst(sport: Sport, sign: Sign | undefined): boolean {
  return sign !== undefined && (sign.sport === undefined ? sport === "football" : sign.sport !== sport);
}

/** Several sports have a Bundesliga, so the fixtures of the file's own sides count first. */
function memoryOf({ fixtures, competitions }: Shelf, needsSides: boolean) {
  const keysById = new Map(competitions.map((one) => [one.id, keysOf(one)]));
  const keyed = fixtures
    .filter(({ participants }) => participants.length === 2)
    .flatMap((fixture) => {
      const keys = keysById.get(fixture.competitionId ?? 0) ?? [competitionKeyOf(fixture.competition).key];
      return keys.map((key) => ({ key, fixture }));
    });
  const byTitle = Map.groupBy(keyed, ({ key }) => key);
  const bySides = Map.groupBy(fixtures, ({ participants }) => keysOfSides(participants).join("\n"));
  const named = Map.groupBy(
    competitions.flatMap((one) => keysOf(one).map((key) => ({ key, sport: one.sport }))),
    ({ key }) => key,
  );
  return (title: string, matches: readonly Match[], sign: Sign | undefined): Sport | undefined => {
    const { key } = competitionKeyOf(title);
    const sides = new Set(matches.flatMap(({ participants }) => keysOfSides(participants)));
    const own = [
      ...(byTitle.get(key) ?? [])
        .map(({ fixture }) => fixture)
        .filter(({ participants }) => keysOfSides(participants).some((side) => sides.has(side))),
      // An earlier import may have given these matches a competition.
      ...matches.flatMap(({ competition, participants, start }) =>
        competition === undefined
          ? (bySides
              .get(keysOfSides(participants).join("\n"))
              ?.find(({ startsAt }) => Date.parse(startsAt) === start?.at) ?? [])
          : [],
      ),
    ];
    const ofTitle = title === NO_COMPETITION || needsSides ? [] : (named.get(key) ?? []);
    const [sport, other] = new Set(
      (own.length > 0 ? current(own) : ofTitle).map((one) => one.sport ?? "football"),
    );
    if (sport === undefined || other !== undefined) return undefined;
    // Football may have been a default, and not an answer.
    const isSure = own.length > 0 && sport !== "football";
    return isSure || !speaksAgainst(sport, sign) ? sport : undefined;
  };
}

/** A finished fixture keeps a wrong sport, so those without a result count, or else the last one. */
function current(fixtures: readonly Fixture[]): readonly Fixture[] {
  const open = fixtures.filter((fixture) => !isOver(fixture));
  return open.length > 0 ? open : fixtures.slice(-1);
}

function keysOfSides(participants: readonly string[]): string[] {
  return participants.map((name) => teamKeyOf(name).key);
}

function listed(sports: readonly Sport[]): string {
  return new Intl.ListFormat("en-GB").format(sports.map(sportInWords));
}
