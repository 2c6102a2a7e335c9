// The clients. A bet without an answer may or may not stand, so its client repeats it, with the same key, until it has one.
import type { Agenda } from "./agenda.ts";
import type { Journal } from "./journal.ts";
import type { Machine } from "./machine.ts";
import type { Network } from "./network.ts";
import type { Reply } from "./node-process.ts";
import { BETTORS, nameOf, type Order, type Place, type Wish } from "./run.ts";
import { PATIENCE_MS } from "./tuning.ts";
import { termsOf, verdictText, whose } from "./words.ts";

/** A bet as its bettor knows it. */
export interface Ticket {
  readonly order: Order;
  attempts: number;
  /** Where and when the latest attempt went. */
  sentTo: Place | undefined;
  sentAt: number;
  /** The first answer that has arrived. */
  told: Reply | undefined;
}

interface Surroundings {
  readonly agenda: Agenda;
  readonly journal: Journal;
  readonly network: Network;
  readonly machines: readonly Machine[];
}

export class Bettors {
  /** By key, from 1. */
  readonly tickets: Ticket[] = [];
  readonly #around: Surroundings;

  constructor(around: Surroundings) {
    this.#around = around;
  }

  bet({ customer, answer, stake }: Wish, via?: Place): void {
    const order = { customer, answer, stake, key: this.tickets.length + 1 };
    const ticket = { order, attempts: 0, sentTo: undefined, sentAt: 0, told: undefined };
    this.tickets.push(ticket);
    this.send(ticket, via);
  }

  /** Makes an attempt, and another one later unless an answer has come. */
  send(ticket: Ticket, via?: Place): void {
    const { agenda, journal, network, machines } = this.#around;
    const { order } = ticket;
    const machine = via === undefined ? this.#choose(ticket) : machines[via - 1];
    const attempt = ++ticket.attempts;
    ticket.sentAt = agenda.now;
    agenda.after(PATIENCE_MS, () => {
      if (ticket.told === undefined && ticket.attempts === attempt) this.send(ticket);
    });
    if (machine === undefined)
      return journal.note("sent", BETTORS, `${whose(order)} cannot reach any node.`, order);
    const to = nameOf(machine.place);
    const text =
      attempt === 1 ? `of ${termsOf(order)} is sent to ${to}` : `is resent to ${to} with the same key`;
    journal.note("sent", BETTORS, `${whose(order)} ${text}.`, order);
    ticket.sentTo = machine.place;
    const look = { kind: "bet", label: attempt === 1 ? "bet" : "bet again", keys: [order.key] } as const;
    network.send(BETTORS, machine.place, look, () => machine.deliver((process) => process.submit(order)));
  }

  receive(from: Place, reply: Reply): void {
    const { order, verdict } = reply;
    const ticket = this.tickets[order.key - 1] as Ticket;
    ticket.told ??= reply;
    const text = `${nameOf(from)}’s response arrives: ${whose(order)} is ${verdictText(verdict)}.`;
    this.#around.journal.note("answered", BETTORS, text, order);
  }

  /** Like the entry point, it takes a node that it can reach, and the newest leader first. A repeat tries another node. */
  #choose({ sentTo = 0 }: Ticket): Machine | undefined {
    const { machines, network } = this.#around;
    const inTurn = [...machines.slice(sentTo), ...machines.slice(0, sentTo)];
    const leadsIn = ({ process, place }: Machine): number => {
      const view = process?.core.view();
      return view?.role === "leader" && place !== sentTo ? view.currentTerm : 0;
    };
    return inTurn
      .filter(({ state, place }) => state === "up" && !network.isCut(BETTORS, place))
      .toSorted((a, b) => leadsIn(b) - leadsIn(a))[0];
  }
}
