import type { RefusedBet } from "@quorumbook/client";
import { formatTime } from "../../text/time.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { Icon } from "../graphics/icon.tsx";
import { termsText } from "./bet-terms.ts";
import { namesOf } from "./leg.tsx";
import { useMarket } from "./use-market.ts";

/** A live bet that waited and was refused. It stays listed, or it would seem to have vanished. */
export function RefusedCard({ bet }: { bet: RefusedBet }) {
  const words = strings.bets;
  const { game } = useMarket(bet.gameId);
  const { name, match } = namesOf(bet, game);
  const why =
    bet.code === "betting_closed"
      ? words.stoppedMeanwhile
      : problemText({ code: bet.code, status: 0, detail: "", facts: {} });
  return (
    <li class="card panel bet-card" data-status="refused">
      <div class="spread">
        <h3>{(bet.legs ?? 1) > 1 ? `${strings.multiples.kinds.accumulator}: ${name}, …` : name}</h3>
        <span class="badge">
          <Icon name="close" />
          {words.notPlaced}
        </span>
      </div>
      <p class="hint">{`${match} · ${termsText(bet, game)} · ${formatTime(bet.at)}`}</p>
      <p class="note">
        <Icon name="info" />
        <span>
          {why} <b>{words.keptStake}</b>
        </span>
      </p>
    </li>
  );
}
