// A node's machine: a disk that lasts, and a process that can be killed, paused and started again.
import { below, type Message, type Random, term } from "@quorumbook/raft-store/core";
import type { Agenda } from "./agenda.ts";
import type { Journal } from "./journal.ts";
import type { Look } from "./network.ts";
import { type Disk, NodeProcess, type Reply } from "./node-process.ts";
import type { NodeAct, Place, Run } from "./run.ts";
import { DISK_MS_MIN, DISK_MS_SPREAD, TICK_MS } from "./tuning.ts";

export type MachineState = "up" | "paused" | "down" | "halted";

export interface Surroundings {
  readonly run: Pick<Run, "size" | "broken">;
  readonly agenda: Agenda;
  readonly journal: Journal;
  send(from: Place, to: Place, message: Message, look: Look): void;
  answer(from: Place, reply: Reply): void;
  onApplied(): void;
}

export const ALLOWED: Readonly<Record<MachineState, readonly NodeAct[]>> = {
  up: ["kill", "pause", "restart"],
  paused: ["kill", "resume", "restart"],
  down: ["restart"],
  halted: ["restart"],
};

/** A paused process finds this many messages when it wakes. Later ones are lost. */
const UNREAD_MAX = 12;
/** Each machine numbers its processes within a range of this size, so no two have the same session. */
const LIVES_MAX = 1_000;

export class Machine {
  readonly place: Place;
  readonly disk: Disk;
  state: MachineState = "down";
  /** Undefined while the machine is down or halted. */
  process: NodeProcess | undefined;
  readonly #around: Surroundings;
  readonly #random: Random;
  #lives = 0;
  /** What the process has missed during its pause. */
  #missed: (() => void)[] = [];

  constructor(place: Place, around: Surroundings, random: Random) {
    this.place = place;
    this.#around = around;
    this.#random = random;
    const writeMs = DISK_MS_MIN + below(random, DISK_MS_SPREAD);
    this.disk = { writeMs, hardState: { currentTerm: term(0), votedFor: null }, log: [] };
    this.#start();
    this.#tickLater();
  }

  act(act: NodeAct): void {
    if (act === "pause") this.state = "paused";
    else if (act === "resume") this.#resume();
    else this.#end("down");
    if (act === "restart") this.#start();
  }

  /** Hands a message to the process, if there is one. */
  deliver(work: (process: NodeProcess) => void): void {
    const { process } = this;
    if (process && this.#missed.length < UNREAD_MAX) this.#run(process, () => work(process));
  }

  #start(): void {
    const { run, agenda, journal } = this.#around;
    const { place, disk } = this;
    const process: NodeProcess = new NodeProcess(
      {
        place,
        run,
        disk,
        journal,
        random: this.#random,
        now: () => agenda.now,
        after: (ms, work) => agenda.after(ms, () => this.#run(process, work)),
        send: (to, message, look) => this.#around.send(place, to, message, look),
        answer: (reply) => this.#around.answer(place, reply),
        onApplied: () => this.#around.onApplied(),
        onHalted: () => this.#end("halted"),
      },
      place * LIVES_MAX + ++this.#lives,
    );
    this.process = process;
    this.state = "up";
  }

  /** The power fails: memory and unfinished writes are gone, and the other nodes are told nothing. */
  #end(state: "down" | "halted"): void {
    this.process = undefined;
    this.state = state;
    this.#missed = [];
  }

  #resume(): void {
    this.state = "up";
    for (const work of this.#missed.splice(0)) work();
  }

  #run(process: NodeProcess, work: () => void): void {
    if (process !== this.process) return;
    if (this.state === "paused") this.#missed.push(() => this.#run(process, work));
    else work();
  }

  #tickLater(): void {
    this.#around.agenda.after(TICK_MS, () => {
      if (this.state === "up") this.process?.tick();
      this.#tickLater();
    });
  }
}
