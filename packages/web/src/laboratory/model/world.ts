// A cluster, its wires and its bettors. The same run gives the same world at the same time, in every browser and in Node.
import { type Message, seededRandom } from "@quorumbook/raft-store/core";
import { Agenda } from "./agenda.ts";
import { Audit, isAccepted } from "./audit.ts";
import { Bettors } from "./bettors.ts";
import { Journal } from "./journal.ts";
import { ALLOWED, Machine } from "./machine.ts";
import { type Look, Network } from "./network.ts";
import type { Reply } from "./node-process.ts";
import { type Act, BETTORS, nameOf, type NodeAct, type Place, type Run, type TimedAct } from "./run.ts";

const DONE_TO_NODE: Readonly<Record<NodeAct, string>> = {
  kill: "is killed. It loses everything in memory, but its disk survives.",
  pause: "is paused and will not notice time passing.",
  resume: "resumes.",
  restart: "restarts from disk.",
};

export class World {
  readonly agenda = new Agenda();
  readonly journal = new Journal(this.agenda);
  readonly audit = new Audit();
  readonly network: Network;
  readonly machines: readonly Machine[];
  readonly bettors: Bettors;
  /** The run's acts that lie ahead. */
  #ahead: readonly TimedAct[];

  constructor(run: Run) {
    const { agenda, journal } = this;
    const random = seededRandom(run.seed);
    this.#ahead = run.acts;
    this.network = new Network(agenda, journal, random, run.size);
    const around = {
      run,
      agenda,
      journal,
      send: (from: Place, to: Place, message: Message, look: Look) =>
        this.network.send(from, to, look, () =>
          this.node(to).deliver((process) => process.receive(from, message)),
        ),
      answer: (from: Place, reply: Reply) => this.#answer(from, reply),
      onApplied: () => this.#compare(),
    };
    this.machines = Array.from(
      { length: run.size },
      (_, position) => new Machine(position + 1, around, seededRandom(random.uint32())),
    );
    this.bettors = new Bettors({ agenda, journal, network: this.network, machines: this.machines });
    // The timer of node1 has just run out, so that every run soon has the same first leader.
    const first = this.node(1).process;
    while (first?.core.view().role === "follower") first.tick();
  }

  get now(): number {
    return this.agenda.now;
  }

  node(place: Place): Machine {
    const machine = this.machines[place - 1];
    if (machine === undefined) throw new RangeError(`there is no node ${place}`);
    return machine;
  }

  /** Time only goes forward here. To rewind, make a new world. An act comes after all else of its millisecond. */
  runTo(time: number): this {
    for (let [next] = this.#ahead; next !== undefined && next.at <= time; [next] = this.#ahead) {
      this.#ahead = this.#ahead.slice(1);
      this.agenda.runTo(next.at);
      this.#perform(next);
    }
    this.agenda.runTo(time);
    return this;
  }

  /** Does it now, in place of the acts that lay ahead. */
  act(act: Act): void {
    this.#ahead = [];
    this.#perform(act);
  }

  get counts(): { readonly accepted: number; readonly lost: number; readonly doubled: number } {
    const { lost, doubled } = this.audit;
    return {
      accepted: this.bettors.tickets.filter(isAccepted).length,
      lost: lost.size,
      doubled: doubled.size,
    };
  }

  /** Sums up every message and note so far, and each book after each entry. */
  get hash(): string {
    return this.journal.hash;
  }

  /** An act that does not fit, such as pausing a dead node, does nothing. An edited address may hold one. */
  #perform(act: Act): void {
    if (act.type === "bet") this.bettors.bet(act, act.via);
    else if (act.type === "repeat") {
      const ticket = this.bettors.tickets[act.key - 1];
      if (ticket) this.bettors.send(ticket);
    } else if ("node" in act) {
      const machine = this.node(act.node);
      if (!ALLOWED[machine.state].includes(act.type)) return;
      this.journal.note("act", act.node, `${nameOf(act.node)} ${DONE_TO_NODE[act.type]}`);
      machine.act(act.type);
    } else {
      const { type, from, to } = act;
      const done = type === "cut" ? "cut" : "reconnected";
      this.journal.note("act", from, `the wire between ${nameOf(from)} and ${nameOf(to)} is ${done}.`);
      this.network[type](from, to);
    }
  }

  #answer(from: Place, reply: Reply): void {
    const keys = [reply.order.key];
    const look: Look =
      reply.verdict?.type === "refused"
        ? { kind: "no", label: "refused", keys }
        : { kind: "bet", label: "accepted", keys };
    this.network.send(from, BETTORS, look, () => {
      this.bettors.receive(from, reply);
      this.#compare();
    });
  }

  #compare(): void {
    for (const { process } of this.machines) {
      if (process === undefined) continue;
      this.audit.compare(this.bettors.tickets, process);
      this.journal.mix(process.book.view.digest);
    }
  }
}
