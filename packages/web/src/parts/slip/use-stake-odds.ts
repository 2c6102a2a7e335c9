import { batch } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { acceptPolicy } from "../../page/accept-policy.ts";
import { stakeMovesOdds } from "../../betting/strategy.ts";
import { commands, slip } from "../../page/client.ts";
import { isRoom } from "../../page/site.ts";
import { isFinal } from "../controls/use-answer.ts";
import { useReading } from "../controls/use-reading.ts";
import { useThrottled } from "../controls/use-throttled.ts";
import { type CheckedPick, checkedPicks, hasFallen } from "./checked-picks.ts";
import { oddsOfStake, stakeOdds, stakeOf } from "./stake-odds.ts";

const ASK_EVERY_MS = 500;
/** A room's odds move all the time, and its tunnel counts requests. A guest who accepts any odds needs only an estimate. */
const ESTIMATE_EVERY_MS = 2_000;

/** Keeps the odds of the typed stakes current for these singles. @returns whether some are not known yet */
export function useStakeOdds(picks: readonly CheckedPick[]): boolean {
  const asked = picks.flatMap((pick) => {
    const stake = stakeOf(pick.entry);
    return stake !== null && stakeMovesOdds(pick.game) ? { pick, stake } : [];
  });
  const question = asked.map(({ pick, stake }) => `${pick.id}=${stake}`).join();
  const everyMs = isRoom.value && acceptPolicy.value === "any" ? ESTIMATE_EVERY_MS : ASK_EVERY_MS;
  const versions = useThrottled(asked.map(({ pick }) => pick.game.version).join(), everyMs);
  const requests = useRef({ sent: 0, shown: 0, question }).current;
  requests.question = question;
  useEffect(() => () => void (stakeOdds.value = new Map()), []);
  useReading(async () => {
    const number = ++requests.sent;
    const answers = await Promise.all(asked.map(({ pick, stake }) => ask(pick, stake)));
    if (number < requests.shown || question !== requests.question) return true;
    requests.shown = number;
    batch(() => {
      for (const { id, odds } of answers) if (odds !== null) takeFirstOdds(id, odds);
      stakeOdds.value = new Map(answers.map(({ id, stake, odds }) => [id, { stake, odds }]));
    });
    return answers.every(({ isDone }) => isDone);
  }, [question, versions]);
  return asked.some(({ pick }) => oddsOfStake(pick.entry) === undefined);
}

async function ask({ id, game, outcome }: CheckedPick, stake: number) {
  const answer = await commands.call("GET /api/games/:id/odds", {
    params: { id: game.id },
    query: { stake },
  });
  if (!answer.ok) return { id, stake, odds: null, isDone: isFinal(answer.problem) };
  return { id, stake, odds: answer.value.odds[game.outcomes.indexOf(outcome)] ?? null, isDone: true };
}

/** The first odds of a stake need no press of "Accept", unless the price has fallen since it was chosen. */
function takeFirstOdds(id: string, odds: number): void {
  const pick = checkedPicks.peek().find((one) => one.id === id);
  // A refusal must stay in sight.
  if (pick?.entry.state.type !== "editing" || oddsOfStake(pick.entry) || hasFallen(pick)) return;
  slip.acceptOdds(id, odds, pick.entry.chosenOdds ?? pick.entry.odds);
}
