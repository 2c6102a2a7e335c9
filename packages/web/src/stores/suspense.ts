// While a virtual game's race runs, the user's own news would give its winner away. So that news waits for the finish.

/** The user's payout arrives before the game's result. If no race begins within this time, it was about something else. */
const START_MS = 2_000;

export class Suspense {
  #stage: "none" | "waiting" | "running" = "none";
  readonly #held: (() => void)[] = [];
  readonly #after: (milliseconds: number, work: () => void) => void;

  constructor(after: (milliseconds: number, work: () => void) => void) {
    this.#after = after;
  }

  /** Says whether the page shows a race that is waiting for its result, or is running. */
  setStage(stage: "none" | "waiting" | "running"): void {
    this.#stage = stage;
    if (stage === "none") this.#release();
  }

  /** Shows the news of a result, now or after the race. */
  tell(show: () => void): void {
    if (this.#stage === "none") return show();
    this.#held.push(show);
    this.#after(START_MS, () => this.#stage === "waiting" && this.#release());
  }

  #release(): void {
    for (const show of this.#held.splice(0)) show();
  }
}
