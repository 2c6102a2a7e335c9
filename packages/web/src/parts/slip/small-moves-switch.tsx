import { isPool } from "../../betting/strategy.ts";
import { preferences } from "../../client.ts";
import { isRoom } from "../../site.ts";
import { strings } from "../../strings.ts";
import { checkedPicks } from "./checked-picks.ts";
import { allowSmallMoves, allowsSmallMoves } from "./small-moves.ts";

/** A customer who takes any odds has no use for it, and neither has a pool. */
export function SmallMovesSwitch() {
  if (preferences.accept.value === "any" || checkedPicks.value.every(({ game }) => isPool(game))) return null;
  return (
    <label class="tick small-moves">
      <input
        type="checkbox"
        checked={allowsSmallMoves.value}
        onChange={(event) => allowSmallMoves(event.currentTarget.checked)}
      />
      <span>{isRoom.value ? strings.slip.allowMoves : strings.slip.allowSmallMoves}</span>
    </label>
  );
}
