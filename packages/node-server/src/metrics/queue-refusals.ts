// Counts the requests that a full queue has refused. Most queues are the gateway's, which reports to a node.
import { Counter, type Registry } from "@prometheus-io/client";
import { readRefusalReport } from "@quorumbook/server-kit";

/** Each gateway repeats only its newest report, so this is enough for as many gateways. */
const REPORTS_KEPT = 64;

export class QueueRefusals {
  readonly #counter: Counter<"kind">;
  readonly #counted = new Set<string>();

  constructor(registry: Registry) {
    this.#counter = new Counter({
      name: "quorumbook_queue_refusals_total",
      help: "Requests refused as overloaded: bets and handshakes that a gateway has reported to this node, and its own socket bets",
      labelNames: ["kind"],
      registers: [registry],
    });
    // An alert watches these series. They must start at 0, or Prometheus misses their first rise.
    for (const kind of ["bet", "handshake", "socket_bet"]) this.#counter.inc({ kind }, 0);
  }

  countSocketBet(): void {
    this.#counter.inc({ kind: "socket_bet" });
  }

  countReport(report: string): void {
    const counts = readRefusalReport(report);
    if (counts === undefined || this.#counted.has(report)) return;
    this.#counted.add(report);
    const [oldest = ""] = this.#counted;
    if (this.#counted.size > REPORTS_KEPT) this.#counted.delete(oldest);
    this.#counter.inc({ kind: "bet" }, counts.bet);
    this.#counter.inc({ kind: "handshake" }, counts.handshake);
  }
}
