// The wires. Each has a delay of its own and keeps its messages in order, as a connection does. A cut one loses them.
import { below, type Random } from "@quorumbook/raft-store/core";
import type { Agenda } from "./agenda.ts";
import type { Journal } from "./journal.ts";
import type { Place } from "./run.ts";

/** How the picture shows a message. */
export interface Look {
  readonly kind: "beat" | "bet" | "entry" | "ask" | "yes" | "no";
  /** A heartbeat and its reply have none. */
  readonly label: string;
  /** The keys of the bets that it carries or answers. */
  readonly keys?: readonly number[];
}

export interface Flight extends Look {
  readonly id: number;
  readonly from: Place;
  readonly to: Place;
  readonly sentAt: number;
  readonly arrivesAt: number;
  /** It was sent into a cut wire, and gets only as far as the cut. */
  readonly isDoomed: boolean;
}

const DELAY_MS_MIN = 20;
const DELAY_MS_SPREAD = 7;

export class Network {
  readonly flights = new Set<Flight>();
  readonly #agenda: Agenda;
  readonly #journal: Journal;
  readonly #delays = new Map<string, number>();
  readonly #cut = new Set<string>();
  #sent = 0;

  constructor(agenda: Agenda, journal: Journal, random: Random, size: number) {
    this.#agenda = agenda;
    this.#journal = journal;
    for (const [from, to] of wiresOf(size))
      this.#delays.set(wire(from, to), DELAY_MS_MIN + below(random, DELAY_MS_SPREAD));
  }

  send(from: Place, to: Place, look: Look, deliver: () => void): void {
    const delay = this.#delays.get(wire(from, to)) ?? DELAY_MS_MIN;
    const { now } = this.#agenda;
    const isDoomed = this.isCut(from, to);
    const flight = { ...look, id: ++this.#sent, from, to, sentAt: now, arrivesAt: now + delay, isDoomed };
    this.flights.add(flight);
    this.#agenda.after(isDoomed ? Math.floor(delay / 2) : delay, () => {
      if (!this.flights.delete(flight) || isDoomed) return;
      this.#journal.mix(`${from} ${to} ${look.kind} ${look.label}`);
      deliver();
    });
  }

  isCut(from: Place, to: Place): boolean {
    return this.#cut.has(wire(from, to));
  }

  /** What is under way on the wire is lost too. */
  cut(from: Place, to: Place): void {
    this.#cut.add(wire(from, to));
    for (const flight of this.flights) if (this.isCut(flight.from, flight.to)) this.flights.delete(flight);
  }

  mend(from: Place, to: Place): void {
    this.#cut.delete(wire(from, to));
  }
}

/** A wire joins each two nodes, and each node with the bettors. */
export function wiresOf(size: number): [from: Place, to: Place][] {
  const wires: [Place, Place][] = [];
  for (let from = 0; from < size; from++) for (let to = from + 1; to <= size; to++) wires.push([from, to]);
  return wires;
}

function wire(from: Place, to: Place): string {
  return from < to ? `${from} ${to}` : `${to} ${from}`;
}
