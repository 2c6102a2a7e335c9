// The form for a bet, with the user's coins and their bets on the question.
import { computed, effect, type ReadonlySignal, signal, untracked } from "@preact/signals";
import { type BetListing, type Commands, leastOdds, type Problem } from "@quorumbook/client";
import { isDecided, type Write } from "../writes/write.ts";
import type { Writes } from "../writes/writes.ts";
import { connections, guest } from "./connection.ts";
import { element, html } from "./dom.ts";
import type { View } from "./show-question.ts";
import type { Words } from "./words.ts";

export interface Bettor {
  readonly userId: ReadonlySignal<string | null>;
  readonly coins: ReadonlySignal<string>;
  readonly changes: ReadonlySignal<number>;
  readonly commands: Commands;
  readonly writes: Writes;
}

/** A bet is still placed if others have just lowered its profit by this share. */
const LEEWAY = 0.05;
const BETS_SHOWN = 20;

export function showSlip(place: HTMLElement, view: View, bettor: Bettor): () => void {
  const { question, words, picked } = view;
  const { userId, coins, changes, commands, writes } = bettor;
  const gameId = computed(() => question.game.value?.id);
  const version = computed(() => question.game.value?.version);
  const subject = computed(() => `bet ${gameId.value}`);
  const own = computed(() =>
    writes.log.all.value.filter((write) => write.userId === userId.value && write.subject === subject.value),
  );
  const stake = signal(0);
  /** The odds that this stake gets. Where odds move, they are lower than those on the button. */
  const quote = signal<number | null>(null);
  const said = signal("");

  const input = element("input", {
    type: "number",
    inputMode: "numeric",
    min: "1",
    step: "1",
    required: true,
  });
  const submit = html("button", "submit");
  const form = html("form", "", html("label", "", words.stake, input), submit);
  const [notice, balance, list] = [html("p", "notice"), html("p", "note balance"), html("ul", "bets")];
  notice.setAttribute("role", "alert");
  place.replaceChildren(form, notice, balance, list);
  input.oninput = () => (stake.value = input.validity.valid ? input.valueAsNumber : 0);

  form.onsubmit = async (event) => {
    event.preventDefault();
    const [game, outcome, odds] = [question.game.peek(), picked.peek(), quote.peek()];
    if (!game || outcome === undefined || odds === null) return;
    for (const { key } of own.peek()) writes.log.remove((write) => write.key === key && isOver(write));
    said.value = "";
    const least = game.pool ? {} : { minOdds: leastOdds(odds, LEEWAY) };
    const body = { gameId: game.id, outcome, stake: stake.peek(), odds, accept: "any", ...least };
    const answer = await writes.send({ method: "POST", path: "/api/bets", body, subject: subject.peek() })
      .answer;
    if (answer.ok) picked.value = undefined;
    said.value = answer.ok
      ? words.placed
      : answer.problem.code === "in_notice"
        ? ""
        : refusalOf(answer.problem, words);
  };

  const stops = [
    effect(() => {
      const [id, user] = [gameId.value, userId.value, changes.value, coins.value];
      if (id === undefined || user === null) return undefined;
      const reads = Promise.all([
        commands.call("GET /api/balance", { query: {} }),
        commands.call("GET /api/bets", { query: { gameId: id, limit: BETS_SHOWN } }),
      ]);
      return unlessOvertaken(reads, ([money, bets]) => {
        balance.textContent = money.ok ? words.balance(money.value.balance, coins.peek()) : "";
        if (bets.ok) list.replaceChildren(...bets.value.items.map((bet) => rowOf(bet, words)));
      });
    }),
    computed(() => `${gameId.value} ${userId.value}`).subscribe(() => {
      said.value = balance.textContent = "";
      list.replaceChildren();
    }),
    effect(() => {
      const [id, key, amount] = [gameId.value, picked.value, stake.value, version.value, connections.value];
      if (id === undefined || key === undefined || amount === 0) return undefined;
      const at = question.game.peek()?.outcomes.findIndex((outcome) => outcome.key === key) ?? 0;
      const read = guest.call("GET /api/games/:id/odds", { params: { id }, query: { stake: amount } });
      return unlessOvertaken(read, (answer) => {
        quote.value = answer.ok ? (answer.value.odds[at] ?? null) : null;
      });
    }),
    computed(() => `${picked.value} ${stake.value}`).subscribe(() => (quote.value = null)),
    picked.subscribe((key) => {
      // "Bet placed" must not stand under the form for the next bet.
      if (key !== undefined) said.value = "";
    }),
    effect(() => {
      const [game, last] = [question.game.value, own.value.at(-1)];
      place.hidden = userId.value === null || !game;
      form.hidden = picked.value === undefined || game?.status !== "open";
      submit.disabled = quote.value === null || own.value.some((write) => !isOver(write));
      submit.textContent =
        quote.value === null || game?.pool ? words.bet : words.betAt(words.odds(quote.value));
      notice.textContent = last ? noticeOf(last, words) : said.value;
    }),
  ];
  return () => untracked(() => stops.forEach((stop) => stop()));
}

/** @returns what drops the response, for the effect that sends a later request */
function unlessOvertaken<Value>(read: Promise<Value>, take: (value: Value) => void): () => void {
  let isCurrent = true;
  void read.then((value) => isCurrent && take(value));
  return () => void (isCurrent = false);
}

function isOver(write: Write): boolean {
  return isDecided(write) || write.isForgotten === true;
}

function noticeOf({ state, problem, isForgotten }: Write, words: Words): string {
  if (problem) return refusalOf(problem, words);
  return state === "done" ? words.placed : isForgotten ? words.unknown : words.checking;
}

function refusalOf({ code, facts }: Problem, words: Words): string {
  if (code === "stake_above_cap") return words.tooHigh(Number(facts["cap"]));
  return `${words.refused} ${words.reasons[code] ?? words.tryAgain}`;
}

function rowOf({ label, stake, odds, status, payout, dividend }: BetListing, words: Words): HTMLElement {
  const price = status === "open" ? words.odds(dividend ?? odds) : (words.bets[status] ?? "");
  const paid = payout ? ` ${words.amount(payout)}` : "";
  return html("li", "", html("span", "", `${words.amount(stake)} · ${label}`), html("b", "", price + paid));
}
