// The one rule that says which fixture a row means, for imports, results and feeds: see docs/reference/import-formats.md.
//
// A row is a fixture of its sport, competition and sides that has its id, its day or its round, or that must have
// moved. The stronger proof and then the nearer start wins, and no fixture goes to two rows.
import { competitionKeyOf } from "@quorumbook/betting-core/internal";
import type { Listing, Match } from "../match.ts";
import type { Competition, Fixture } from "../sync/book.ts";
import type { Remark } from "../sync/preview.ts";
import { distanceOf, Evidence, type Proof } from "./evidence.ts";
import { namesDoubt, type Offer, Offers, rivalsDoubt } from "./offers.ts";
import { followRenames, type Renamed } from "./renames.ts";
import { keysOf, type Known, knownOf, madeRefOf, type Row, rowOf } from "./row.ts";
import { findTwins } from "./twins.ts";

/** What the book has that a listing may mean. */
export interface Shelf {
  readonly fixtures: readonly Fixture[];
  readonly competitions: readonly Competition[];
}

/** What a row means. Without a fixture and a doubt, it is a match that the book does not have. */
export interface Pair {
  /** The fixture's ref, or a free one for a new fixture. */
  readonly ref: string;
  readonly fixture?: Fixture | undefined;
  readonly proof?: Proof | undefined;
  /** Nothing may be done with the row until a person has decided. `fixture` is then the one that it may mean. */
  readonly doubt?: Remark | undefined;
  /** For each side that the source has renamed: the id of its team, or 0 in a book without teams. */
  readonly renamedSides: ReadonlyMap<number, number>;
  /** The book's competition, if the source has given it a new title. */
  readonly competitionId?: number | undefined;
}

const PROOFS: readonly (Proof | undefined)[] = ["id", "day", "round", "move", undefined];
/** Of the fixtures of two sides that no row has, so many can have moved. */
const MOVED_MAX = 64;

/** @param feed the feed that asks. It finds its fixtures whatever competition a person has given them. */
export function pairRows(listing: Listing, shelf: Shelf, now: number, feed?: string): (match: Match) => Pair {
  return finderOf(new Pairing(listing, shelf, now, feed).pairs("fixtures"));
}

/** For a file of results. It adds no fixture, so a name for the competition that the book lacks does less harm. */
export function pairResultRows(listing: Listing, shelf: Shelf, now: number): (match: Match) => Pair {
  return finderOf(new Pairing(listing, shelf, now, undefined).pairs("results"));
}

function finderOf(pairs: ReadonlyMap<Match, Pair>): (match: Match) => Pair {
  return (match) => pairs.get(match) ?? { ref: match.ref ?? "", renamedSides: new Map() };
}

class Pairing {
  readonly #rows: readonly Row[];
  readonly #byRef: ReadonlyMap<string, Known>;
  readonly #evidence: Evidence;
  readonly #renamed: ReadonlyMap<Row, Renamed>;
  readonly #offers: Offers;
  readonly #decided = new Map<Row, Partial<Offer>>();
  readonly #taken = new Set<Known>();

