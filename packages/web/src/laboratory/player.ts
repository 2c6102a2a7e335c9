// Plays a run or a story: forwards, backwards and at any speed. It has no clock: the page tells it how much time has passed.
import { batch, computed, signal } from "@preact/signals";
import { AddressError, addressOf, runAt } from "./model/address.ts";
import { type Act, ACTS_MAX, OPENING_MS, type Run, RUN_MS_MAX } from "./model/run.ts";
import { World } from "./model/world.ts";
import { BROKEN } from "./stories/broken.ts";
import { GUIDED } from "./stories/guided.ts";
import { stage, type Staged, type Story } from "./stories/story.ts";

/** Simulated milliseconds in a second on the screen. */
export const SPEEDS = { slow: 10, normal: 30, fast: 150 } as const;
export type Speed = keyof typeof SPEEDS;

export const NEW_RUN: Run = { seed: 1, size: 3, broken: [], acts: [] };
const STORIES = [...GUIDED, ...Object.values(BROKEN)];

/** A single step ends at the next note, or after this if nothing happens. */
const QUIET_STEP_MS = 60;
/** A link begins this long before its first act, and its timeline reaches this far beyond its last one. */
const LEAD_IN_MS = 30;
const LEAD_OUT_MS = 1_500;
/** At the normal speed, a long step of a story is hurried to fit into this many seconds. */
const STORY_STEP_SECONDS_MAX = 8;
/** With reduced motion, the picture makes a single step this often instead of moving. */
const STILL_STEP_MS = 1_200;

export class Player {
  readonly run = signal(NEW_RUN);
  /** Undefined while the visitor acts freely. */
  readonly staged = signal<Staged | undefined>(undefined);
  /** In simulated milliseconds. Its fraction only moves the messages. */
  readonly time = signal(0);
  readonly isPlaying = signal(false);
  readonly speed = signal<Speed>("normal");
  /** What was wrong with the address, or why an act was not done. */
  readonly trouble = signal("");
  /** The key of the bet that is marked; by default the newest. */
  readonly followed = signal<number | undefined>(undefined);

  /** The time in whole milliseconds, which is the world's. */
  readonly now = computed(() => Math.floor(this.time.value));
  /** The step of the story, from 0. */
  readonly step = computed(() => this.staged.value?.ends.findIndex((end) => this.now.value <= end) ?? 0);
  readonly address = computed(() => {
    const story = this.staged.value?.story;
    return story ? `story=${story.id}&step=${this.step.value + 1}` : addressOf(this.run.value);
  });

  readonly #prefersStill: () => boolean;
  #world = new World(NEW_RUN);
  /** Changes whenever the world has, except for its timers and messages. */
  readonly #revision = signal(0);
  readonly #furthest = signal(0);
  #stillMs = 0;

  constructor(prefersStill: () => boolean) {
    this.#prefersStill = prefersStill;
  }

  /** A part of the page that reads this is drawn again when a log, a book or a role changes. Timers and messages follow `time`. */
  get world(): World {
    void this.#revision.value;
    return this.#world;
  }

  /** Every message changes it. */
  get hash(): string {
    void this.now.value;
    return this.world.hash;
  }

  get followedKey(): number {
    const { length } = this.world.bettors.tickets;
    return Math.min(this.followed.value ?? length, length);
  }

