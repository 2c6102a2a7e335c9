import { useComputed } from "@preact/signals";
import type { Fixture } from "@quorumbook/client";
import { fixtures, games, offer, serverClock } from "../client.ts";
import { formatList } from "../format/list.ts";
import { formatRemaining, formatTimeOfDay, startOfDay } from "../format/time.ts";
import { Markets } from "../parts/betting/markets.tsx";
import { OwnBets } from "../parts/betting/my-bets.tsx";
import { statusText } from "../parts/betting/outcome-group.tsx";
import { useFound } from "../parts/controls/use-found.ts";
import { dayName } from "../parts/day/listing.ts";
import { MatchFrame } from "../parts/day/match-frame.tsx";
import { isOnOffer } from "../stores/games.ts";
import { strings } from "../strings.ts";
import { NotFoundPage } from "./not-found.tsx";

export function MatchPage({ fixtureId }: { fixtureId: number }) {
  const isFound = useFound(() => offer.readFixture(fixtureId));
  const fixture = useComputed(() => fixtures.find(fixtureId)).value;
  if (isFound === null) return <p class="empty">{strings.loading}</p>;
  if (!fixture) return <NotFoundPage />;
  return (
    <MatchFrame name={fixture.name} details={<Details fixture={fixture} />}>
      <State fixture={fixture} />
      <Markets gameIds={fixture.gameIds} />
      <OwnBets gameIds={fixture.gameIds} />
    </MatchFrame>
  );
}

function Details({ fixture }: { fixture: Fixture }) {
  const at = Date.parse(fixture.startsAt);
  const remaining = fixture.state === "scheduled" ? formatRemaining(at - serverClock.now.value) : null;
  return (
    <>
      <strong>{`${dayName(startOfDay(at))} ${formatTimeOfDay(at)}`}</strong>
      <span>{fixture.competition}</span>
      {remaining !== null && <span>{strings.game.startsIn(remaining)}</span>}
    </>
  );
}

/** Says whether bets are taken now. It is always there, so that a suspension moves no price. */
function State({ fixture }: { fixture: Fixture }) {
  const words = strings.match;
  const markets = fixture.gameIds.flatMap((id) => games.find(id)?.value ?? []).filter(isOnOffer);
  const isOpen = markets.some((game) => game.status === "open");
  const facts = factsText(fixture);
  let betting = fixture.inPlay ? words.openInPlay : words.openUntilStart;
  if (!isOpen) betting = markets[0] ? statusText(markets[0]) : words.closed;
  else if (Date.parse(fixture.startsAt) <= serverClock.now.value)
    betting = words.inPlay(Math.ceil(fixture.delayMs / 1000));
  return (
    <p class={isOpen || facts ? "banner" : "banner stopped"} role="status" data-testid="match-state">
      <strong>{facts}</strong> {betting}
    </p>
  );
}

function factsText({ facts, participants }: Fixture): string {
  const words = strings.match;
  if (!facts) return "";
  if (facts.state === "halfTime") return words.halfTime(facts.halfTime?.join("–") ?? "");
  if (facts.state !== "final") return words[facts.state];
  const winners = (facts.order?.[0] ?? []).map((number) => participants[number - 1] ?? "");
  return words.final(facts.score?.join("–") ?? formatList(winners));
}
