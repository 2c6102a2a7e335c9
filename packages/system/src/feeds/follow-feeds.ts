// Follows live services: asks each in its own rhythm, and brings what it says into the book.
import { setTimeout as sleep } from "node:timers/promises";
import type { Commands } from "@quorumbook/client";
import { BookError, Feed, OpenQuestion, overHttp, recording } from "@quorumbook/sources";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import type { WantedFeed } from "./feed-settings.ts";
import type { openHistoryFile } from "./history-file.ts";

export const DAY_MS = 86_400_000;
/** Matches are offered so many days before their start. */
export const DAYS_DEFAULT = 14;
/** A round with an unknown key costs no quota. */
const KEY_RETRY_MS = 60_000;

export interface Following {
  readonly days: number;
  readonly inPlay?: boolean;
  readonly tournamentRounds?: boolean;
  readonly wholeRounds?: boolean;
  /** They were chosen on the page. */
  readonly areChosen?: boolean;
  readonly zone?: string;
  /** In seconds. */
  readonly every?: number;
  readonly once?: boolean;
  /** Keeps trying while the book does not know the key, as when its accounts are lost and not yet restored. */
  readonly waitsForKey?: boolean;
  /** Gets every new answer. */
  readonly write?: ReturnType<typeof openHistoryFile> | undefined;
  readonly say: (feed: string, message: string) => void;
  readonly stop?: AbortSignal;
}

/** @throws CommandError (exit 78) if a feed cannot take bets in play */
export function requireLiveScores(wanted: readonly WantedFeed[]): void {
  if (wanted.some(({ service }) => service.inPlayMs !== undefined)) return;
  throw new CommandError(
    "--in-play needs football-data: the scores of the other services come too late",
    exitCodes.config,
  );
}

/** Runs until a feed fails, which ends the others too. With `once`, each asks once. */
export async function followFeeds(
  commands: Commands,
  wanted: readonly WantedFeed[],
  options: Following,
): Promise<void> {
  const { days, zone, write, once } = options;
  const failed = new AbortController();
  const signal = AbortSignal.any([failed.signal, ...(options.stop ? [options.stop] : [])]);
  const everyMs = options.every === undefined ? undefined : Math.max(1, options.every) * 1000;
  const runs = wanted.map(async (one, place) => {
    const say = (message: string): void => options.say(feed.name, message);
    const inPlay = options.inPlay === true && one.service.inPlayMs !== undefined;
    const named = `${one.service.name}:${one.competition}`;
    write?.({ history: 1, feed: named, days, inPlay, zone });
    const feed: Feed = new Feed(commands, {
      ...one,
      transport:
        write && recording(overHttp(one.url, one), { feed: named, key: one.key, now: Date.now, write }),
      days,
      zone,
      inPlay,
      tournamentRounds: options.tournamentRounds,
      wholeRounds: options.wholeRounds,
      chosen: options.areChosen === true ? signal : undefined,
      everyMs,
      once,
      say,
      now: Date.now,
    });
    const whole = options.wholeRounds === true ? ", or whole rounds in a points game" : "";
    say(`asks ${one.service.title}, and offers the matches of the next ${days} days${whole}`);
    // Feeds with one key take turns, so that their first round stays within its limit too.
    const earlier = wanted.slice(0, place).filter(({ service }) => service === one.service).length;
    await sleep(earlier * (everyMs === undefined ? (one.service.spacingMs ?? 0) : 0), undefined, { signal });
    return follow(feed, options, say, signal);
  });
  await Promise.all(runs).finally(() => failed.abort());
}

async function follow(
  feed: Feed,
  { once = false, waitsForKey = false }: Following,
  say: (message: string) => void,
  signal: AbortSignal,
): Promise<void> {
  for (;;) {
    let waitMs: number;
    try {
      const round = await feed.round();
      if (once && round.error !== undefined) throw new CommandError(`${feed.name}: ${round.error}`);
      waitMs = round.waitMs;
    } catch (error) {
      if (error instanceof OpenQuestion)
        throw new CommandError(`${feed.name}: ${error.message}. Add --zone`, exitCodes.config);
      if (!(error instanceof BookError)) throw error;
      const { status } = error.problem;
      if (status === 403 || (status === 401 && !waitsForKey)) {
        throw new CommandError(
          `the book refuses the feed's key, which needs the scope feed: ${error.message}`,
          exitCodes.config,
        );
      }
      if (once) throw new CommandError(`the book: ${error.message}`);
      say(`warning: the book: ${error.message}`);
      waitMs = status === 401 ? KEY_RETRY_MS : feed.retryMs;
    }
    if (once) return;
    // A timer cannot wait for a month.
    for (const until = Date.now() + waitMs; Date.now() < until;) {
      await sleep(Math.min(DAY_MS, until - Date.now()), undefined, { signal });
    }
  }
}
