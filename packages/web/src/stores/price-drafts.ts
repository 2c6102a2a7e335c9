// Prices that a trader has typed but not sent. All changes to one market go out together.
import { type Signal, signal } from "@preact/signals";
import type { Commands, Game, Problem } from "@quorumbook/client";
import { allowsSureWin } from "../trading/desk-markets.ts";
import { parseOdds } from "../input/typed-figures.ts";

export interface Draft {
  /** By outcome key. An empty text takes the outcome off the offer. */
  readonly texts: Readonly<Record<string, string>>;
  /** The version of the prices that the trader saw when the draft began. */
  readonly priceVersion: number;
  /** Why it was not taken. After `sureWin` and `overtaken`, sending it again confirms it. */
  readonly objection?: "notOdds" | "sureWin" | "overtaken" | Problem;
}

export class PriceDrafts {
  readonly #source: Pick<Commands, "setPrices" | "game">;
  readonly #onAccepted: (game: Game) => void;
  readonly #onFiled: () => void;
  readonly #drafts = new Map<number, Signal<Draft | undefined>>();
  /** Markets with a request on its way; true if the trader has asked for another since. */
  readonly #sending = new Map<number, boolean>();

  /** @param onFiled the prices wait for a second admin */
  constructor(
    source: Pick<Commands, "setPrices" | "game">,
    onAccepted: (game: Game) => void,
    onFiled = (): void => undefined,
  ) {
    this.#source = source;
    this.#onAccepted = onAccepted;
    this.#onFiled = onFiled;
  }

  of(gameId: number): Draft | undefined {
    return this.#slot(gameId).value;
  }

  type(game: Game, key: string, text: string): void {
    const { texts, priceVersion = game.priceVersion ?? 0 } = this.of(game.id) ?? {};
    this.#slot(game.id).value = { texts: { ...texts, [key]: text }, priceVersion };
  }

  discard(gameId: number): void {
    this.#slot(gameId).value = undefined;
  }

  /** The market's prices with the draft applied; null if a text is no price. */
  prices(game: Game): (number | null)[] | null {
    const texts = this.of(game.id)?.texts ?? {};
    if (Object.values(texts).some((text) => text.trim() !== "" && parseOdds(text) === null)) return null;
    return game.outcomes.map(({ key, odds, withdrawn }) =>
      texts[key] === undefined || withdrawn ? odds : parseOdds(texts[key]),
    );
  }

  async send(game: Game): Promise<void> {
    const draft = this.of(game.id);
    if (!draft) return;
    if (this.#sending.has(game.id)) return void this.#sending.set(game.id, true);
    const odds = this.prices(game);
    if (!odds) return this.#updateDraft(game.id, { objection: "notOdds" });
    // A trader who confirms overrides whatever is shown now: else a busy feed would always be ahead.
    const priceVersion = draft.objection === "overtaken" ? (game.priceVersion ?? 0) : draft.priceVersion;
    const running = odds.filter((_, position) => !game.outcomes[position]?.withdrawn);
    if (draft.objection !== "sureWin" && allowsSureWin(running, game.places)) {
      return this.#updateDraft(game.id, { objection: "sureWin", priceVersion });
    }
    this.#sending.set(game.id, false);
    const answer = await this.#source.setPrices(game.id, { odds, ifPriceVersion: priceVersion });
    const isWantedAgain = this.#sending.get(game.id);
    this.#sending.delete(game.id);
    if (!answer.ok) return await this.#refused(game.id, answer.problem);
    this.#accepted(answer.value, draft);
    if (isWantedAgain) await this.send(answer.value);
  }

  /** What was typed while the request was on its way stays a draft. */
  #accepted(game: Game, sent: Draft): void {
    this.#onAccepted(game);
    const texts = this.of(game.id)?.texts ?? {};
    this.discard(game.id);
    for (const [key, text] of Object.entries(texts)) if (text !== sent.texts[key]) this.type(game, key, text);
  }

  async #refused(gameId: number, problem: Problem): Promise<void> {
    if (problem.facts["inboxId"] !== undefined) {
      this.discard(gameId);
      return this.#onFiled();
    }
    if (problem.code !== "prices_changed") return this.#updateDraft(gameId, { objection: problem });
    const current = await this.#source.game(gameId);
    if (current.ok) this.#onAccepted(current.value);
    this.#updateDraft(gameId, { objection: "overtaken" });
  }

  #updateDraft(gameId: number, change: Partial<Draft>): void {
    const slot = this.#slot(gameId);
    slot.value &&= { ...slot.value, ...change };
  }

  #slot(gameId: number): Signal<Draft | undefined> {
    const slot = this.#drafts.get(gameId) ?? signal(undefined);
    this.#drafts.set(gameId, slot);
    return slot;
  }
}
