import "../../styles/bets.css";
import type { Fixture, Multiple } from "@quorumbook/client";
import { type BetFate, fateOf } from "../../betting/bet-fate.ts";
import { formatList } from "../../text/list.ts";
import { outcomeName, pathOf } from "../../matches/market-names.ts";
import { formatMoney } from "../../text/money.ts";
import { countedScoreText, playedText } from "../../matches/counted-score.ts";
import { isolate } from "../../text/isolate.ts";
import { singleReturn } from "../../betting/potential-return.ts";
import { formatTime } from "../../text/time.ts";
import type { BetRecord } from "../../stores/bets.ts";
import type { LiveGame } from "../../stores/games.ts";
import { strings } from "../../strings/strings.ts";
import { Icon } from "../graphics/icon.tsx";
import { termsText } from "./bet-terms.ts";
import { BetCashOut } from "./cash-out.tsx";
import { Corrections } from "./corrections.tsx";
import { Leg, namesOf } from "./leg.tsx";
import { PartsSold } from "./parts-sold.tsx";
import { useMarket } from "./use-market.ts";
import { useBetReceipt } from "./use-receipt.tsx";

/** A single bet, and what happened to its money. */
export function BetCard({ bet }: { bet: BetRecord }) {
  const words = strings.bets;
  const { game, fixture } = useMarket(bet.gameId);
  const { name, match } = namesOf(bet, game);
  const label = game?.outcomes.find(({ key }) => key === bet.outcome)?.label ?? bet.label;
  const { folded, verdict } = useBetReceipt(bet, { question: game?.question ?? bet.question, label });
  const { status, payout } = bet;
  const { amount, odds, isEstimate } = singleReturn(bet, game);
  return (
    <li class={`card panel bet-card ${shownStatus(bet)}`} data-testid={`bet-${bet.id}`} data-status={status}>
      {status === "open" ? (
        <>
          <div class="spread">
            <h3>
              {words.single} <small class="quiet">{strings.account.betReference(bet.id)}</small>
            </h3>
            {folded}
          </div>
          <ul>
            <Leg pick={bet} odds={odds} />
          </ul>
          <BetNotes bet={bet} game={game} />
          <div class="spread wraps bet-foot">
            <p class="bet-sum">
              {termsText({ stake: bet.stakeLeft ?? bet.stake, odds })} <br />
              {isEstimate ? words.estimatedReturns : words.returns} <b>{formatMoney(amount)}</b>
            </p>
            <BetCashOut bet={bet} game={game} fixture={fixture} />
          </div>
        </>
      ) : (
        <>
          <div class="spread">
            <h3>
              <bdi>{name}</bdi>
            </h3>
            <StatusMark bet={bet} isCorrected={bet.corrections !== undefined && status !== "void"} />
          </div>
          <p class="hint">
            <a href={pathOf(game ?? { id: bet.gameId })}>{playedText(fixture, game) ?? match}</a> ·{" "}
            {termsText(bet, game)} · {formatTime(bet.placedAt)} · {strings.account.betReference(bet.id)}
          </p>
          <CountedScore fixture={fixture} game={game} />
          <BetNotes bet={bet} game={game} />
          <div class="spread wraps">
            <Paid stake={bet.stake} payout={payout ?? 0} />
            {folded}
          </div>
        </>
      )}
      {verdict}
    </li>
  );
}

/** The book calls a bet won as soon as it pays anything. One that pays less than it cost is not shown as a win. */
export function shownStatus(bet: BetRecord | Multiple) {
  const cost = "cost" in bet ? bet.cost : bet.stake;
  return bet.status === "won" && (bet.payout ?? 0) < cost ? "partial" : bet.status;
}

export function StatusMark({ bet, isCorrected }: { bet: BetRecord | Multiple; isCorrected?: boolean }) {
  const status = shownStatus(bet);
  const text = status === "partial" ? strings.bets.partialReturn : strings.bets.status[status];
  if (isCorrected) return <span class="badge warn">{`${strings.corrections.mark}: ${text}`}</span>;
  return (
    <span class={`badge bet-${status}`}>
      {(status === "won" || status === "lost") && <Icon name={status === "won" ? "check" : "close"} />}
      {text}
    </span>
  );
}

/** A loss shows as plainly as a win. */
export function Paid({ stake, payout }: { stake: number; payout: number }) {
  const words = strings.bets;
  const difference = formatMoney(Math.abs(payout - stake));
  if (payout === 0)
    return (
      <p class="bet-sum">
        <b class="loss">{difference}</b> {words.lostStake}
      </p>
    );
  return (
    <p class="bet-sum">
      <b class={payout > stake ? "gain" : undefined}>{formatMoney(payout)}</b>{" "}
      {payout === stake ? words.paidBack : words[payout > stake ? "paidMore" : "paidLess"](difference)}
    </p>
  );
}

/** Everything that makes a bet pay another sum than its odds say. */
export function BetNotes({ bet, game }: { bet: BetRecord; game: LiveGame | undefined }) {
  const words = strings.bets;
  const fate = fateOf(bet, game);
  const { deduction = 0, status, replaces } = bet;
  const notes = [
    fate &&
      fateText(fate.type === "result" && game ? { ...fate, winner: outcomeName(game, fate.winner) } : fate),
    deduction > 0 && (status === "open" || status === "won") && words.deduction(deduction),
    replaces !== undefined && words.replaces(replaces),
    bet.keyId !== undefined && words.byKey(bet.keyId),
  ].filter(Boolean);
  return (
    <>
      {notes.length > 0 && <p class="hint fate">{notes.join(" ")}</p>}
      <PartsSold bet={bet} />
      <Corrections bet={bet} />
    </>
  );
}

export function CountedScore({
  fixture,
  game,
}: {
  fixture: Fixture | undefined;
  game: LiveGame | undefined;
}) {
  const text = countedScoreText(fixture, game);
  return text ? <p class="hint fate">{text}</p> : null;
}

function fateText(fate: BetFate): string {
  const words = strings.bets.fate;
  switch (fate.type) {
    case "result":
      return words.result(isolate(fate.winner));
    case "deadHeat":
      return words.deadHeat(formatList(fate.winners.map(isolate)));
    case "withdrawn":
      return words.withdrawn(isolate(fate.label));
    case "share":
      return words.share(fate.part);
    case "replaced":
      return words.replaced(fate.by);
    case "halfWon":
    case "halfLost":
    case "waiting":
    case "gameVoid":
    case "push":
    case "noWinningBets":
    case "betVoid":
      return words[fate.type];
    default:
      return fate satisfies never;
  }
}
