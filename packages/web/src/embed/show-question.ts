// The question with its answers and their odds.
import { computed, effect, type Signal } from "@preact/signals";
import type { Game } from "@quorumbook/client";
import { shownOdds } from "../betting/pool.ts";
import { isStale } from "./connection.ts";
import { html } from "./dom.ts";
import type { Question } from "./follow-question.ts";
import type { Words } from "./words.ts";

export interface View {
  readonly question: Question;
  readonly words: Words;
  /** The key of the outcome that the user has chosen. */
  readonly picked: Signal<string | undefined>;
}

/** The buttons are made once for each question, so that moving odds never take the focus away. @returns what ends it */
export function showQuestion(
  board: HTMLElement,
  { question: { game }, words, picked, canBet }: View & { readonly canBet: () => boolean },
): () => void {
  const id = computed(() => game.value && game.value.id);
  return effect(() => {
    picked.value = undefined;
    const first = id.value === undefined ? undefined : game.peek();
    if (!first) {
      board.replaceChildren(html("p", "note empty", first === null ? words.none : words.loading));
      return undefined;
    }
    const status = html("p", "note");
    status.setAttribute("role", "status");
    const rows = first.outcomes.map(({ key, label }) => {
      const odds = html("b", "odds");
      const button = html("button", "answer", html("span", "", label), odds);
      button.onclick = () => (picked.value = picked.peek() === key ? undefined : key);
      return { button, odds };
    });
    const answers = html("div", "answers", ...rows.map(({ button }) => button));
    board.replaceChildren(html("h2", "", first.question), answers, status);
    return effect(() => {
      const now = game.value;
      if (now?.id !== first.id) return;
      status.textContent = isStale.value ? words.reconnecting : statusOf(now, words);
      board.classList.toggle("paused", isStale.value || now.status !== "open");
      for (const [at, outcome] of now.outcomes.entries()) {
        const { button, odds } = rows[at]!;
        const hasWon = winnersOf(now).includes(outcome.key);
        odds.textContent = hasWon ? words.winner : words.odds(shownOdds(now, outcome));
        button.disabled = !canBet() || now.status !== "open" || outcome.odds === null;
        button.classList.toggle("won", hasWon);
        button.setAttribute("aria-pressed", String(picked.value === outcome.key));
      }
    });
  });
}

function winnersOf({ winner, winners }: Game): readonly string[] {
  return winners ?? (winner ? [winner] : []);
}

function statusOf({ status, pool }: Game, words: Words): string {
  if (status === "open") return pool ? words.pool : "";
  return words.statuses[status] ?? "";
}
