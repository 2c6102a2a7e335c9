import { bets } from "../../client.ts";
import { gameWords as words } from "../../strings/games.ts";
import { formatMoney } from "../../text/money.ts";
import { Icon } from "../graphics/icon.tsx";

/** Tells the user what their winning singles on this game have paid. */
export function OwnWin({ gameId }: { gameId: number }) {
  const won = bets.all.value.filter((bet) => bet.gameId === gameId && bet.status === "won");
  if (won.length === 0) return null;
  const paid = won.reduce((sum, { payout }) => sum + (payout ?? 0), 0);
  return (
    <p class="own-win" data-testid="own-win">
      <Icon name="cup" />
      <span>
        <b>{words.youWon}</b> {words.paidToYou(formatMoney(paid))}
      </span>
    </p>
  );
}
