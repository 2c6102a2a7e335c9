// What a feed tells the desk. Its last report is also all that it remembers across a restart.
import type { Commands } from "@quorumbook/client";
import { cleanText } from "@quorumbook/server-kit/text";
import type { Listing } from "../match.ts";
import { ask, wireTime } from "../sync/book.ts";
import { overdueStarts, trustedUntil } from "../sync/stale-source.ts";
import { hashOf } from "../text/hash.ts";
import type { Proposal } from "./finding.ts";

export type Report = Awaited<ReturnType<typeof readReports>>[number];

export interface Waiting {
  readonly ref: string;
  readonly name: string;
  readonly reason: string;
  readonly code?: Report["waiting"][number]["code"];
}

/** The part of a report that a good answer of the source replaces. */
export interface News {
  readonly waiting: readonly Waiting[];
  readonly notices?: readonly string[] | undefined;
  readonly proposals?: readonly Proposal[] | undefined;
  readonly content?: Report["content"] | undefined;
}

const WAITING_MAX = 50;
const PROPOSALS_MAX = 200;
/** A request may have 64 KB, and the other fields of a report need little. */
const LISTS_BYTES_MAX = 56_000;
const TEXT_LENGTH_MAX = 200;
/** If a report has no room for all proposals, those that change money which is already paid come first. */
const URGENCY: readonly Proposal["kind"][] = ["start", "correction", "result", "addition"];
/** A league's round has passed when a list has not changed for so long. */
const STILL_MS = 7 * 86_400_000;

export async function readReports(commands: Commands) {
  return (await ask(() => commands.call("GET /api/admin/feeds", { query: {} }))).items;
}

/** Says in plain words what is wrong with a source that answers. */
export function judgeSource(
  listing: Listing,
  last: Report | undefined,
  now: number,
  takesBets = true,
): Pick<News, "notices" | "content"> {
  const { matches } = listing;
  const listed = hashOf(JSON.stringify(matches));
  const content = last?.content?.hash === listed ? last.content : { hash: listed, since: wireTime(now) };
  const overdue = overdueStarts(listing, now);
  const until = trustedUntil(listing, now) ?? Infinity;
  const coming = matches.flatMap(({ start, result }) =>
    start && start.at > now && !result ? [start.at] : [],
  );
  const dayOf = (at: number): string => wireTime(at).slice(0, 10);
  const isBusy = overdue.length > 0 || coming.some((at) => at - now < STILL_MS);
  const notices = [
    matches.length === 0 && "The source lists no matches. Check the feed's competition and season.",
    overdue.length > 0 &&
      `${overdue.length === 1 ? "1 result is" : `${overdue.length} results are`} overdue, since ${dayOf(overdue[0] ?? now)}.`,
    isBusy &&
      now - Date.parse(content.since) >= STILL_MS &&
      `The source has not changed since ${content.since.slice(0, 10)}.`,
    coming.some((at) => at > until) &&
      `Until it catches up, starts after ${dayOf(until)} are provisional${takesBets ? ", so betting closes two days early" : ""}.`,
  ];
  return { notices: notices.filter((notice) => notice !== false), content };
}

/** The news as the book takes it, cut to the size of a report. */
export function fieldsOf({ waiting, notices, proposals, content }: News) {
  let bytesLeft = LISTS_BYTES_MAX;
  const fits = (item: object): boolean =>
    (bytesLeft -= new TextEncoder().encode(JSON.stringify(item)).length + 1) > 0;
  const shown = waiting
    .slice(0, WAITING_MAX)
    .map(({ ref, name, reason, code }) =>
      Object.assign({ ref, name: asText(name), reason: asText(reason) }, code && { code }),
    )
    .filter(fits);
  const proposed = proposals
    ?.toSorted((one, other) => URGENCY.indexOf(one.kind) - URGENCY.indexOf(other.kind))
    .slice(0, PROPOSALS_MAX)
    .map(({ kind, fixtureId, reason, since, facts, startsAt }) =>
      Object.assign(
        { kind, fixtureId, reason: asText(reason), since },
        facts && { facts },
        startsAt && { startsAt },
      ),
    )
    .filter(fits);
  return {
    waiting: shown,
    ...(notices && { notices: notices.map(asText) }),
    ...(proposed && { proposals: proposed }),
    ...(content && { content }),
  };
}

/** A source's words as the book takes text. */
export function asText(text: string): string {
  return (
    cleanText(text.replaceAll(/\p{Cc}/gu, " "))
      .slice(0, TEXT_LENGTH_MAX)
      .toWellFormed() || "?"
  );
}
