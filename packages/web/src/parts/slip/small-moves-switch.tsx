import { acceptAnyOddsInRoom, acceptPolicy } from "../../page/accept-policy.ts";
import { isPool } from "../../betting/strategy.ts";
import { isRoom } from "../../page/site.ts";
import { strings } from "../../strings/strings.ts";
import { checkedPicks } from "./checked-picks.ts";
import { allowSmallMoves, allowsSmallMoves } from "./small-moves.ts";

/** In a room, it accepts any odds. Elsewhere a customer who takes any odds has no use for it, and a pool never has. */
export function SmallMovesSwitch() {
  const takesAny = acceptPolicy.value === "any";
  if ((takesAny && !isRoom.value) || checkedPicks.value.every(({ game }) => isPool(game))) return null;
  const allow = isRoom.value ? acceptAnyOddsInRoom : allowSmallMoves;
  return (
    <label class="tick small-moves">
      <input
        type="checkbox"
        checked={takesAny || allowsSmallMoves.value}
        onChange={(event) => allow(event.currentTarget.checked)}
      />
      <span>{isRoom.value ? strings.slip.allowMoves : strings.slip.allowSmallMoves}</span>
    </label>
  );
}
