// What an organiser sees before choosing a competition: its first matches, or why there are none.
import { InputError } from "@quorumbook/server-kit/text";
import type { Listing } from "../match.ts";
import { OpenQuestion } from "../open-question.ts";
import { withShape } from "../shape/with-shape.ts";
import { wireTime } from "../sync/book.ts";
import { teamsIn } from "../sync/outline.ts";
import { nameOf } from "../sync/preview.ts";
import { overdueStarts } from "../sync/stale-source.ts";
import { Connection, overHttp, SourceError, type Transport } from "./connection.ts";
import type { FeedOptions } from "./feed.ts";
import { asText } from "./report.ts";

const SHOWN_MAX = 5;
const NOTHING = { first: [], coming: 0, awaited: 0, teams: 0, overdue: 0 };

/** Asks the service once. */
export async function previewCompetition(
  asked: Pick<FeedOptions, "service" | "competition" | "url" | "key" | "transport">,
  now: number,
) {
  const { service, competition, url, key = "", transport = overHttp(url) } = asked;
  let status: number | undefined;
  const noting: Transport = async (...request) => {
    const answer = await transport(...request);
    ({ status } = answer);
    return answer;
  };
  let listing: Listing;
  try {
    const question = { competition, key, zone: undefined, now, wantsScores: false };
    listing = withShape(await service.ask(new Connection(noting).get, question), now);
  } catch (error) {
    if (error instanceof SourceError && error.status === "timeout")
      return { ...NOTHING, problem: "busy" as const };
    if (error instanceof SourceError || error instanceof InputError || error instanceof OpenQuestion)
      return { ...NOTHING, problem: problemOf(status, service.needsKey) };
    throw error;
  }
  const toCome = listing.matches
    .flatMap((match) =>
      match.start && match.start.at > now && !match.result ? [{ match, ...match.start }] : [],
    )
    .sort((one, other) => one.at - other.at);
  if (listing.matches.every(({ start }) => start === undefined))
    return { ...NOTHING, problem: "not_published" as const };
  if (toCome.length === 0) return { ...NOTHING, problem: "season_over" as const };
  const known = toCome.filter(({ match }) => match.hasUnknownSide !== true);
  const title = toCome[0]?.match.competition;
  return {
    problem: null,
    ...(title !== undefined && { competition: title }),
    first: known
      .slice(0, SHOWN_MAX)
      .map(({ match, at }) => ({ name: asText(nameOf(match)), startsAt: wireTime(at) })),
    coming: known.length,
    awaited: toCome.length - known.length,
    teams: teamsIn(listing.matches).length,
    overdue: overdueStarts(listing, now).length,
  };
}

/** football-data.org answers a key that it does not know with 400. */
function problemOf(status: number | undefined, needsKey: boolean) {
  if (status === undefined) return "no_network" as const;
  if (needsKey && [400, 401, 403].includes(status)) return "wrong_key" as const;
  if (status === 404) return "not_published" as const;
  return status === 429 || status >= 500 ? ("busy" as const) : ("unreadable" as const);
}
