import { useEffect, useState } from "preact/hooks";
import { canVerify, commands, games, houseKey, preferences, readGame, refreshes } from "../../client.ts";
import { type BetFate, fateOf } from "../../format/bet-fate.ts";
import { formatList } from "../../format/list.ts";
import { gameName, outcomeName, pathOf } from "../../format/market-names.ts";
import { formatMoney } from "../../format/money.ts";
import { formatOdds } from "../../format/odds.ts";
import { afterDeduction } from "../../format/potential-return.ts";
import { formatTime } from "../../format/time.ts";
import type { BetRecord } from "../../stores/bets.ts";
import { Receipts } from "../../stores/receipts.ts";
import { problemText, strings } from "../../strings.ts";
import { CashOut } from "./cash-out.tsx";
import { download } from "../controls/download.ts";

const receipts = new Receipts(commands, houseKey, canVerify);

export function BetCard({ bet }: { bet: BetRecord }) {
  const words = strings.bets;
  const [verdict, setVerdict] = useState("");
  const game = games.find(bet.gameId)?.value;
  useEffect(() => {
    if (!game || refreshes.peek() > 1) void readGame(bet.gameId);
  }, [bet.status]);
  const question = game ? gameName(game) : (bet.question ?? words.game(bet.gameId));
  const label = game?.outcomes.find(({ key }) => key === bet.outcome)?.label ?? bet.label ?? bet.outcome;
  const fate = fateOf(bet, game);
  const { deduction = 0, status } = bet;
  return (
    <li class="bet-card" data-testid={`bet-${bet.id}`} data-status={status}>
      <p class="bet-head">
        <span>
          <strong>{outcomeName(game ?? {}, label)}</strong>{" "}
          {words.at(formatOdds(bet.odds, preferences.oddsFormat.value))}
        </span>
        <span class="number">
          {formatMoney(bet.stake)} →{" "}
          <span class="visually-hidden">{status === "open" ? strings.slip.returns : words.paid} </span>
          <strong>{formatMoney(bet.payout ?? afterDeduction(bet))}</strong>
        </span>
      </p>
      <p class="bet-head">
        <a class="hint" href={pathOf(game ?? { id: bet.gameId })}>
          {question}
        </a>
        <span class={`badge bet-${status}`}>{words.status[status]}</span>
      </p>
      {fate && <p class="fate">{fateText(fate)}</p>}
      {deduction > 0 && (status === "open" || status === "won") && (
        <p class="fate">{words.deduction(deduction)}</p>
      )}
      {bet.replaces !== undefined && <p class="fate">{words.replaces(bet.replaces)}</p>}
      <p class="card-foot">
        <span>{`${words.reference(bet.id)} · ${formatTime(bet.placedAt)}`}</span>
        <button
          type="button"
          class="link"
          onClick={() => void saveReceipt(bet, game?.question ?? question, label, setVerdict)}
        >
          {words.receipt}
        </button>
        <button type="button" class="link" onClick={() => void verify(bet, setVerdict)}>
          {words.verify}
        </button>
      </p>
      <p class="verdict" role="status">
        {verdict}
      </p>
      {status === "open" && <CashOut bet={bet} />}
    </li>
  );
}

function fateText(fate: BetFate): string {
  const words = strings.bets.fate;
  switch (fate.type) {
    case "result":
      return words.result(fate.winner);
    case "deadHeat":
      return words.deadHeat(formatList(fate.winners));
    case "withdrawn":
      return words.withdrawn(fate.label);
    case "share":
      return words.share(fate.part);
    case "replaced":
      return words.replaced(fate.by);
    case "halfWon":
    case "halfLost":
    case "waiting":
    case "gameVoid":
    case "push":
    case "betVoid":
      return words[fate.type];
    default:
      return fate satisfies never;
  }
}

/** Checks the bet's receipt against the house's signature, here in the browser. */
async function verify(bet: BetRecord, say: (verdict: string) => void): Promise<void> {
  say(strings.bets.verifying);
  const verdict = await receipts.verify(bet);
  if (verdict.type === "proven") say(strings.bets.proven);
  else say(verdict.type === "problem" ? problemText(verdict.problem) : strings.bets.unproven[verdict.type]);
}

/** Downloads the bet with its receipt, which anybody can verify. */
async function saveReceipt(
  bet: BetRecord,
  question: string,
  label: string,
  say: (trouble: string) => void,
): Promise<void> {
  const answer = await receipts.fetch(bet.id);
  if (!answer.ok) {
    say(problemText(answer.problem));
    return;
  }
  const { id, gameId, outcome, stake, odds, potentialPayout, placedAt, index } = bet;
  const agreed = { id, gameId, question, outcome, label, stake, odds, potentialPayout, placedAt, index };
  const file = { bet: agreed, ...answer.value };
  download(`bet-${id}.json`, "application/json", `${JSON.stringify(file, null, 2)}\n`);
}
