// Under the rule `risk`, the largest stake of a single depends on who bets. So the slip asks the book for it.
import { signal } from "@preact/signals";
import { account, commands, rules, session } from "../../page/client.ts";
import { isFinal } from "../controls/use-answer.ts";
import { useReading } from "../controls/use-reading.ts";
import { useThrottled } from "../controls/use-throttled.ts";
import type { CheckedPick } from "./checked-picks.ts";

const ASK_EVERY_MS = 2_000;
/** The route takes so many. */
const PICKS_MAX = 20;

const last = signal<{ readonly asked: string; readonly caps: readonly number[] } | null>(null);
let current = "";

/** Keeps the book's answer current while these picks are singles of a customer. */
export function useCaps(picks: readonly CheckedPick[]): void {
  const asked = nameOf(picks);
  const isWanted = picks.length > 0 && rules.value?.risk !== undefined && Boolean(session.user.value);
  // A stopped market has the cap 0, which must not outlast the stop.
  const stops = picks.map(({ closed }) => closed).join();
  const versions = useThrottled(picks.map(({ game }) => game.version).join(), ASK_EVERY_MS);
  useReading(async () => {
    if (!isWanted) return true;
    const body = {
      picks: picks.slice(0, PICKS_MAX).map(({ entry: { gameId, outcome } }) => ({ gameId, outcome })),
    };
    const answer = await commands.call("POST /api/caps", { query: {}, body });
    if (!answer.ok) return isFinal(answer.problem);
    // An answer about other picks must not replace a newer one.
    if (asked === current) last.value = { asked, caps: answer.value.picks.map(({ cap }) => cap) };
    return true;
  }, [asked, isWanted, stops, versions, account.money.value?.balance]);
  current = asked;
}

/** The lowest cap of some of the slip's picks. @returns nothing until the book has answered about exactly that slip */
export function ownCapOf(some: readonly CheckedPick[], all: readonly CheckedPick[]): number | undefined {
  if (last.value?.asked !== nameOf(all)) return undefined;
  return Math.min(...last.value.caps.filter((_, at) => some.includes(all[at]!)));
}

function nameOf(picks: readonly CheckedPick[]): string {
  return [session.user.value?.id, rules.value?.risk !== undefined, ...picks.map(({ id }) => id)].join();
}
