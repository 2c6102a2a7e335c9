// The taps of a round's form, on their way to the book. Each is stored in the browser before it is sent, so it survives
// a lost connection and a closed tab. They are sent one at a time, in the order in which they were made.
import { type ReadonlySignal, signal } from "@preact/signals";
import type { Answer, MatchPick, Problem } from "@quorumbook/client";

export type Change = { readonly pick: MatchPick } | { readonly joker: boolean; readonly roundId: string };

export type Tap = Change & {
  readonly key: string;
  readonly fixtureId: number;
  /** The match's name, for the notice of a refusal. */
  readonly match: string;
  readonly refusal?: Problem;
};

interface OutboxPorts {
  /** All tabs of a member share it. */
  readonly storage: { load(): readonly Tap[]; save(taps: readonly Tap[]): void };
  send(tap: Tap): Promise<Answer<unknown>>;
  /** Lets one tab send at a time. */
  exclusively(work: () => Promise<boolean>): Promise<boolean>;
  /** Resolves when another attempt is worth making. */
  pause(): Promise<void>;
  isSignedIn(): boolean;
}

/** These refusals say nothing about the tap. */
const TEMPORARY = new Set([401, 408, 429]);

export class PickOutbox {
  readonly #ports: OutboxPorts;
  readonly #unsaved = signal<readonly Tap[]>([]);
  readonly #saved = signal<readonly (Tap & { readonly index: number })[]>([]);
  readonly #isStuck = signal(false);
  #isSending = false;
  /** The taps that wait, and the refused ones that the member has not dismissed. */
  readonly unsaved: ReadonlySignal<readonly Tap[]> = this.#unsaved;
  /** Whether the last attempt got no decision. */
  readonly isStuck: ReadonlySignal<boolean> = this.#isStuck;

  constructor(ports: OutboxPorts) {
    this.#ports = ports;
  }

  /** The taps that an answer from this log index does not show yet, oldest first. */
  since(index: number): Tap[] {
    return [
      ...this.#saved.value.filter((tap) => tap.index > index),
      ...this.#unsaved.value.filter(({ refusal }) => !refusal),
    ];
  }

  /** A tap replaces the earlier one for its match, or for its round's joker. */
  add(tap: Tap): Promise<void> {
    this.#change((taps) => replacing(taps, tap));
    return this.resume();
  }

  dismiss(key: string): void {
    this.#change((taps) => taps.filter((tap) => tap.key !== key));
  }

  /** Sends what the storage holds, until nothing waits or the member has signed out. */
  async resume(): Promise<void> {
    this.#unsaved.value = this.#ports.storage.load();
    if (this.#isSending) return;
    this.#isSending = true;
    try {
      while (this.#next()) {
        this.#isStuck.value = !(await this.#ports.exclusively(() => this.#sendNext()));
        if (this.#isStuck.peek()) await this.#ports.pause();
      }
    } finally {
      this.#isSending = false;
      this.#isStuck.value = false;
    }
  }

  #next(): Tap | undefined {
    return this.#ports.isSignedIn() ? this.#ports.storage.load().find(({ refusal }) => !refusal) : undefined;
  }

  /** @returns false if the tap must be sent again */
  async #sendNext(): Promise<boolean> {
    const tap = this.#next();
    if (!tap) return true;
    const answer = await this.#ports.send(tap);
    if (answer.ok) {
      this.#saved.value = replacing(this.#saved.peek(), { ...tap, index: answer.index });
      this.dismiss(tap.key);
      return true;
    }
    const { status } = answer.problem;
    if (status < 400 || status >= 500 || TEMPORARY.has(status)) return false;
    const refused = { ...tap, refusal: answer.problem };
    this.#change((taps) => taps.map((each) => (each.key === tap.key ? refused : each)));
    return true;
  }

  #change(change: (taps: readonly Tap[]) => readonly Tap[]): void {
    const taps = change(this.#ports.storage.load());
    this.#ports.storage.save(taps);
    this.#unsaved.value = taps;
  }
}

function replacing<Kept extends Tap>(taps: readonly Kept[], tap: Kept): Kept[] {
  return [...taps.filter((each) => subjectOf(each) !== subjectOf(tap)), tap];
}

/** Taking the joker back does not replace its last move, which took it from another match. */
function subjectOf(tap: Tap): string {
  return "pick" in tap ? String(tap.fixtureId) : `${tap.roundId} ${tap.joker}`;
}
