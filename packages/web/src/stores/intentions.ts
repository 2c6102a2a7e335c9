// Writes that must happen once, such as a deposit or a new game. Each is sent with one idempotency key until it is
// decided. If that takes too long, the page says so, and the same request from any screen reuses the key.
import { type Answer, type Decision, type DecisionPorts, untilDecided } from "@quorumbook/client";

export interface IntentionPorts extends DecisionPorts {
  newKey(): string;
  now(): number;
}

/** Longer than an election, and about as long as people wait for a busy button. */
const REPORT_AFTER_MS = 20_000;
/** After this time the same request counts as a new one: the page has shown the result of the first by then. */
const REPEAT_WITHIN_MS = 10 * 60_000;

export class Intentions {
  readonly #ports: IntentionPorts;
  /** Undecided writes by their description, with their key and the time of the last request. */
  #open = new Map<string, { readonly key: string; readonly at: number }>();

  constructor(ports: IntentionPorts) {
    this.#ports = ports;
  }

  /**
   * @param wanted tells this intention from every other
   * @param send one attempt
   */
  async carryOut<Value>(
    wanted: string,
    send: (key: string) => Promise<Answer<Value>>,
  ): Promise<Decision<Value>> {
    const open = this.#open;
    const at = this.#ports.now();
    const last = open.get(wanted);
    const isRepeat = last !== undefined && at - last.at <= REPEAT_WITHIN_MS;
    const key = isRepeat ? last.key : this.#ports.newKey();
    open.set(wanted, { key, at });
    const decision = await untilDecided(() => send(key), this.#ports, {
      mayHaveHappened: isRepeat,
      shouldRetry: () => open === this.#open && this.#ports.now() - at < REPORT_AFTER_MS,
    });
    if (decision.type !== "undecided" && open.get(wanted)?.key === key) open.delete(wanted);
    return decision;
  }

  /** Forgets all undecided writes when the user changes. */
  clear(): void {
    this.#open = new Map();
  }
}
