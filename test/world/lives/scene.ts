import type { Dice } from "../runtime/dice.ts";
import type { Machine } from "../site/machine.ts";
import type { Site } from "../site/site.ts";
import type { Witness } from "./witness.ts";

/** What a fault or an act works on. */
export interface Scene {
  readonly site: Site;
  readonly dice: Dice;
  /** The victim of the fault, or the machine at which the operator types. */
  readonly machine: Machine;
  /** The first `quorumbook.env`, which stays on the operator's own computer until a command warns against it. */
  readonly oldCopy: { settings: string | undefined };
  readonly witness: Witness;
}
