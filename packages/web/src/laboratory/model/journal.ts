// What has happened so far, in sentences. Single steps stop at these notes, and a bet is followed through them.
import type { Agenda } from "./agenda.ts";
import type { Order, Place } from "./run.ts";

export type Happening =
  | "act"
  | "polls"
  | "campaigns"
  | "votes"
  | "refuses"
  | "elected"
  | "resigns"
  | "halts"
  | "sent"
  | "received"
  | "stored"
  | "committed"
  | "applied"
  | "overwritten"
  | "answered";

export interface Note {
  readonly at: number;
  readonly what: Happening;
  readonly place: Place;
  readonly text: string;
  /** The key of the bet that it is about. */
  readonly key: number | undefined;
}

export class Journal {
  readonly notes: Note[] = [];
  /** Counts all changes except those of timers and of messages on their way. */
  changes = 0;
  readonly #agenda: Agenda;
  /** FNV-1a. */
  #hash = 0x811c9dc5;

  constructor(agenda: Agenda) {
    this.#agenda = agenda;
  }

  note(what: Happening, place: Place, text: string, order?: Order): void {
    const sentence = text.startsWith("node") ? text : text.charAt(0).toUpperCase() + text.slice(1);
    this.notes.push({ at: this.#agenda.now, what, place, text: sentence, key: order?.key });
    this.changes += 1;
    this.mix(text);
  }

  /** Makes a fact and its time a part of the hash. */
  mix(fact: string): void {
    const text = `${this.#agenda.now} ${fact}\n`;
    for (let at = 0; at < text.length; at++)
      this.#hash = Math.imul(this.#hash ^ text.charCodeAt(at), 0x01000193);
  }

  get hash(): string {
    return (this.#hash >>> 0).toString(16).padStart(8, "0");
  }
}
