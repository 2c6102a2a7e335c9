// Moves matches out of a wrong competition. Their picks stay with them.
import type { Answer, Fixture } from "@quorumbook/client";
import { readPages } from "../../api/read-pages.ts";
import { firstInPlayedRound, roundAfterMove } from "../../club/played-round.ts";
import { commands } from "../../page/client.ts";
import { organiser } from "../../strings/organiser.ts";
import { hasResult } from "../desk/match-state.tsx";
import { changeMatch } from "./change-match.ts";

const words = organiser.matches;
/** A round of the same name that is older than this belongs to an earlier season. */
const SEASON_MS = 180 * 86_400_000;

interface Target {
  readonly competition: string;
  /** For the match, and for the others of its round. */
  readonly round: string | undefined;
}

/** If a request fails, the same call moves the rest. @returns a text for a refusal of the page's own */
export async function moveMatches(
  match: Fixture,
  target: Target,
  withOthers: boolean,
): Promise<Answer<unknown> | string> {
  const from = new Date(Date.parse(match.startsAt) - SEASON_MS).toISOString();
  const played = await readAll({ competition: target.competition, state: "final", from });
  if (!played.ok) return played;
  const { competitionId, competition } = match;
  const unplayed = withOthers
    ? await readAll({ state: "scheduled", ...(competitionId ? { competitionId } : { competition }) })
    : undefined;
  if (unplayed?.ok === false) return unplayed;
  const others = unplayed?.value.items.filter(({ id }) => id !== match.id) ?? [];
  const found = firstInPlayedRound([match, ...others], target.round, played.value.items);
  if (found !== undefined) {
    const ownAdvice = hasResult(match) ? words.keepsRound : words.enterRound;
    const advice = found.match.round === match.round ? ownAdvice : words.moveSingly;
    return `${words.roundIsPlayed(found.team, found.round, target.competition)} ${advice}`;
  }
  for (const other of others) {
    const answer = await move(other, { ...target, round: roundAfterMove(other, match, target.round) });
    if (typeof answer === "string" || !answer.ok) return answer;
  }
  return await move(match, target);
}

function readAll(query: Parameters<typeof commands.fixtures>[0]) {
  return readPages((cursor) => commands.fixtures({ ...query, ...(cursor && { cursor }) }), Infinity);
}

async function move(match: Fixture, { competition, round }: Target): Promise<Answer<unknown> | string> {
  if (round !== undefined && round !== match.round) {
    const answer = await changeMatch(match, { round, ifUnchanged: { round: match.round ?? null } });
    if (typeof answer === "string" || !answer.ok) return answer;
  }
  return await commands.call("PATCH /api/fixtures/:id", {
    params: { id: match.id },
    body: { competition, reason: words.movedReason },
  });
}
