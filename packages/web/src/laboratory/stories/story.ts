// A story is a script of acts with a few words for each step. It runs on the same world as a visitor's own acts, so
// nothing in it is staged: a step ends when the cluster has done what the words say.
import type { Happening } from "../model/journal.ts";
import { type Act, OPENING_MS, type Place, type Rule, type Run, type TimedAct } from "../model/run.ts";
import { type EntryState, type NodeView, viewOf } from "../model/views.ts";
import { World } from "../model/world.ts";

export interface Step {
  /** One or two sentences. */
  readonly says: string;
  /** Done as the step begins. */
  readonly acts?: readonly Act[];
  /** The step ends as soon as this holds. */
  readonly until: (scene: Scene) => boolean;
  /** What else the words claim about the end of the step. The tests check it. */
  readonly claim: (scene: Scene) => boolean;
}

export interface Story {
  /** Its name in an address. */
  readonly id: string;
  readonly title: string;
  readonly seed: number;
  /** The number of nodes, if it is not three. */
  readonly size?: Run["size"];
  readonly breaks?: Rule;
  readonly steps: readonly Step[];
}

/** A story with its times. */
export interface Staged {
  readonly story: Story;
  readonly run: Run;
  /** When each step ends. The next one begins a millisecond later. */
  readonly ends: readonly number[];
}

const STEP_MS_MAX = 2_000;

/** @throws Error if a step does not come to its end, as may happen when a core draws its random numbers differently */
export function stage(story: Story): Staged {
  const { seed, size = 3, breaks, steps } = story;
  const run: Run = { seed, size, broken: breaks ? [breaks] : [], acts: [] };
  const world = new World(run).runTo(OPENING_MS);
  const acts: TimedAct[] = [];
  const ends = steps.map((step, position) => {
    const scene = new Scene(world.runTo(world.now + 1), world.now);
    for (const act of step.acts ?? []) {
      world.act(act);
      acts.push({ ...act, at: world.now });
    }
    for (; !step.until(scene); world.runTo(world.now + 1))
      if (scene.ms > STEP_MS_MAX) throw new Error(`step ${position + 1} of ${story.id} does not end`);
    return world.now;
  });
  return { story, run: { ...run, acts }, ends };
}

/** The questions that a step may ask about the world. The first bet of a story is the visitor's. */
export class Scene {
  readonly world: World;
  readonly #begunAt: number;

  constructor(world: World, begunAt: number) {
    this.world = world;
    this.#begunAt = begunAt;
  }

  /** For how long the step has run. */
  get ms(): number {
    return this.world.now - this.#begunAt;
  }

  node(place: Place): NodeView {
    return viewOf(this.world.node(place));
  }

  /** Whether this has happened during the step, at that place or anywhere. */
  saw(what: Happening, place?: Place): boolean {
    return this.world.journal.notes.some(
      (note) => note.at >= this.#begunAt && note.what === what && note.place === (place ?? note.place),
    );
  }

  /** The states of the entries that hold the visitor's bet in a node's log, such as "applied stored". */
  yours(place: Place): EntryState | `${EntryState} ${EntryState}` | "" {
    const entries = this.node(place).log.filter(({ order }) => order?.key === 1);
    return entries.map(({ state }) => state).join(" ") as EntryState;
  }

  get isAnswered(): boolean {
    return this.world.bettors.tickets[0]?.told !== undefined;
  }

  get hasLeader(): boolean {
    return this.world.machines.some(({ place }) => this.node(place).role === "leader");
  }

  /** Whether these nodes have applied their whole logs, and their books are equal and give the visitor this balance. */
  agree(balance: number, ...places: Place[]): boolean {
    const nodes = places.map((place) => this.node(place));
    return nodes.every(
      ({ book, log }) =>
        book?.balances.you === balance &&
        book.digest === nodes[0]?.book?.digest &&
        log.at(-1)?.state === "applied",
    );
  }

  counts(accepted: number, lost: number, doubled: number): boolean {
    const { counts } = this.world;
    return counts.accepted === accepted && counts.lost === lost && counts.doubled === doubled;
  }
}

export const YOUR_BET: Act = { type: "bet", customer: "you", answer: "yes", stake: 10 };
