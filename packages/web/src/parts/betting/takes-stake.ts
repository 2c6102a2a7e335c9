// A market says its own limit with its odds. That of the whole match, under the rule `risk`, has to be asked for.
import { signal } from "@preact/signals";
import { commands, rules } from "../../page/client.ts";
import type { LiveGame, LiveOutcome } from "../../stores/games.ts";
import { entryId } from "../../stores/slip.ts";

const ASK_EVERY_MS = 15_000;

let timer: ReturnType<typeof setInterval> | undefined;
/** The page asks only while it shows a price. */
const full = signal<readonly string[]>([], {
  watched() {
    timer = setInterval(() => void ask(), ASK_EVERY_MS);
    void ask();
  },
  unwatched: () => clearInterval(timer),
});

/** Whether an outcome of an open market has room for the smallest stake. */
export function takesStake({ id, stakeMin = 1 }: LiveGame, { key, cap }: LiveOutcome): boolean {
  const isFull =
    rules.value?.risk !== undefined && full.value.includes(entryId({ gameId: id, outcome: key }));
  return !isFull && cap >= Math.max(1, stakeMin);
}

async function ask(): Promise<void> {
  if (document.hidden) return;
  const answer = await commands.call("GET /api/full-outcomes", { query: {} });
  const ids = answer.ok ? answer.value.items.map(entryId) : [];
  if (ids.join() !== full.peek().join()) full.value = ids;
}
