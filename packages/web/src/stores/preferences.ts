// The reader's display settings, stored in the browser.
import { type Signal, effect, signal } from "@preact/signals";
import type { AcceptPolicy } from "@quorumbook/client";
import { type Language, LANGUAGES } from "@quorumbook/server-kit/text";
import { ODDS_FORMATS, type OddsFormat } from "../text/odds.ts";

export interface TextStorage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

const ACCEPT_POLICIES = ["exact", "better", "any"] as const satisfies readonly AcceptPolicy[];
const SWITCH = ["on", "off"] as const;

export class Preferences {
  readonly oddsFormat: Signal<OddsFormat>;
  readonly accept: Signal<AcceptPolicy>;
  /** Whether `better` also takes slightly lower odds. `auto` does so with play money. */
  readonly smallMoves: Signal<"auto" | "on" | "off">;
  /** `auto` follows the browser. */
  readonly language: Signal<Language | "auto">;
  /** Whether single keys such as `/` are commands. */
  readonly shortcuts: Signal<"on" | "off">;
  /** Whether the device shows a notification when a bet is settled. */
  readonly notifications: Signal<"on" | "off">;

  readonly #suggested;

  constructor(storage: TextStorage) {
    this.#suggested = {
      oddsFormat: suggestedSignal(storage, "quorumbook.odds-format", ODDS_FORMATS, "decimal"),
      language: suggestedSignal(storage, "quorumbook.language", ["auto", ...LANGUAGES], "auto"),
    };
    this.oddsFormat = this.#suggested.oddsFormat.value;
    // The key `quorumbook.accept` holds the default of an earlier page, which nobody chose.
    this.accept = storedSignal(storage, "quorumbook.if-odds-change", ACCEPT_POLICIES, "better");
    this.smallMoves = storedSignal(storage, "quorumbook.small-moves", ["auto", ...SWITCH], "auto");
    this.language = this.#suggested.language.value;
    this.shortcuts = storedSignal(storage, "quorumbook.shortcuts", SWITCH, "on");
    this.notifications = storedSignal(storage, "quorumbook.notifications", SWITCH, "off");
  }

  /** Takes the owner's default, unless the reader has chosen. @param isPreview it holds even then */
  suggest(name: "oddsFormat" | "language", choice: string | null, isPreview = false): void {
    this.#suggested[name].suggest(choice, isPreview);
  }
}

/** A signal that follows a default until the reader sets it. Only the reader's choice is saved. */
function suggestedSignal<Choice extends string>(
  storage: TextStorage,
  key: string,
  choices: readonly Choice[],
  standard: Choice,
) {
  const known = (text: string | null) => choices.find((choice) => choice === text);
  // Earlier pages saved the standard for everybody, so it counts as a choice only with this mark.
  const mark = `${key}.chosen`;
  const chosen = () =>
    storage.getItem(key) !== standard || storage.getItem(mark) ? known(storage.getItem(key)) : undefined;
  let current = chosen() ?? standard;
  const value = signal(current);
  value.subscribe((next) => {
    if (next === current) return;
    current = next;
    storage.setItem(key, next);
    storage.setItem(mark, "yes");
  });
  const suggest = (choice: string | null, isPreview: boolean): void => {
    current = (isPreview ? undefined : chosen()) ?? known(choice) ?? standard;
    value.value = current;
  };
  return { value, suggest };
}

/** A signal that is saved in the storage. An invalid stored value gives the default. */
function storedSignal<Choice extends string>(
  storage: TextStorage,
  key: string,
  choices: readonly Choice[],
  initial: Choice,
): Signal<Choice> {
  const stored = storage.getItem(key);
  const value = signal(choices.find((choice) => choice === stored) ?? initial);
  effect(() => {
    if (storage.getItem(key) !== value.value) storage.setItem(key, value.value);
  });
  return value;
}
