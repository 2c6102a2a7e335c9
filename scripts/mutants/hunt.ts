// Looks for a test that fails for each mutant, at the least cost.
import type { Mutant } from "./instrument.ts";
import { type Order, type Report, type Setup, Tester } from "./tester.ts";

/** A test, or a whole file, with the processor time that it takes. */
export interface Trial extends Omit<Order, "mutant"> {
  readonly seconds: number;
}

/** Why a mutant lives. */
export type Survival = "no test meets the case" | "the tests pass" | "the quickest tests pass";

export interface HuntOptions {
  readonly jobs: number;
  /** In each round, no further test starts for a mutant that has had so much processor time. */
  readonly secondsEach: number;
  readonly tell: (line: string) => void;
  /** Shows how far a step is. */
  readonly progress: (step: string, done: number, all: number) => void;
}

const FILE_SECONDS_MAX = 120;
/** A test that is quicker runs without the mutant after each kill. A slower one does so after its first. */
const QUICK_SECONDS = 0.05;

export class Hunt {
  readonly killers = new Map<Mutant, Trial>();
  readonly #survivals = new Map<Mutant, Survival>();
  readonly #testers: Tester[];
  readonly #options: HuntOptions;
  /** These have passed alone and without a mutant. */
  readonly #sound = new Set<string>();

  constructor(setup: Setup, options: HuntOptions) {
    this.#testers = Array.from({ length: options.jobs }, () => new Tester(setup));
    this.#options = options;
  }

  get seconds(): number {
    return this.#testers.reduce((sum, { seconds }) => sum + seconds, 0);
  }

  survivalOf(mutant: Mutant): Survival {
    return this.#survivals.get(mutant) ?? "no test meets the case";
  }

  /** Tries the test that killed each mutant in an earlier run. */
  async repeat(known: ReadonlyMap<Mutant, Trial>): Promise<void> {
    await this.#share("earlier killers", [...known], async ([mutant, trial], tester) => {
      if (await this.#kills(trial, mutant, tester)) this.killers.set(mutant, trial);
    });
  }

  /** Runs the files once to see which test meets which mutant, and then tries those tests on the living. */
  async round(name: string, files: readonly string[], mutants: readonly Mutant[]): Promise<void> {
    const living = mutants.filter((mutant) => !this.killers.has(mutant));
    if (living.length === 0) return;
    const trials = new Map(living.map(({ id }) => [id, [] as Trial[]]));
    await this.#share(`${name}: test files`, files, async (file, tester) => {
      for (const [trial, felt] of this.#trialsIn(file, await tester.run({ file }, FILE_SECONDS_MAX)))
        for (const id of felt) trials.get(id)?.push(trial);
    });
    const met = living.filter(({ id }) => trials.get(id)!.length > 0);
    await this.#share(`${name}: mutants`, met, (mutant, tester) =>
      this.#chase(mutant, trials.get(mutant.id)!, tester),
    );
  }

  stop(): void {
    for (const tester of this.#testers) tester.stop();
  }

  #trialsIn(file: string, { tests: [loading, ...tests], error }: Report): [Trial, readonly number[]][] {
    if (error !== undefined || loading === undefined) {
      this.#options.tell(`${file} is left out, because it fails without a mutant: ${error}`);
      return [];
    }
    const trials: [Trial, readonly number[]][] = [];
    for (const test of tests) {
      const { title, seconds, felt } = test;
      // What a file computes while it loads, any of its tests may check.
      if (test.error === undefined) trials.push([{ file, title, seconds: seconds + loading.seconds }, felt]);
      else
        this.#options.tell(
          `"${title}" in ${file} is left out, because it fails without a mutant: ${test.error}`,
        );
    }
    const seconds = tests.reduce((sum, test) => sum + test.seconds, loading.seconds);
    return trials.length < tests.length ? trials : [...trials, [{ file, seconds }, loading.felt]];
  }

  async #chase(mutant: Mutant, trials: readonly Trial[], tester: Tester): Promise<void> {
    // A test that has killed a mutant nearby looks at this code's results.
    const near = [...this.killers].filter(
      ([{ file, firstLine }]) => file === mutant.file && Math.abs(firstLine - mutant.firstLine) < 20,
    );
    const costOf = (trial: Trial): number =>
      trial.seconds / (near.some(([, killer]) => killer === trial) ? 10 : 1);
    const ordered = trials
      .map((trial) => ({ trial, cost: costOf(trial) }))
      .toSorted((a, b) => a.cost - b.cost);
    const end = tester.seconds + this.#options.secondsEach;
    if (!this.#survivals.has(mutant)) this.#survivals.set(mutant, "the tests pass");
    for (const { trial } of ordered) {
      if (tester.seconds > end) return void this.#survivals.set(mutant, "the quickest tests pass");
      if (await this.#kills(trial, mutant, tester)) return void this.killers.set(mutant, trial);
    }
  }

  /** A failure counts only if the same test passes without the mutant. */
  async #kills(trial: Trial, { id }: Mutant, tester: Tester): Promise<boolean> {
    const passes = async (order: Order): Promise<boolean> => {
      const { tests, error } = await tester.run(order, 1 + 5 * trial.seconds + (order.withEarlier ? 10 : 0));
      return error === undefined && tests.every((test) => test.error === undefined);
    };
    const key = `${trial.file} ${trial.title}`;
    if (await passes({ ...trial, mutant: id })) return false;
    if (trial.seconds > QUICK_SECONDS && this.#sound.has(key)) return true;
    if (await passes(trial)) {
      this.#sound.add(key);
      return true;
    }
    // Either a mutant has left something behind in the process, or the test does not run alone.
    tester.stop();
    for (const order of [trial, { ...trial, withEarlier: true }]) {
      if (!(await passes(order))) continue;
      Object.assign(trial, order);
      if (await passes({ ...order, mutant: id })) return false;
      if (!(await passes(order))) tester.stop();
      return true;
    }
    return false;
  }

  async #share<Item>(
    step: string,
    items: readonly Item[],
    work: (item: Item, tester: Tester) => Promise<void>,
  ): Promise<void> {
    const waiting = items.values();
    let done = 0;
    await Promise.all(
      this.#testers.map(async (tester) => {
        for (const item of waiting) {
          await work(item, tester);
          this.#options.progress(step, ++done, items.length);
        }
      }),
    );
  }
}
