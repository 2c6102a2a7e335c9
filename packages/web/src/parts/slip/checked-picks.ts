// Checks each pick against the current prices and limits, to avoid a refusal. The book still decides.
import { computed } from "@preact/signals";
import { account, breakUntil, games, limits, preferences, rules, slip } from "../../client.ts";
import { formatMoney, parseMoney } from "../../format/money.ts";
import { type StakeLimit, stakeLimit } from "../../format/stake-limit.ts";
import { stakeMovesOdds } from "../../format/strategy.ts";
import type { LiveGame, LiveOutcome } from "../../stores/games.ts";
import { entryId, oddsOnOffer, oddsToAgree, type SlipEntry } from "../../stores/slip.ts";
import { badAmountText, strings } from "../../strings.ts";
import { statusText } from "../betting/outcome-group.tsx";

export interface CheckedPick {
  readonly id: string;
  readonly entry: SlipEntry;
  readonly game: LiveGame;
  readonly stake: number | null;
  /** The odds that the bet would be placed at. */
  readonly odds: number;
  /** New odds that the bettor must accept first. */
  readonly movedTo: number | null;
  readonly limit: StakeLimit;
  /** Why it cannot be placed as it is. */
  readonly obstacle: string | null;
}

/** Oldest first: earlier picks have the first claim on the balance. */
export const checkedPicks = computed(() => {
  const bettor = {
    balance: account.money.value?.balance,
    limits: limits.value,
    shareBp: rules.value?.shareBp,
  };
  let reserved = 0;
  return [...slip.picks.value].reverse().flatMap((entry): CheckedPick[] => {
    const game = games.find(entry.gameId)?.value;
    const outcome = game?.outcomes.find(({ key }) => key === entry.outcome);
    if (!game || !outcome) return [];
    const stake = parseMoney(entry.stakeText);
    const limit = stakeLimit(outcome.cap, bettor, reserved);
    const closed = whyClosed(game, outcome);
    const obstacle = closed ?? (entry.stakeText.trim() === "" ? null : wrongStake(stake, limit, game));
    if (obstacle === null) reserved += stake ?? 0;
    const now = [entry, outcome.odds, preferences.accept.value, stakeMovesOdds(game)] as const;
    const movedTo = closed === null ? oddsToAgree(...now) : null;
    return [{ id: entryId(entry), entry, game, stake, odds: oddsOnOffer(...now), movedTo, limit, obstacle }];
  });
});

function whyClosed(game: LiveGame, outcome: LiveOutcome): string | null {
  const words = strings.problems;
  if (breakUntil.value !== null) return words.excluded;
  if (game.status !== "open") return game.status === "suspended" ? statusText(game) : strings.match.closed;
  if (outcome.withdrawn) return words.outcome_withdrawn;
  return outcome.odds === null ? words.outcome_not_offered : null;
}

function wrongStake(
  stake: number | null,
  { most, setBy }: StakeLimit,
  { stakeMin = 1 }: LiveGame,
): string | null {
  if (stake === null) return badAmountText();
  if (stake < stakeMin) return strings.slip.atLeast(formatMoney(stakeMin));
  return stake > most ? strings.slip.atMost(formatMoney(most), strings.slip.setBy[setBy]) : null;
}
