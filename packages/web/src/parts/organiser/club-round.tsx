// The upper part of the Club page: the checklist until the club plays, who still has to pick, and the round.
import type { Fixture, RoundSheet } from "@quorumbook/client";
import { useEffect, useState } from "preact/hooks";
import { commands, fixtures, serverClock } from "../../page/client.ts";
import { isOrganiser } from "../../page/may.ts";
import { router } from "../../page/routing.ts";
import { organiser } from "../../strings/organiser.ts";
import { seasonsStarted } from "../club/use-club-changes.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { hasStarted } from "../desk/match-state.tsx";
import { FeedProposal } from "../live-desk/feed-proposal.tsx";
import { ProposalText, useOverdue } from "../overdue/proposals.tsx";
import { factsText } from "../../matches/facts-text.ts";
import { useSheet } from "../round/use-sheet.ts";
import { Panel } from "../staff/panel.tsx";
import { Pending } from "../staff/trouble.tsx";
import { AwaitedMatches } from "./awaited-matches.tsx";
import { Checklist } from "./checklist.tsx";
import { CompetitionsPanel } from "./followed-competitions.tsx";
import { usePlayers } from "./read-members.ts";
import type { Proposed } from "./result-row.tsx";
import { RoundTable } from "./round-table.tsx";
import { StillToPick } from "./still-to-pick.tsx";
import type { Following } from "./use-competitions.ts";
import { useSourceProposals } from "./use-source-proposals.ts";

/** The page opens on the round of the last match that lacks its result, if that began within this time. */
const RECENT_MS = 7 * 86_400_000;

interface RoundProps {
  /** The matches without a result. */
  readonly open: readonly Fixture[];
  /** Counts what the organiser has changed on this page. */
  readonly changes: number;
  readonly onChange: () => void;
}

export function ClubRound(props: RoundProps & { following: Following }) {
  const { open, changes, following, onChange } = props;
  // It is chosen once, so that the page stays on the round whose last result was just saved.
  const [lastPlayed] = useState(() => open.findLast(isRecent)?.id ?? null);
  const query = new URLSearchParams(router.query.value);
  const linked = Number(query.get("match")) || undefined;
  const chosen = query.get("round") ?? linked;
  const { value: present } = useAnswer(
    () => commands.call("GET /api/round", { query: {} }),
    [seasonsStarted.value],
  );
  // A missing result of an earlier season is listed below the present round, and does not hold the page back.
  const [isLastPlayedOld, setLastPlayedOld] = useState(false);
  const { value: sheet, problem } = useSheet(chosen ?? (isLastPlayedOld ? null : lastPlayed), changes);
  const isOld = sheet !== undefined && present !== undefined && sheet.season < present.season;
  useEffect(() => {
    if (isOld && chosen === undefined) setLastPlayedOld(true);
  }, [isOld, chosen]);
  const players = usePlayers();
  if (!sheet || (isOrganiser() && !players)) return <Pending problem={problem} />;
  const hasMatches = sheet.round !== null || open.length > 0;
  const hasResults = [sheet.previous, sheet.round].some((round) => round?.state === "over");
  const hasJoined = players?.some(({ role }) => role === "bettor") === true;
  const isPlaying = hasMatches && (hasJoined || hasResults);
  const isGoingOn = following.value?.outlines.some(
    ({ endsAt }) => Date.parse(endsAt) > serverClock.now.peek(),
  );
  return (
    <>
      {isOrganiser() && !isPlaying && (
        <Checklist
          open={open}
          hasMatches={hasMatches}
          hasJoined={hasJoined}
          following={following}
          onChange={onChange}
        />
      )}
      <AwaitedMatches following={following} open={open} />
      {isOrganiser() && players && sheet.round && (
        <StillToPick round={sheet.round.id} players={players} changes={changes} />
      )}
      {isOld && chosen !== undefined && (
        <a class="link" href="/admin/club">
          {organiser.turn.present(present.season)}
        </a>
      )}
      <Results {...props} sheet={sheet} linked={linked} />
      {isOrganiser() && isPlaying && open.length === 0 && !isGoingOn && (
        <p class="quiet">{organiser.matches.noneLeft}</p>
      )}
      {isPlaying && <CompetitionsPanel following={following} />}
    </>
  );
}

export function Results(props: RoundProps & { sheet?: RoundSheet; linked?: number | undefined }) {
  const { open, sheet, linked } = props;
  const overdue = useOverdue();
  const ofSource = useSourceProposals();
  const onChange = (): void => {
    props.onChange();
    overdue.reload();
    ofSource.reload();
  };
  const waiting = [
    ...open.filter((match) => hasStarted(match) || match.state === "postponed"),
    ...(sheet?.moved ?? []).map(({ fixture }) => fixture),
    ...[fixtures.find(linked ?? 0)].filter((match) => match !== undefined),
  ];
  const inRows = ofSource.items.filter(
    ({ proposal: { kind, facts, fixtureId } }) =>
      kind === "result" && facts?.state === "final" && waiting.some(({ id }) => id === fixtureId),
  );
  const apart = ofSource.items.filter((item) => !inRows.includes(item));
  const proposedFor = (match: Fixture): Proposed[] => [
    ...inRows.flatMap(({ proposal: { fixtureId, facts, reason } }) => {
      if (fixtureId !== match.id || !facts) return [];
      const text = (
        <span>
          <b>{factsText(match, facts)}</b> <span class="quiet">{organiser.source.says(reason)}</span>
        </span>
      );
      return [{ facts, text }];
    }),
    ...(overdue.items.find(({ fixture }) => fixture.id === match.id)?.proposals ?? []).map((proposal) => ({
      facts: proposal.facts,
      text: <ProposalText match={match} proposal={proposal} />,
    })),
  ];
  return (
    <>
      {apart.length > 0 && (
        <Panel title={organiser.source.title}>
          {apart.map(({ feed, proposal }) => (
            <FeedProposal
              key={`${feed} ${proposal.kind} ${proposal.fixtureId}`}
              feed={feed}
              proposal={proposal}
              onDone={onChange}
            />
          ))}
        </Panel>
      )}
      <RoundTable sheet={sheet} waiting={waiting} proposedFor={proposedFor} onChange={onChange} />
    </>
  );
}

function isRecent(match: Fixture): boolean {
  const isOld = Date.parse(match.startsAt) + RECENT_MS < serverClock.now.peek();
  return match.state !== "postponed" && hasStarted(match) && !isOld;
}
