// Simulated time. Nothing happens in the laboratory unless it stands on this agenda.

interface Task {
  readonly at: number;
  readonly work: () => void;
}

export class Agenda {
  now = 0;
  /** By time; tasks of the same time in the order in which they were added. */
  readonly #tasks: Task[] = [];

  after(ms: number, work: () => void): void {
    const at = this.now + ms;
    this.#tasks.splice(this.#tasks.findLastIndex((task) => task.at <= at) + 1, 0, { at, work });
  }

  /** Does all that is due by `time`, including what becomes due meanwhile. */
  runTo(time: number): void {
    for (let next = this.#tasks[0]; next !== undefined && next.at <= time; next = this.#tasks[0]) {
      this.#tasks.shift();
      this.now = next.at;
      next.work();
    }
    this.now = Math.max(this.now, time);
  }
}
