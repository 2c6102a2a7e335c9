// Why an object of a backup cannot be used. The remedies differ: a missing file may still arrive, and one that is
// encrypted to another key is not lost at all.
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";

export interface Damage {
  readonly kind: "missing" | "corrupt" | "otherKey";
  /** It names the object. */
  readonly text: string;
  /** It fits any object with the same damage, after "is" or "are". */
  readonly state: string;
}

export class UnusableObject extends CommandError {
  readonly kind: Damage["kind"];
  readonly state: string;

  constructor(name: string, kind: Damage["kind"], state: string, options?: ErrorOptions) {
    super(`${name} is ${state}`, exitCodes.damaged, options);
    this.kind = kind;
    this.state = state;
  }
}

/** A reader may have wrapped the error. Whatever has failed only in a reader is corrupt. */
export function damageOf(error: Error): Damage {
  let cause: unknown = error;
  while (cause instanceof Error && !(cause instanceof UnusableObject)) cause = cause.cause;
  return cause instanceof UnusableObject && cause.kind !== "corrupt"
    ? { kind: cause.kind, text: error.message, state: cause.state }
    : { kind: "corrupt", text: error.message, state: "corrupt" };
}

/** The field of a gap that this damage has caused. */
export function keyFieldOf(damage: Partial<Damage> | undefined): { readonly hasOtherKey?: true } {
  return damage?.kind === "otherKey" ? { hasOtherKey: true } : {};
}
