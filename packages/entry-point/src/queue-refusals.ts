// Makes the refusals of the gateway's queues visible: in its log, and in the metrics of a node.
import { randomUUID } from "node:crypto";
import { type RefusalCounts, writeRefusalReport } from "@quorumbook/server-kit";

/** A burst is mostly over by then, so its first warning has its whole count. */
const FIRST_WARNING_MS = 5_000;
const NEXT_WARNING_MS = 60_000;

export class QueueRefusals {
  readonly #warn: (message: string) => void;
  #unlogged = { bet: 0, handshake: 0 };
  #unreported = { bet: 0, handshake: 0 };
  #timer: NodeJS.Timeout | undefined;

  constructor(warn: (message: string) => void = () => undefined) {
    this.#warn = warn;
  }

  count(kind: keyof RefusalCounts): void {
    this.#unlogged[kind] += 1;
    this.#unreported[kind] += 1;
    if (this.#timer === undefined) this.#logAfter(FIRST_WARNING_MS);
  }

  /** Returns the report of what no node has been given yet, if there is anything. */
  takeReport(): string | undefined {
    const counts = this.#unreported;
    if (counts.bet + counts.handshake === 0) return undefined;
    this.#unreported = { bet: 0, handshake: 0 };
    return writeRefusalReport(randomUUID(), counts);
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#log();
  }

  #logAfter(ms: number): void {
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (this.#log()) this.#logAfter(NEXT_WARNING_MS);
    }, ms).unref();
  }

  /** @returns whether there was anything to log */
  #log(): boolean {
    const { bet, handshake } = this.#unlogged;
    if (bet + handshake === 0) return false;
    this.#unlogged = { bet: 0, handshake: 0 };
    this.#warn(
      `too many requests are waiting, so some were refused as overloaded (bets: ${bet}, WebSocket handshakes: ${handshake}); if this continues, look at the nodes' CPU and disks`,
    );
    return true;
  }
}
