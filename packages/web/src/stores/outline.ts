// The outline of the offer names the matches without their names and prices. The list is arranged from it, and only the
// fixtures in sight are read. So a first screen costs the same in a book of any size.
import { batch, type ReadonlySignal, signal } from "@preact/signals";
import type { Answer, Fixture, HttpClient, Page, RouteAnswer, Sport } from "@quorumbook/client";
import type { FixturesStore } from "./fixtures.ts";

type OutlinePage = RouteAnswer<"GET /api/offer">;

export interface OfCompetition {
  readonly sport: Sport;
  readonly competition: string;
}

export type Outlined = OutlinePage["competitions"][number]["fixtures"][number] & OfCompetition;

export interface Known {
  readonly rows: readonly Outlined[];
  /** Every match that starts before this time has a row. */
  readonly until: number;
  /** How many further matches each competition has. */
  readonly later: readonly (OfCompetition & { readonly count: number })[];
  readonly cursor: string | null;
}

const NOTHING: Known = { rows: [], until: Number.POSITIVE_INFINITY, later: [], cursor: null };
/** The most fixtures that one request may name. */
const IDS_MAX = 100;

export class Outline {
  readonly #http: Pick<HttpClient, "get">;
  readonly #fixtures: FixturesStore;
  readonly #known = signal(NOTHING);
  readonly known: ReadonlySignal<Known> = this.#known;
  #path = "";
  /**
   * The index of the outline. The stream brings every change after it, so no later answer needs to be newer. That lets
   * the entry point give a guest an answer that it has kept for a moment.
   */
  #minIndex = 0;
  /** The requests under way, by the ids of their fixtures. */
  readonly #asked = new Map<number, Promise<boolean>>();

  constructor(http: Pick<HttpClient, "get">, fixtures: FixturesStore) {
    this.#http = http;
    this.#fixtures = fixtures;
  }

  /**
   * Reads the outline from its beginning, and as far as it reached before.
   *
   * @param resultsFrom finished matches are named if they started at this time or later
   * @returns the answer of its first page, or the problem of any page
   */
  async read(resultsFrom: number): Promise<Answer<unknown>> {
    const path = pathOf(resultsFrom);
    const first = await this.#http.get<OutlinePage>(path);
    if (!first.ok) return first;
    let known = extended(NOTHING, first.value);
    while (known.cursor !== null && known.until <= this.#lastStart()) {
      const next = await this.#http.get<OutlinePage>(`${path}&cursor=${known.cursor}`);
      if (!next.ok) return next;
      known = extended(known, next.value);
    }
    this.#replace(known, resultsFrom, first.index);
    return first;
  }

  /** Begins with a first page that has come as part of another answer. @param index the log index of that answer */
  begin(page: OutlinePage, resultsFrom: number, index: number): void {
    this.#replace(extended(NOTHING, page), resultsFrom, index);
  }

  /** Reads the next page of the outline, if it has one. @returns false if the request failed */
  async readFurther(): Promise<boolean> {
    const before = this.#known.peek();
    if (before.cursor === null) return true;
    const answer = await this.#get<OutlinePage>(`${this.#path}&cursor=${before.cursor}`);
    if (answer.ok && this.#known.peek() === before) this.#known.value = extended(before, answer.value);
    return answer.ok;
  }

  /** Reads those of these fixtures that the page does not know. @returns false if a request failed */
  async readFixtures(ids: readonly number[]): Promise<boolean> {
    const unknown = ids.filter((id) => !this.#fixtures.peek(id));
    const fresh = unknown.filter((id) => !this.#asked.has(id));
    const reading = this.readAgain(fresh).finally(() => fresh.forEach((id) => this.#asked.delete(id)));
    for (const id of fresh) this.#asked.set(id, reading);
    return (await Promise.all(unknown.map((id) => this.#asked.get(id) ?? reading))).every(Boolean);
  }

  /** Reads these fixtures, whether the page knows them or not. @returns false if a request failed */
  async readAgain(ids: readonly number[]): Promise<boolean> {
    for (let from = 0; from < ids.length; from += IDS_MAX) {
      const part = ids.slice(from, from + IDS_MAX);
      const answer = await this.#get<Page<Fixture>>(`/api/fixtures?ids=${part.join()}`);
      if (!answer.ok) return false;
      batch(() => {
        for (const fixture of answer.value.items) this.#fixtures.put(fixture, answer.index);
      });
    }
    return true;
  }

  #replace(known: Known, resultsFrom: number, index: number): void {
    this.#path = pathOf(resultsFrom);
    this.#minIndex = index;
    this.#known.value = known;
  }

  #get<Value>(path: string): Promise<Answer<Value>> {
    return this.#http.get(path, { minIndex: this.#minIndex });
  }

  #lastStart(): number {
    return this.#known.peek().rows.reduce((last, { startsAt }) => Math.max(last, Date.parse(startsAt)), 0);
  }
}

function pathOf(resultsFrom: number): string {
  return `/api/offer?resultsFrom=${new Date(resultsFrom).toISOString()}`;
}

function extended(before: Known, { competitions, nextCursor, nextStartsAt }: OutlinePage): Known {
  const added = competitions.flatMap(({ sport, name, fixtures }) =>
    fixtures.map((row) => ({ ...row, sport, competition: name })),
  );
  // A match that was moved between two pages is in both.
  const rows = new Map([...before.rows, ...added].map((row) => [row.id, row]));
  return {
    rows: [...rows.values()],
    until: nextStartsAt === null ? Number.POSITIVE_INFINITY : Date.parse(nextStartsAt),
    later: competitions.flatMap(({ sport, name, later }) =>
      later > 0 ? { sport, competition: name, count: later } : [],
    ),
    cursor: nextCursor,
  };
}