  constructor(listing: Listing, { fixtures, competitions }: Shelf, now: number, feed: string | undefined) {
    const byId = new Map(competitions.map((one) => [one.id, one]));
    const byKey = Map.groupBy(
      competitions.flatMap((one) => keysOf(one).map((key) => ({ key, one }))),
      ({ key }) => key,
    );
    const named = ({ competition = "" }: Match) =>
      byKey.get(competitionKeyOf(competition).key)?.map(({ one }) => one) ?? [];
    this.#rows = listing.matches
      .filter(({ faults = [] }) => !faults.some(({ about }) => about === "match"))
      .map((match) => rowOf(match, listing, named(match), now));
    // A ref names its newest fixture.
    this.#byRef = new Map(
      fixtures
        .toSorted((one, other) => one.id - other.id)
        .map((one) => [one.ref, knownOf(one, byId.get(one.competitionId ?? 0), now)]),
    );
    const all = [...this.#byRef.values()];
    this.#evidence = new Evidence(listing, this.#rows, all, feed);
    this.#renamed = followRenames(
      this.#rows.filter((row) => !this.#isLiteral(row)),
      all,
      this.#evidence,
    );
    this.#offers = new Offers(this.#evidence, this.#rows, now);
  }

  pairs(wanted: "fixtures" | "results"): Map<Match, Pair> {
    const { copies, disputed } = findTwins(
      this.#rows.filter((row) => !this.#isLiteral(row)),
      this.#evidence,
    );
    for (const [row, doubt] of copies) this.#decided.set(row, { doubt });
    this.#give((row) => (this.#isLiteral(row) ? this.#byItsRef(row) : this.#proven(row)));
    const leftOf = bySides([...this.#byRef.values()].filter((known) => !this.#taken.has(known)));
    this.#give((row) => this.#offers.moved(row, leftOf(row)));
    if (wanted === "results") this.#give((row) => this.#offers.underOtherName(row));
    this.#give((row) => this.#offers.alike(row));
    for (const [row, doubt] of disputed) this.#decided.set(row, { ...this.#decided.get(row), doubt });
    if (wanted === "fixtures") this.#doubtWholeCompetitions();
    const refs = new Set(this.#byRef.keys());
    return new Map(this.#rows.map((row) => [row.match, this.#pairOf(row, refs)]));
  }

  /** Gives each row that is left the best of its offers. An offer without a proof leaves its fixture to others. */
  #give(offersOf: (row: Row) => readonly Offer[]): void {
    const offers = this.#rows
      .filter((row) => !this.#decided.has(row))
      .flatMap(offersOf)
      .filter(({ row, known }) => !this.#taken.has(known) || this.#isLiteral(row))
      .map((offer) => ({ offer, rank: PROOFS.indexOf(offer.proof), ms: distanceOf(offer.row, offer.known) }))
      .sort((one, other) => one.rank - other.rank || one.ms - other.ms);
    for (const { offer } of offers) {
      const { row, known, proof } = offer;
      if (this.#decided.has(row) || (this.#taken.has(known) && !this.#isLiteral(row))) continue;
      this.#decided.set(row, offer);
      if (proof !== undefined) this.#taken.add(known);
    }
  }

  /** In the book's own format, a ref means exactly that fixture. */
  #isLiteral({ match }: Row): boolean {
    return this.#evidence.listing.origin === "own" && match.ref !== undefined;
  }

  #byItsRef(row: Row): Offer[] {
    const known = this.#byRef.get(row.match.ref ?? "");
    if (known === undefined) this.#decided.set(row, {});
    return known === undefined ? [] : [{ row, known, proof: "id", doubt: namesDoubt(row, known) }];
  }

  #proven(row: Row): Offer[] {
    const offers = this.#offers.proven(row);
    const doubt = rivalsDoubt(row, offers);
    if (doubt !== undefined) this.#decided.set(row, { doubt });
    return offers;
  }

  /** One new fixture would make the competition known, and its other rows would then be offered a second time. */
  #doubtWholeCompetitions(): void {
    const doubts = new Map<string | undefined, Remark>();
    for (const [{ competition }, { doubt }] of this.#decided)
      if (doubt?.code === "competition_unknown") doubts.set(competition, doubt);
    for (const row of this.#rows) {
      const doubt = doubts.get(row.competition);
      if (doubt !== undefined && !this.#decided.has(row)) this.#decided.set(row, { doubt });
    }
  }

  /** @param refs the refs that are in use. A new one is added. */
  #pairOf(row: Row, refs: Set<string>): Pair {
    const { known, proof, doubt } = this.#decided.get(row) ?? {};
    const { listing } = this.#evidence;
    const renamed = this.#renamed.get(row);
    const isNew =
      known === undefined && doubt === undefined && row.match.start !== undefined && !this.#isLiteral(row);
    let ref = known?.fixture.ref ?? row.match.ref ?? (isNew ? madeRefOf(row, listing) : "");
    if (isNew) for (let count = 1; refs.has(ref); count++) ref = madeRefOf(row, listing, count);
    refs.add(ref);
    const competitionId = renamed?.competition?.fixture.competitionId;
    return {
      ref,
      fixture: known?.fixture,
      proof,
      doubt,
      renamedSides: renamed?.sides ?? new Map(),
      competitionId,
    };
  }
}

/** Finds the fixtures whose first two sides are a row's. */
function bySides(all: readonly Known[]): (row: Row) => Known[] {
  const keyed = all.flatMap((known) => {
    const [homes = [], aways = []] = known.sides;
    return homes.flatMap((home) => aways.map((away) => ({ key: `${home}\n${away}`, known })));
  });
  const groups = Map.groupBy(keyed, ({ key }) => key);
  return ({ sides }) =>
    (groups.get(sides.slice(0, 2).join("\n")) ?? []).slice(-MOVED_MAX).map(({ known }) => known);
}
