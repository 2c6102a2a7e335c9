// A feed: it asks a service, brings the book up to date, and reports how that went. It stores nothing outside the book.
import type { Commands } from "@quorumbook/client";
import { InputError } from "@quorumbook/server-kit/text";
import type { Listing } from "../match.ts";
import { OpenQuestion } from "../open-question.ts";
import { ask, wireTime } from "../sync/book.ts";
import { Connection, overHttp, SourceError, type Transport } from "./connection.ts";
import { FeedSync } from "./feed-sync.ts";
import { withoutKey } from "./history.ts";
import { Pace } from "./pace.ts";
import { asText, fieldsOf, type News, readReports } from "./report.ts";
import type { Kept, Service } from "./service.ts";

export interface FeedOptions {
  readonly service: Service;
  /** In the service's own words. */
  readonly competition: string;
  readonly url: string;
  /** Replaces plain requests to `url`, to record or to replay them. */
  readonly transport?: Transport | undefined;
  /** That of its responses. Default: UTF-8. */
  readonly encoding?: string | undefined;
  readonly key?: string | undefined;
  readonly zone?: string | undefined;
  /** Matches are offered so many days before their start. */
  readonly days: number;
  readonly inPlay: boolean;
  /** As in an import. */
  readonly tournamentRounds?: boolean | undefined;
  /** In a points game, a tournament's known matches are offered at once, and a league's in whole rounds. */
  readonly wholeRounds?: boolean | undefined;
  /**
   * Set for a feed that was chosen on the page, and aborted when it is stopped there. Such a feed does nothing in a book
   * with real money. The book does not watch it, so its matches stay open once it is stopped.
   */
  readonly chosen?: AbortSignal | undefined;
  /** Replaces the service's own pauses. The quota still holds. */
  readonly everyMs?: number | undefined;
  /** No round follows, so the book expects none, unless this feed has run before without it. */
  readonly once?: boolean | undefined;
  readonly say: (line: string) => void;
  readonly now: () => number;
}

export interface Round {
  /** The pause before the next round. */
  readonly waitMs: number;
  /** What went wrong with the source. */
  readonly error?: string | undefined;
}

interface Outcome extends Round {
  /** How long the book may go without a newer answer. A failed round leaves the time of the last good one. */
  readonly validMs?: number | undefined;
}

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
/** When an answer is overdue by so long, the book suspends the feed's matches. */
const SILENCE_MS = 5 * MINUTE_MS;

export class Feed {
  readonly name: string;
  readonly #commands: Commands;
  readonly #options: FeedOptions;
  readonly #connection: Connection;
  readonly #sync: FeedSync;
  readonly #pace: Pace;
  readonly #kept = new Map<string, Kept>();
  #lastError: string | undefined;

  constructor(commands: Commands, options: FeedOptions) {
    const { service, competition, url, days, inPlay, say } = options;
    this.name = `${service.name}:${competition.replaceAll("/", ":")}`;
    this.#commands = commands;
    this.#options = options;
    this.#pace = new Pace(options);
    this.#connection = new Connection(options.transport ?? overHttp(url, options), this.#pace.noteQuota);
    this.#sync = new FeedSync(commands, {
      name: this.name,
      service,
      aheadMs: days * DAY_MS,
      inPlay,
      tournamentRounds: options.tournamentRounds === true,
      wholeRounds: options.wholeRounds === true,
      chosen: options.chosen,
      say,
    });
  }

  /** The pause after a round that has thrown a `BookError`. */
  get retryMs(): number {
    return this.#pace.retryMs;
  }

  /** Asks the service once. @throws BookError if the book does not answer, and OpenQuestion without a zone */
  async round(): Promise<Round> {
    const { service, competition, key = "", zone, once, chosen, now, say } = this.#options;
    // No quota is spent while the book is down, or refuses the feed's key.
    const items = await readReports(this.#commands);
    const last = items.find(({ name }) => name === this.name);
    this.#pace.shareWith(items.filter((report) => report !== last));
    const { odds } = this.#pace;
    const wantsScores = this.#sync.openStarts?.some((start) => start <= now()) ?? true;
    let listing: Listing | SourceError;
    try {
      const question = { competition, key, zone, now: now(), wantsScores, ...odds, kept: this.#kept };
      listing = await service.ask(this.#connection.get, question);
    } catch (error) {
      if (error instanceof OpenQuestion || !(error instanceof SourceError || error instanceof InputError))
        throw error;
      listing = error instanceof SourceError ? error : new SourceError(error.message);
    }
    const validUntil = last?.validUntil ?? undefined;
    const waited = last ?? { waiting: [] };
    const isWatched = (once !== true && chosen === undefined) || validUntil !== undefined;
    // The book opens no match of a silent feed. If this round breaks off, it must suspend what the round has opened.
    if (!(listing instanceof SourceError) && (validUntil === undefined || Date.parse(validUntil) <= now()))
      await this.#report(
        { waitMs: 0, validMs: isWatched ? SILENCE_MS : undefined },
        last?.lastSuccessAt ?? undefined,
        waited,
      );
    const { waitMs, error, validMs }: Outcome =
      listing instanceof SourceError
        ? { waitMs: this.#pace.afterFailure(listing.waitMs), error: listing.message }
        : await this.#answered(listing, isWatched);
    const shown = error && asText(withoutKey(error, key));
    if (shown !== this.#lastError)
      say(shown === undefined ? `${service.title} answers again` : `warning: ${service.title}: ${shown}`);
    this.#lastError = shown;
    const lastSuccessAt = listing instanceof SourceError ? last?.lastSuccessAt : wireTime(now());
    const news = listing instanceof SourceError ? waited : this.#sync.news;
    await this.#report({ waitMs, error: shown, validMs }, lastSuccessAt ?? undefined, news);
    return { waitMs, error: shown };
  }

  async #answered(listing: Listing, isWatched: boolean): Promise<Outcome> {
    const now = this.#options.now();
    await this.#sync.sync(listing, now, this.#pace.liveMs);
    const waitMs = this.#pace.afterAnswer(this.#sync.openStarts ?? [], this.#sync.isUnconfirmed);
    if (!this.#pace.hasOdds) {
      const error = "its quota is nearly used up, so the matches are suspended. The rest is kept for results";
      return { waitMs, validMs: 0, error };
    }
    return { waitMs, validMs: isWatched ? Math.ceil(waitMs) + SILENCE_MS : undefined };
  }

  async #report(
    { waitMs, error, validMs }: Outcome,
    lastSuccessAt: string | undefined,
    news: News,
  ): Promise<void> {
    this.#options.chosen?.throwIfAborted();
    const { quotaLeft } = this.#pace;
    const { credit } = this.#options.service;
    const body = {
      nextAt: wireTime(this.#options.now() + waitMs),
      ...fieldsOf(news),
      ...(validMs !== undefined && { validMs }),
      ...(credit !== undefined && { credit }),
      ...(lastSuccessAt !== undefined && { lastSuccessAt }),
      ...(quotaLeft !== undefined && { quotaLeft }),
      ...(error !== undefined && { error }),
    };
    await ask((key) =>
      this.#commands.call("PUT /api/feeds/:name", { params: { name: this.name }, body }, key),
    );
  }
}
