import type { RouteAnswer } from "@quorumbook/client";
import { useMemo } from "preact/hooks";
import {
  breakUntil,
  browserStorage,
  commands,
  fixtures,
  outline,
  rules,
  serverClock,
  tabStorage,
} from "../../page/client.ts";
import { matchName, pathOf, pickName } from "../../matches/market-names.ts";
import { countedScoreText, playedText } from "../../matches/counted-score.ts";
import { LastVisit, type Look } from "../../stores/last-visit.ts";
import { strings } from "../../strings/strings.ts";
import { club } from "../../strings/club.ts";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { useReading } from "../controls/use-reading.ts";
import { choose } from "../../page/listing.ts";
import { Icon } from "../graphics/icon.tsx";
import { useSheet } from "./use-sheet.ts";
import { Moved, Result, roundName, roundPath, winnersText } from "../club/club-parts.tsx";
import { MoneyRound } from "./money-round.tsx";
import { useClubChanges } from "../club/use-club-changes.ts";

type News = RouteAnswer<"GET /api/visit"> & { readonly before: Look | undefined };

const BETS_SHOWN = 3;
const words = club.visit;

/** The top of a member's first screen: what has happened, how they stand, and the round. */
export function Visit({ userId }: { userId: string }) {
  const last = useMemo(() => new LastVisit(browserStorage, tabStorage, userId), [userId]);
  const { value: news, reload } = useAnswer(
    async () => {
      const before = last.before(serverClock.now.peek());
      const answer = await commands.call("GET /api/visit", { query: before ? { since: before.at } : {} });
      if (!answer.ok) return answer;
      const { at, season, own } = answer.value;
      // A hidden tab has shown nothing.
      if (!document.hidden) last.note({ at, season, rank: own.rank });
      return { ...answer, value: { ...answer.value, before } };
    },
    [userId, useClubChanges()],
    ONCE,
  );
  const { value: sheet } = useSheet(null);
  if (!news) return null;
  const dismiss = (): void => {
    last.end();
    reload();
  };
  // Only play money invites to bet, and never during a break.
  const invites = rules.value?.payments === "none" && breakUntil.value === null;
  return (
    <>
      <section class="card visit" aria-label={words.label} data-testid="visit">
        {news.decided.items.length > 0 && <Decided {...news.decided} onSeen={dismiss} />}
        <OwnRank {...news} />
        {invites && !news.isBettingOpen && <NothingOpen />}
      </section>
      {invites && sheet?.round && (
        <MoneyRound round={sheet.round} fixtureIds={sheet.matches.map(({ fixture }) => fixture.id)} />
      )}
    </>
  );
}

function Decided({ won, lost, result, items, onSeen }: News["decided"] & { onSeen: () => void }) {
  const fixtureIds = [...new Set(items.flatMap(({ game }) => game?.fixtureId ?? []))];
  useReading(() => outline.readFixtures(fixtureIds), [fixtureIds.join()]);
  return (
    <div class={result > 0 ? "visit-news is-good" : "visit-news"}>
      <header class="spread">
        <h2>{words.title}</h2>
        <button type="button" class="link" onClick={onSeen}>
          {words.seen}
        </button>
      </header>
      <p class="visit-sum">
        <Result amount={result} /> <span>{words.counts(won, lost)}</span>
      </p>
      <ul>
        {items.slice(0, BETS_SHOWN).map(({ game, label = "", legs = 0, result: gain }, place) => {
          const fixture = fixtures.find(game?.fixtureId ?? 0);
          const counted = fixture?.state === "final" && countedScoreText(fixture, game);
          return (
            <li key={String(place)}>
              <a class="spread" href={game ? pathOf(game) : "/bets"}>
                <span class="cut">
                  <b>{game ? pickName(game, label) : words.multiple(legs)}</b>{" "}
                  {game && <bdi class="quiet">{playedText(fixture, game) ?? matchName(game)}</bdi>}
                </span>
                <Result amount={gain} />
              </a>
              {counted && <p class="hint">{counted}</p>}
            </li>
          );
        })}
      </ul>
    </div>
  );
}

function OwnRank({ own, members, season, before, lastRound, lastSeason }: News) {
  const rankBefore = before?.season === season ? before.rank : null;
  const moved = rankBefore === null || own.rank === null ? own.moved : rankBefore - own.rank;
  const winner = lastRound?.winners.length
    ? { path: roundPath(lastRound), text: winnersText(lastRound.winners, roundName(lastRound)) }
    : lastSeason?.winners.length && {
        path: "/honours",
        text: winnersText(lastSeason.winners, club.season(lastSeason.number)),
      };
  const noRank = season > 1 && members === 0 ? words.newSeason(season) : words.noRank;
  return (
    <>
      <a class="visit-row" href={`/table?season=${season}`}>
        <Icon name="cup" />
        <span>
          <b>{own.rank === null ? noRank : words.rank(own.rank, members)}</b> <Moved ranks={moved} />
        </span>
        <Icon name="right" />
      </a>
      {!!winner && (
        <a class="visit-row" href={winner.path}>
          <Icon name="crown" />
          <span>{winner.text}</span>
          <Icon name="right" />
        </a>
      )}
    </>
  );
}

function NothingOpen() {
  return (
    <div class="visit-row">
      <Icon name="day" />
      <div>
        <p>{words.nothingOpen}</p>
        <p class="chips">
          <button type="button" onClick={() => choose({ when: "over" })}>
            {strings.day.results}
          </button>
          <a href="/honours">{club.honours.title}</a>
        </p>
      </div>
    </div>
  );
}
