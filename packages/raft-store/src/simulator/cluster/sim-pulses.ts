// The simulated pulses. They are only hints, so every invariant must hold whatever they say.
import type { Random } from "../../core/random.ts";
import type { NodeId } from "../../units.ts";
import { between, chance } from "./chance.ts";
import type { SimRuntime } from "./sim-runtime.ts";
import type { VirtualTime } from "./virtual-time.ts";

/** What happens to pulses. Probabilities are per pulse. */
export interface PulseFaults {
  lossProbability: number;
  /** A pulse arrives up to seconds later, even after its sender's death. */
  lateProbability: number;
  /** The pulses begin to lie for a while: they stop although their sender runs, or continue even if it dies. */
  lieProbability: number;
}

export const HEALTHY_PULSES: PulseFaults = { lossProbability: 0, lateProbability: 0, lieProbability: 0 };

const LATENCY_MS_MAX = 1;
const LATE_MS_MAX = 3_000;
const LIE_MS_MAX = 3_000;

export interface PulseSource {
  readonly runtime: SimRuntime;
  isOpen(): boolean;
  /** The peers that a pulse would reach now. */
  receivers(): readonly { readonly runtime: SimRuntime; onPulse(from: NodeId): void }[];
}

export class SimPulses {
  readonly faults: PulseFaults;
  readonly #time: VirtualTime;
  readonly #random: Random;

  constructor(time: VirtualTime, random: Random, faults: PulseFaults = HEALTHY_PULSES) {
    this.#time = time;
    this.#random = random;
    this.faults = { ...faults };
  }

  /** Returns the `sendPulses` of one process. */
  senderFor(from: NodeId, source: PulseSource): (everyMs: number) => void {
    let orders = 0;
    let lie = { untilMs: 0, isAlive: false };
    return (everyMs) => {
      const order = ++orders;
      const beat = (): void => {
        const { now } = this.#time;
        const isLying = now < lie.untilMs;
        if (order !== orders || (!source.runtime.alive && !isLying)) return;
        if (isLying ? lie.isAlive : source.isOpen() && !source.runtime.isFrozen) this.#send(from, source);
        if (!isLying && chance(this.#random, this.faults.lieProbability))
          lie = { untilMs: now + between(this.#random, 0, LIE_MS_MAX), isAlive: chance(this.#random, 0.5) };
        this.#time.after(everyMs, beat);
      };
      beat();
    };
  }

  #send(from: NodeId, source: PulseSource): void {
    for (const receiver of source.receivers()) {
      if (chance(this.#random, this.faults.lossProbability)) continue;
      const delayMsMax = chance(this.#random, this.faults.lateProbability) ? LATE_MS_MAX : LATENCY_MS_MAX;
      receiver.runtime.deliver(between(this.#random, 0, delayMsMax), () => receiver.onPulse(from));
    }
  }
}
