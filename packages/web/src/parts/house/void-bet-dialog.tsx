import type { BetListing, BetStatus, TakenBet } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, games, notices, preferences, ticker } from "../../client.ts";
import { formatMoney } from "../../format/money.ts";
import { formatOdds } from "../../format/odds.ts";
import { strings } from "../../strings/staff.ts";
import { Facts } from "../controls/facts.tsx";
import { ForcibleDialog } from "../controls/forcible-dialog.tsx";

/** Voids one bet. It says which one that is, where the ticker has told it: nobody else's bets can be asked for. */
export function VoidBetDialog(props: {
  betId: number;
  /** The game that it has to be on. */
  gameId?: number;
  /** It is void now, or was at an end already. */
  onEnded: (bet: Pick<BetListing, "id" | "status">) => void;
  onClose: () => void;
}) {
  const words = strings.admin;
  // Looked up once: newer bets push it out of the ticker while the admin reads.
  const [bet] = useState(() => ticker.find(props.betId));
  return (
    <ForcibleDialog
      title={words.voidBetTitle(props.betId)}
      hint={words.voidBetHint}
      action={words.voidBet}
      forceText={words.voidBetForce}
      onConfirm={async ({ reason, force, key }) => {
        const answer = await commands.voidBet(props.betId, reason, force, key, props.gameId);
        if (!answer.ok) {
          // Somebody was faster, and the page had not heard of it.
          const status = answer.problem.facts["betStatus"];
          if (isEnd(status)) props.onEnded({ id: props.betId, status });
          return answer.problem;
        }
        const { id, stake, label, question } = answer.value;
        notices.show("good", words.betVoided(id, formatMoney(stake), label, question));
        props.onEnded(answer.value);
        return null;
      }}
      onClose={props.onClose}
    >
      {bet ? <BetFacts bet={bet} /> : <p class="trouble">{words.voidBetUnseen}</p>}
    </ForcibleDialog>
  );
}

function BetFacts({ bet }: { bet: TakenBet }) {
  const game = games.find(bet.gameId)?.value;
  const label = game?.outcomes.find(({ key }) => key === bet.outcome)?.label;
  const facts: [string, string][] = [
    [strings.bets.stake, formatMoney(bet.stake)],
    [strings.bets.odds, formatOdds(bet.odds, preferences.oddsFormat.value)],
    [strings.admin.columns.outcome, label ?? bet.outcome],
    [strings.admin.columns.game, game?.question ?? strings.bets.game(bet.gameId)],
    [strings.account.title, bet.userId],
  ];
  return <Facts facts={facts} testId="void-bet-facts" />;
}

function isEnd(status: unknown): status is BetStatus {
  return typeof status === "string" && status !== "open" && Object.hasOwn(strings.bets.status, status);
}
