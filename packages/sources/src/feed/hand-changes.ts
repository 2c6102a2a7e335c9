// Tells a person's change of a fixture from the source's, so that the feed does not undo it.
import type { Game } from "@quorumbook/client";
import type { Market } from "../match.ts";
import type { Fixture } from "../sync/book.ts";

type Kind = Partial<Pick<Market, "type" | "line" | "period">>;
type Terms = Pick<Fixture, "startsAt" | "participants">;

const LEAD = "a person has set ";

/**
 * The book does not say who set a value. One is a person's if it is neither what the feed sent nor what the source
 * says now. The feed's report names such values for the desk, and a restarted feed reads them there.
 */
export class HandChanges {
  /** What the source said when the book was last brought up to date. */
  #terms: Terms | undefined;
  /** The prices that the feed last sent, by kind of market. */
  readonly #prices = new Map<string, string>();
  #earlier: readonly string[] = [];
  #found: string[] = [];

  /** What the desk is told. */
  get note(): string | undefined {
    return this.#found.length === 0 ? undefined : LEAD + this.#found.join("; ");
  }

  /** Begins a round. @param note why the match waited in the last report */
  begin(note = ""): void {
    this.#earlier = note.startsWith(LEAD) ? note.slice(LEAD.length).split("; ") : [];
    this.#found = [];
  }

  /** The start and names to send. A person's stay until the source changes its own. */
  termsToSend(source: Terms, book: Terms): Terms {
    const words = `the start, which the source has at ${source.startsAt}`;
    const isOldStart = this.#terms?.startsAt === source.startsAt || this.#earlier.includes(words);
    if (isOldStart && book.startsAt !== source.startsAt) this.#found.push(words);
    const areOldNames = String(this.#terms?.participants) === String(source.participants);
    return {
      startsAt: (isOldStart ? book : source).startsAt,
      participants: (areOldNames ? book : source).participants,
    };
  }

  /** A person's prices stay until they are the same as the source's. */
  isPricedByHand(market: Kind, sourceOdds: unknown, games: readonly Game[]): boolean {
    const kind = kindOf(market);
    const odds = games.find((game) => kindOf(game) === kind)?.outcomes.map((outcome) => outcome.odds);
    if (odds === undefined) return false;
    if (String(odds) === String(sourceOdds)) this.sentPrices(market, odds);
    const words = `the prices of ${kind}`;
    const sent = this.#prices.get(kind);
    const isByHand = sent === undefined ? this.#earlier.includes(words) : sent !== String(odds);
    if (isByHand) this.#found.push(words);
    return isByHand;
  }

  sentTerms({ startsAt, participants }: Terms): void {
    this.#terms = { startsAt, participants };
  }

  sentPrices(market: Kind, odds: unknown): void {
    this.#prices.set(kindOf(market), String(odds));
  }
}

/** `total 200.5 withOvertime`. */
export function kindOf({ type, line, period }: Kind): string {
  return [type, line, period].filter((part) => part !== undefined).join(" ");
}
