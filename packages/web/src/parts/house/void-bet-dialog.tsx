import type { BetListing, TakenBet } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, games, notices } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { formatMoney } from "../../text/money.ts";
import { formatOdds } from "../../text/odds.ts";
import { parseOdds } from "../../input/typed-figures.ts";
import { strings } from "../../strings/staff.ts";
import { DialogButton } from "../controls/dialog-button.tsx";
import { Facts } from "../controls/facts.tsx";
import { Field } from "../controls/field.tsx";
import { ActionDialog, type ActionInput } from "../staff/action-dialog.tsx";
import { userName } from "../staff/links.tsx";
import { placedOdds } from "../staff/placed-odds.ts";
import { ANY_REASON } from "../staff/summary.tsx";

interface VoidBetProps {
  readonly bet: TakenBet & Partial<Pick<BetListing, "label" | "question">>;
  readonly onEnded: (bet: BetListing) => void;
}

const { columns, admin: words } = strings;

export function VoidBetButton(props: VoidBetProps) {
  if (props.bet.status === "void") return null;
  return (
    <DialogButton
      text={words.voidOrCorrect}
      kind="danger"
      dialog={(close) => <VoidBetDialog {...props} onClose={close} />}
    />
  );
}

/** Voids one bet, or takes its stake again at other odds. */
export function VoidBetDialog({ bet, onEnded, onClose }: VoidBetProps & { onClose: () => void }) {
  const [typed, setTyped] = useState("");
  const odds = parseOdds(typed);
  const game = games.find(bet.gameId)?.peek();
  const send = ({ reason, shown, force }: ActionInput) => {
    if (typed !== "" && odds === null) return strings.notOdds;
    return commands.correctBet(bet.id, {
      reason,
      ...shown,
      ...(force && { force }),
      ...(odds !== null && { odds }),
    });
  };
  return (
    <ActionDialog
      title={words.voidBetTitle(bet.id)}
      action={odds === null ? words.voidBet : words.correctBet(formatOdds(odds, "decimal"))}
      hint={words.voidBetHint}
      route="POST /api/admin/bets/:id/void"
      draft={() => ({ id: bet.id, body: { reason: ANY_REASON, ...(odds !== null && { odds }) } })}
      isAlwaysSummarised
      isDangerous
      isPublic
      send={send}
      onInput={(form) => setTyped(formText(form, "odds").trim())}
      onDone={(ended) => {
        notices.show(
          "good",
          ended.replacedBy === undefined
            ? words.betVoided(bet.id, formatMoney(bet.stake))
            : words.betReplaced(bet.id, ended.replacedBy),
        );
        onEnded(ended);
      }}
      onClose={onClose}
    >
      <Facts
        testId="void-bet-facts"
        facts={[
          [columns.customer, userName(bet.userId)],
          [columns.stake, formatMoney(bet.stake)],
          [columns.odds, placedOdds(bet)],
          [
            columns.outcome,
            bet.label ?? game?.outcomes.find(({ key }) => key === bet.outcome)?.label ?? bet.outcome,
          ],
          [columns.game, bet.question ?? game?.question ?? strings.names.game(bet.gameId)],
        ]}
      />
      <Field name="odds" label={words.rightOdds} hint={words.rightOddsHint} inputMode="decimal" />
    </ActionDialog>
  );
}
