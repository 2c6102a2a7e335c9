// A price as a cell of a spreadsheet, and the line that explains the current cell.
import { signal } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { commands, games } from "../../page/client.ts";
import { shownOdds } from "../../betting/pool.ts";
import { isPriceable, overround } from "../../trading/desk-markets.ts";
import { formatMoney } from "../../text/money.ts";
import { formatOdds, formatPercent, stepOdds } from "../../text/odds.ts";
import { parseOdds } from "../../input/typed-figures.ts";
import type { LiveGame, LiveOutcome } from "../../stores/games.ts";
import { type Draft, PriceDrafts } from "../../stores/price-drafts.ts";
import { problemText, strings } from "../../strings/staff.ts";
import { announceFiled } from "../staff/requests.ts";

const drafts = new PriceDrafts(
  commands,
  (game) => games.put(game),
  () => void announceFiled(),
);
const current = signal<{ gameId: number; key: string } | null>(null);
const words = strings.desk;
const STEPS: Readonly<Record<string, 1 | -1>> = { "+": 1, "=": 1, "-": -1 };

/** @param column the up and down arrows move between cells of the same column */
export function PriceInput({
  game,
  outcome,
  column,
}: {
  game: LiveGame;
  outcome: LiveOutcome;
  column: string;
}) {
  const field = useRef<HTMLInputElement>(null);
  const draft = drafts.of(game.id);
  const typed = draft?.texts[outcome.key];
  const text = typed ?? priceText(outcome.odds);
  useLayoutEffect(() => {
    // The next digit replaces the price, also after a feed has moved it.
    if (typed === undefined && document.activeElement === field.current) field.current?.select();
  }, [text, typed]);
  if (!isPriceable(game) || outcome.withdrawn)
    return <span class="price-fixed">{priceText(shownOdds(game, outcome)) || "–"}</span>;

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const cell = event.currentTarget as HTMLInputElement;
    const step = STEPS[event.key];
    if (step)
      drafts.type(game, outcome.key, priceText(stepOdds(parseOdds(cell.value) ?? outcome.odds ?? 2, step)));
    // A key that is held down must not confirm a warning.
    else if (event.key === "Enter" && !event.repeat) void drafts.send(game);
    else if (event.key === "Escape") drafts.discard(game.id);
    else if (event.key.startsWith("Arrow")) neighbour(cell, event.key)?.focus();
    else return;
    event.preventDefault();
  };
  return (
    <input
      ref={field}
      class={typed === undefined ? "price-input" : "price-input drafted"}
      data-column={column}
      data-testid={`price-${game.id}-${outcome.key}`}
      aria-label={`${outcome.label}, ${game.question}`}
      aria-invalid={typed !== undefined && draft?.objection !== undefined}
      inputMode="decimal"
      enterkeyhint="send"
      autocomplete="off"
      maxLength={9}
      placeholder="–"
      value={text}
      onInput={(event) => drafts.type(game, outcome.key, event.currentTarget.value)}
      onKeyDown={onKeyDown}
      onFocus={(event) => {
        current.value = { gameId: game.id, key: outcome.key };
        event.currentTarget.select();
      }}
    />
  );
}

function priceText(odds: number | null): string {
  return odds === null ? "" : formatOdds(odds, "decimal", "en");
}

function neighbour(cell: HTMLInputElement, arrow: string): HTMLInputElement | undefined {
  const isVertical = arrow === "ArrowUp" || arrow === "ArrowDown";
  const cells = [...document.querySelectorAll<HTMLInputElement>(".price-input")].filter((other) =>
    isVertical
      ? other.dataset["column"] === cell.dataset["column"]
      : other.closest("tr") === cell.closest("tr") && other.offsetParent !== null,
  );
  return cells[cells.indexOf(cell) + (arrow === "ArrowUp" || arrow === "ArrowLeft" ? -1 : 1)];
}

export function PriceLine() {
  useEffect(
    () => () => {
      current.value = null;
    },
    [],
  );
  const game = current.value && games.find(current.value.gameId)?.value;
  const outcome = game?.outcomes.find(({ key }) => key === current.value?.key);
  if (!game || !outcome) return <div class="price-line quiet">{words.keys}</div>;
  const draft = drafts.of(game.id);
  const prices = drafts.prices(game);
  const book = prices ? formatPercent(overround(prices, game.places)) : "–";
  return (
    <div class="price-line" data-testid="price-line">
      <p>
        {!draft?.objection && (
          <span>
            <strong>{outcome.label}</strong>
            {`, ${game.question} · ${words.cell(formatMoney(outcome.staked), formatMoney(outcome.cap), book)} `}
          </span>
        )}
        <span class="loss" role="alert">
          {draft?.objection && `${objectionText(draft.objection, book)} `}
        </span>
        {draft && <strong>{changesText(game, draft)}</strong>}
      </p>
      {draft && (
        <>
          <button type="button" class="button small primary" onClick={() => void drafts.send(game)}>
            {words.send} <kbd aria-hidden="true">Enter</kbd>
          </button>
          <button type="button" class="button small" onClick={() => drafts.discard(game.id)}>
            {words.undo} <kbd aria-hidden="true">Esc</kbd>
          </button>
        </>
      )}
    </div>
  );
}

function changesText({ outcomes }: LiveGame, { texts }: Draft): string {
  return outcomes
    .filter(({ key }) => key in texts)
    .map(({ key, odds }) => `${priceText(odds) || "–"} → ${texts[key] || words.notOffered}`)
    .join(", ");
}

function objectionText(objection: NonNullable<Draft["objection"]>, book: string): string {
  if (typeof objection === "object") return problemText(objection);
  return { notOdds: strings.notOdds, sureWin: words.sureWin(book), overtaken: words.overtaken }[objection];
}
