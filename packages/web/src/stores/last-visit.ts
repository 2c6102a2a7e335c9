// Remembers on this device how a member stood when they last looked. The book stores no visits.
import type { SafeStorage } from "../api/storage.ts";

/** A member who has not looked for this long is on a new visit, even in the same tab. */
const PAUSE_MS = 30 * 60_000;

export interface Look {
  readonly at: string;
  readonly season: number;
  readonly rank: number | null;
}

export class LastVisit {
  readonly #tab: SafeStorage;
  readonly #key: string;
  /** The newest look, and the last one of the visit before. */
  readonly #looks: { load(): readonly Look[]; save(looks: readonly Look[]): void };

  constructor(browser: SafeStorage, tab: SafeStorage, userId: string) {
    this.#tab = tab;
    this.#key = `quorumbook.visit.${userId}`;
    this.#looks = browser.list(this.#key);
  }

  /** Returns the end of the visit before this one. It stays the same through reloads. */
  before(now: number): Look | undefined {
    const [newest] = this.#looks.load();
    if (this.#tab.getItem(this.#key) === null || now - Date.parse(newest?.at ?? "") > PAUSE_MS) this.end();
    return this.#looks.load()[1];
  }

  note(look: Look): void {
    this.#looks.save([look, ...this.#looks.load().slice(1)]);
  }

  /** Marks all that the member has seen so far as old. */
  end(): void {
    const [newest] = this.#looks.load();
    this.#tab.setItem(this.#key, "1");
    if (newest !== undefined) this.#looks.save([newest, newest]);
  }
}
