// Asks a service once, without a book, and says what a feed would get from it today.
import { InputError } from "@quorumbook/server-kit/text";
import type { Match } from "../match.ts";
import { OpenQuestion } from "../open-question.ts";
import { Connection, overHttp, SourceError } from "./connection.ts";
import type { FeedOptions } from "./feed.ts";
import { withoutKey } from "./history.ts";

const DAY_MS = 86_400_000;
const AHEAD_DAYS = 14;
const OVERDUE_MS = 2 * DAY_MS;

export interface Trial {
  /** Whether the service has listed matches. */
  readonly works: boolean;
  /** Whole sentences. */
  readonly findings: readonly string[];
}

export async function trySource(
  {
    service,
    competition,
    url,
    key = "",
    encoding,
  }: Pick<FeedOptions, "service" | "competition" | "url" | "key" | "encoding">,
  now: number,
): Promise<Trial> {
  const failed = (cause: string) => ({
    works: false,
    findings: [`${service.title}: ${withoutKey(cause, key)}.`],
  });
  const { get } = new Connection(overHttp(url, { encoding }));
  let matches: readonly Match[];
  try {
    ({ matches } = await service.ask(get, { competition, key, zone: undefined, now, wantsScores: false }));
  } catch (error) {
    if (error instanceof SourceError || error instanceof InputError || error instanceof OpenQuestion)
      return failed(error.message.replace(/\.$/, "").replaceAll(/\p{Cc}/gu, " "));
    throw error;
  }
  if (matches.length === 0) return failed(`it lists no match of ${competition}. Check that name`);
  const undecided = matches.filter(({ result, faults }) => result === undefined && faults === undefined);
  const soon = undecided.filter(
    ({ start }) => start && start.at > now && start.at <= now + AHEAD_DAYS * DAY_MS,
  );
  const overdue = undecided
    .flatMap(({ start }) => (start && start.at < now - OVERDUE_MS ? [start.day] : []))
    .sort();
  const provisional = soon.filter(({ isProvisional }) => isProvisional).length;
  const priced = soon.filter(({ markets = [] }) => markets.length > 0).length;
  return {
    works: true,
    findings: [
      `${service.title} lists ${matchesInWords(matches.length)}, ${soon.length} of them in the next ${AHEAD_DAYS} days.`,
      ...(soon.length > 0
        ? [`Of those, it has odds for ${priced}, and no confirmed start for ${provisional}.`]
        : []),
      ...(overdue.length > 0
        ? [
            `It is behind: it has no result for ${matchesInWords(overdue.length)}, the oldest from ${overdue[0]}.`,
          ]
        : []),
    ],
  };
}

function matchesInWords(count: number): string {
  return `${count} ${count === 1 ? "match" : "matches"}`;
}