  /** The ends of the timeline. A free run can be rewound to its first election. */
  get span(): readonly [from: number, to: number] {
    const ends = this.staged.value?.ends;
    if (ends) return [OPENING_MS + 1, ends.at(-1) ?? 0];
    const lastAct = this.run.value.acts.at(-1)?.at ?? 0;
    return [0, Math.min(RUN_MS_MAX, Math.max(lastAct + LEAD_OUT_MS, this.#furthest.value))];
  }

  /** Opens what an address names. An empty one is the first story, and a faulty one a new run. */
  open(address: string): void {
    const fields = new URLSearchParams(address.toLowerCase());
    try {
      if (address === "" || fields.has("story"))
        this.#tell(storyOf(fields.get("story")), Number(fields.get("step")) - 1);
      else this.start(runAt(address));
    } catch (error) {
      if (!(error instanceof AddressError)) throw error;
      this.start(NEW_RUN);
      this.trouble.value = `This link is not valid, so a new run has started. ${error.message}`;
    }
  }

  /** Plays a run from shortly before its first act. */
  start(run: Run): void {
    const firstAct = run.acts[0]?.at ?? OPENING_MS;
    batch(() => {
      this.#load(run, undefined, Math.max(Math.min(OPENING_MS, firstAct), firstAct - LEAD_IN_MS));
      this.isPlaying.value = !this.#prefersStill();
    });
  }

  /** The same acts up to the same moment, under other rules or with another seed. */
  vary(change: Partial<Pick<Run, "broken" | "seed">>): void {
    this.#load({ ...this.run.value, ...change }, undefined, this.#world.now);
  }

  /** Leaves the story, and goes on from this moment. */
  takeOver(): void {
    batch(() => {
      this.#load(this.#runSoFar(), undefined, this.#world.now);
      this.isPlaying.value = !this.#prefersStill();
    });
  }

  /** Does it now. After rewinding, that replaces the acts that came later. */
  act(act: Act): void {
    const run = this.#runSoFar();
    if (run.acts.length >= ACTS_MAX) {
      this.trouble.value = `A run is limited to ${ACTS_MAX} actions. Rewind or start again.`;
      return;
    }
    this.#world.act(act);
    batch(() => {
      this.staged.value = undefined;
      this.run.value = { ...run, acts: [...run.acts, { ...act, at: this.#world.now }] };
      this.#furthest.value = this.#world.now;
      if (act.type === "bet") this.followed.value = undefined;
      this.trouble.value = "";
      this.#revision.value += 1;
    });
  }

  /** Plays a step of the story from its beginning. With reduced motion, it shows the step's end. */
  playStep(step: number): void {
    const isStill = this.#prefersStill();
    const [from, to] = this.#spanOf(step);
    batch(() => {
      this.seek(isStill ? to : from);
      this.isPlaying.value = !isStill;
    });
  }

  togglePlaying(): void {
    const { ends = [] } = this.staged.value ?? {};
    if (!this.isPlaying.value && ends.includes(this.time.value))
      this.playStep((this.step.value + 1) % ends.length);
    else this.isPlaying.value = !this.isPlaying.value;
  }

  /** So many real milliseconds have passed while it plays. */
  pass(realMs: number): void {
    const stop = this.staged.value ? this.#spanOf(this.step.value)[1] : RUN_MS_MAX;
    if (!this.#prefersStill()) this.seek(Math.min(stop, this.time.value + (this.#pace() * realMs) / 1_000));
    else if ((this.#stillMs += realMs) >= STILL_STEP_MS) {
      this.#stillMs = 0;
      this.#toNextNote(stop);
    }
    if (this.time.value < stop) return;
    this.isPlaying.value = false;
    if (stop === RUN_MS_MAX)
      this.trouble.value = "A run ends after one simulated minute. Rewind or start again.";
  }

  stepForward(): void {
    this.isPlaying.value = false;
    this.#toNextNote(this.staged.value ? this.span[1] : RUN_MS_MAX);
  }

  stepBack(): void {
    const { now, journal } = this.#world;
    const noted = journal.notes.findLast(({ at }) => at < now)?.at ?? 0;
    this.isPlaying.value = false;
    this.seek(Math.max(noted, now - QUIET_STEP_MS, this.span[0]));
  }

  /** The world cannot go back, so rewinding plays the run again from its start. */
  seek(time: number): void {
    const [before, { changes }] = [this.#world, this.#world.journal];
    if (time < before.now) this.#world = new World(this.run.value);
    const world = this.#world.runTo(Math.floor(time));
    batch(() => {
      this.time.value = time;
      this.#furthest.value = Math.max(this.#furthest.value, world.now);
      if (world !== before || world.journal.changes !== changes) this.#revision.value += 1;
    });
  }

  #tell(story: Story, step: number): void {
    const staged = stage(story);
    batch(() => {
      this.#load(staged.run, staged, OPENING_MS);
      this.playStep(step in staged.ends ? step : 0);
    });
  }

  #load(run: Run, staged: Staged | undefined, time: number): void {
    this.#world = new World(run).runTo(time);
    batch(() => {
      this.run.value = run;
      this.staged.value = staged;
      this.time.value = time;
      this.trouble.value = "";
      // A story is about its first bet.
      this.followed.value = staged && 1;
      this.#furthest.value = time;
      this.#revision.value += 1;
    });
  }

  #runSoFar(): Run {
    const run = this.run.value;
    return { ...run, acts: run.acts.filter(({ at }) => at <= this.#world.now) };
  }

  #spanOf(step: number): [from: number, to: number] {
    const { ends = [] } = this.staged.value ?? {};
    return [(ends[step - 1] ?? OPENING_MS) + 1, ends[step] ?? OPENING_MS];
  }

  #pace(): number {
    const pace = SPEEDS[this.speed.value];
    if (!this.staged.value) return pace;
    const [from, to] = this.#spanOf(this.step.value);
    return pace * Math.max(1, (to - from) / SPEEDS.normal / STORY_STEP_SECONDS_MAX);
  }

  #toNextNote(stop: number): void {
    const { notes } = this.#world.journal;
    const [known, last] = [notes.length, Math.min(stop, this.#world.now + QUIET_STEP_MS)];
    batch(() => {
      while (notes.length === known && this.#world.now < last) this.seek(this.#world.now + 1);
    });
  }
}

function storyOf(id: string | null): Story {
  const story = STORIES.find((one) => id === null || one.id === id);
  if (story === undefined)
    throw new AddressError(`Available stories: ${STORIES.map((one) => one.id).join(", ")}.`);
  return story;
}
