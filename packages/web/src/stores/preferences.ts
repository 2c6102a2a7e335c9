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
  /** `auto` follows the browser. */
  readonly language: Signal<Language | "auto">;
  /** Whether single keys such as `/` are commands. */
  readonly shortcuts: Signal<"on" | "off">;
  /** Whether the device shows a notification when a bet is settled. */
  readonly notifications: Signal<"on" | "off">;

  constructor(storage: TextStorage) {
    this.oddsFormat = storedSignal(storage, "quorumbook.odds-format", ODDS_FORMATS, "decimal");
    // The key `quorumbook.accept` holds the default of an earlier page, which nobody chose.
    this.accept = storedSignal(storage, "quorumbook.if-odds-change", ACCEPT_POLICIES, "better");
    this.language = storedSignal(storage, "quorumbook.language", ["auto", ...LANGUAGES], "auto");
    this.shortcuts = storedSignal(storage, "quorumbook.shortcuts", SWITCH, "on");
    this.notifications = storedSignal(storage, "quorumbook.notifications", SWITCH, "off");
  }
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
