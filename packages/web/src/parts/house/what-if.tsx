import { useSignal } from "@preact/signals";
import { commands } from "../../page/client.ts";
import { asPricing } from "../../input/game-terms.ts";
import { formatMoney, parseMoney } from "../../text/money.ts";
import { formatOdds } from "../../text/odds.ts";
import { type Change, type Outlook, outlookOf, type Position } from "../../trading/what-if.ts";
import type { LiveGame } from "../../stores/games.ts";
import { parseMoneyOrZero, parseOdds, parsePercent } from "../../input/typed-figures.ts";
import { Table } from "../controls/table.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { Signed } from "../staff/panel.tsx";
import { strings } from "../../strings/staff.ts";

type Kind = Change["type"];

const KINDS: readonly Kind[] = ["bet", "voidBet", "margin", "commission", "voidGame"];
const PERCENT_MAX_BP = 9_999;

/** What a bet, a void or other terms would mean for the house: figures before anything is done. */
export function WhatIf({ game, positions }: { game: LiveGame; positions: readonly Position[] }) {
  const { value: terms } = useAnswer(() => commands.gameTerms(game.id), [game.id]);
  const isQuoted = game.strategy === "quoted";
  const pricing =
    terms && asPricing(isQuoted ? { ...terms, odds: game.outcomes.map((outcome) => outcome.odds) } : terms);
  const kind = useSignal<Kind>("bet");
  const key = useSignal(game.outcomes[0]?.key ?? "");
  const amount = useSignal("");
  const odds = useSignal("");
  const words = strings.whatIf;
  const change = changeOf(kind.value, key.value, amount.value, odds.value);
  const predicted = change && pricing && outlookOf(pricing, positions, change);
  const needsBet = kind.value === "bet" || kind.value === "voidBet";
  return (
    <section class="panel" data-testid="what-if">
      <div class="panel-head">
        <h2>{words.title}</h2>
      </div>
      <div class="form form-pair">
        <label>
          <span>{words.change}</span>
          <select
            value={kind.value}
            onChange={(event) => {
              kind.value = event.currentTarget.value as Kind;
              amount.value = "";
              odds.value = "";
            }}
          >
            {KINDS.filter((one) => !isQuoted || one !== "commission").map((one) => (
              <option key={one} value={one}>
                {words.kinds[one]}
              </option>
            ))}
          </select>
        </label>
        {needsBet && (
          <label>
            <span>{words.outcome}</span>
            <select
              value={key.value}
              onChange={(event) => {
                key.value = event.currentTarget.value;
              }}
            >
              {game.outcomes.map((candidate) => (
                <option key={candidate.key} value={candidate.key}>
                  {candidate.label}
                </option>
              ))}
            </select>
          </label>
        )}
        {kind.value !== "voidGame" && (
          <Field
            name={words.amounts[kind.value]}
            text={amount.value}
            onText={(text) => (amount.value = text)}
          />
        )}
        {kind.value === "voidBet" && (
          <Field name={words.odds} text={odds.value} onText={(text) => (odds.value = text)} />
        )}
      </div>
      {change && pricing && !predicted && (
        <p class="trouble" role="status">
          {kind.value === "bet" ? words.notTaken : words.noSuchBet}
        </p>
      )}
      {predicted && <Result game={game} positions={positions} predicted={predicted} />}
    </section>
  );
}

function Field({ name, text, onText }: { name: string; text: string; onText: (text: string) => void }) {
  return (
    <label>
      <span>{name}</span>
      <input
        inputMode="decimal"
        autocomplete="off"
        value={text}
        onInput={(event) => onText(event.currentTarget.value)}
      />
    </label>
  );
}

function Result({
  game,
  positions,
  predicted,
}: {
  game: LiveGame;
  positions: readonly Position[];
  predicted: Outlook;
}) {
  const words = strings.whatIf;
  const columns = strings.columns;
  const isOver = predicted.worstCase > predicted.margin;
  const oddsText = (odds: number | null): string => (odds === null ? "–" : formatOdds(odds, "decimal"));
  return (
    <>
      <p role="status" class={isOver ? "trouble" : ""}>
        {predicted.payout !== undefined && `${words.payout(formatMoney(predicted.payout))} `}
        {words.worst(formatMoney(predicted.worstCase), formatMoney(predicted.margin))}
        {isOver && ` ${words.over}`}
      </p>
      <Table
        testId="outlook"
        rows={predicted.outcomes.map((row, at) => ({ ...row, at }))}
        keyOf={({ key }) => key}
        columns={[
          { name: columns.outcome, kind: "title", cell: ({ at }) => game.outcomes[at]?.label },
          {
            name: words.resultNow,
            kind: "number",
            cell: ({ at }) => <Signed amount={positions[at]?.result ?? 0} />,
          },
          { name: words.resultThen, kind: "number", cell: ({ result }) => <Signed amount={result} /> },
          {
            name: columns.slack,
            kind: "number",
            cell: ({ result }) => formatMoney(predicted.margin + result),
          },
          { name: columns.odds, kind: "number", cell: ({ at }) => oddsText(game.outcomes[at]?.odds ?? null) },
          { name: words.oddsThen, kind: "number", cell: ({ odds }) => oddsText(odds) },
          { name: columns.cap, kind: "number", cell: ({ cap }) => formatMoney(cap) },
        ]}
      />
    </>
  );
}

/** The change in the form; null while it is incomplete. */
function changeOf(type: Kind, key: string, amountText: string, oddsText: string): Change | null {
  if (type === "voidGame") return { type };
  const amount = parseMoney(amountText);
  switch (type) {
    case "bet":
      return amount === null ? null : { type, key, stake: amount };
    case "voidBet": {
      const odds = parseOdds(oddsText);
      return amount === null || odds === null ? null : { type, key, stake: amount, odds };
    }
    case "margin": {
      const margin = parseMoneyOrZero(amountText);
      return margin === null ? null : { type, margin };
    }
    case "commission": {
      const commissionBp = parsePercent(amountText);
      return commissionBp === null || commissionBp > PERCENT_MAX_BP ? null : { type, commissionBp };
    }
    default:
      return type satisfies never;
  }
}
