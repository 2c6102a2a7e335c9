// Each pick of the slip with its market as it is now.
import { computed } from "@preact/signals";
import { acceptPolicy } from "../../page/accept-policy.ts";
import { games, slip } from "../../page/client.ts";
import { isPool, stakeMovesOdds } from "../../betting/strategy.ts";
import type { LiveGame, LiveOutcome } from "../../stores/games.ts";
import { entryId, oddsOnOffer, oddsToAgree, type SlipEntry } from "../../stores/slip.ts";
import { strings } from "../../strings/first-load.ts";
import { statusText } from "../betting/outcome-group.tsx";
import { allowsSmallMoves, lowestAllowed } from "./small-moves.ts";
import { oddsOfStake } from "./stake-odds.ts";

export interface CheckedPick {
  readonly id: string;
  readonly entry: SlipEntry;
  readonly game: LiveGame;
  readonly outcome: LiveOutcome;
  /** The odds that the bet would be placed at. A pool ignores them. */
  readonly odds: number;
  /** Set if the bet is also placed at slightly lower odds, down to these. */
  readonly minOdds?: number;
  /** The bettor must accept these odds, because they differ too much from those of the entry. */
  readonly hasMoved: boolean;
  /** Why it cannot be placed now. */
  readonly closed: string | null;
}

export const checkedPicks = computed(() =>
  slip.picks.value.flatMap((entry): CheckedPick[] => {
    const game = games.find(entry.gameId)?.value;
    const outcome = game?.outcomes.find(({ key }) => key === entry.outcome);
    if (!game || !outcome) return [];
    const closed = whyClosed(game, outcome);
    const [id, accept, moves] = [entryId(entry), acceptPolicy.value, stakeMovesOdds(game)];
    const ofStake = oddsOfStake(entry);
    const follows = allowsSmallMoves.value;
    const pick = { id, entry, game, outcome, closed };
    if (isPool(game) || (follows && moves && ofStake === undefined))
      return [{ ...pick, odds: outcome.odds ?? entry.odds, hasMoved: hasFallen(pick) }];
    const now = [entry, ofStake ?? outcome.odds, accept, moves && !ofStake] as const;
    const movedTo = closed === null ? oddsToAgree(...now) : null;
    const odds = movedTo ?? oddsOnOffer(...now);
    const hasMoved =
      hasFallen(pick) || (movedTo !== null && !(follows && movedTo >= lowestAllowed(entry.odds)));
    // The lowest odds do not follow a fall, unless the bettor accepts it.
    const minOdds = lowestAllowed(hasMoved ? odds : Math.max(odds, entry.odds));
    return [{ ...pick, odds, hasMoved, ...(follows && (!moves || ofStake) && { minOdds }) }];
  }),
);

/** Whether other people's bets have lowered the price by more than the bettor allows, in however many steps. */
export function hasFallen({ entry, game, outcome, closed }: Omit<CheckedPick, "odds" | "hasMoved">): boolean {
  if (closed !== null || acceptPolicy.value === "any" || isPool(game) || !stakeMovesOdds(game)) return false;
  return outcome.odds !== null && outcome.odds < lowestAllowed(entry.chosenOdds ?? entry.odds);
}

function whyClosed(game: LiveGame, outcome: LiveOutcome): string | null {
  if (game.status !== "open") return statusText(game);
  if (outcome.withdrawn) return strings.outcome.withdrawn;
  return outcome.odds === null ? strings.outcome.notOffered : null;
}
