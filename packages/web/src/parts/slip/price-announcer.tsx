import { effect } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import { shownOdds } from "../../betting/pool.ts";
import { games, preferences, slip } from "../../page/client.ts";
import { formatOdds } from "../../text/odds.ts";
import { entryId } from "../../stores/slip.ts";
import { strings } from "../../strings/first-load.ts";

/** No more often than this: a reader must be able to finish a sentence. */
const ANNOUNCE_EVERY_MS = 4_000;

/** Tells screen readers of new picks and of their new prices (WCAG 4.1.3). */
export function PriceAnnouncer() {
  const [text, setText] = useState("");
  useEffect(() => {
    const announced = new Map<string, number | null>();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const announce = (): void => {
      timer = undefined;
      setText(newPrices(announced).join(". "));
    };
    const dispose = effect(() => {
      const changed = selections().filter(({ id, odds }) => announced.has(id) && announced.get(id) !== odds);
      const now = selections();
      for (const id of announced.keys()) if (!now.some((one) => one.id === id)) announced.delete(id);
      for (const { id, label, odds } of now.filter((one) => !announced.has(one.id))) {
        announced.set(id, odds);
        setText(strings.slip.added(label, now.length));
      }
      if (changed.length > 0) timer ??= setTimeout(announce, ANNOUNCE_EVERY_MS);
    });
    return () => {
      dispose();
      clearTimeout(timer);
    };
  }, []);
  return (
    <p class="visually-hidden" aria-live="polite" data-testid="price-announcer">
      {text}
    </p>
  );
}

interface Selection {
  readonly id: string;
  readonly label: string;
  readonly odds: number | null;
}

function selections(): Selection[] {
  return slip.entries.value
    .filter((entry) => slip.selected.value.has(entryId(entry)))
    .flatMap((entry) => {
      const game = games.find(entry.gameId)?.value;
      const outcome = game?.outcomes.find((candidate) => candidate.key === entry.outcome);
      if (!game || !outcome) return [];
      return [{ id: entryId(entry), label: outcome.label, odds: shownOdds(game, outcome) }];
    });
}

function newPrices(announced: Map<string, number | null>): string[] {
  return selections()
    .filter(({ id, odds }) => announced.get(id) !== odds)
    .map(({ id, label, odds }) => {
      announced.set(id, odds);
      const price =
        odds === null ? strings.outcome.notOffered : formatOdds(odds, preferences.oddsFormat.peek());
      return strings.slip.announce(label, price);
    });
}
