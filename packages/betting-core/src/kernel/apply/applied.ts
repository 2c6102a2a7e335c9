// What `apply` returns, as far as the kernel knows it. The types of the whole book name the fields of each answer.

import { invariant } from "../base/errors.ts";
import { firstAnswer } from "../base/first-answer.ts";
import { rejected, type RejectedOutcome } from "../base/rejected.ts";
import type { Rejection } from "../base/rejections.ts";
import type { LogIndex } from "../base/units.ts";
import type { AnyEvent } from "../events.ts";
import type { KernelState } from "../state.ts";
import type { AnyCommand } from "./declaration.ts";

export type AnyOutcome = RejectedOutcome | { readonly status: "accepted" | "waiting"; readonly type: string };

export interface AnyApplied<Outcome = AnyOutcome, Event = AnyEvent> {
  readonly outcome: Outcome;
  /** Whether the outcome is that of an earlier command with the same key. Then there are no events. */
  readonly replayed: boolean;
  /** The log index of the entry that decided. */
  readonly commandIndex: LogIndex;
  readonly events: readonly Event[];
}

const NO_EVENTS: readonly never[] = [];

export function refused({ index }: KernelState, rejection: Rejection): AnyApplied<RejectedOutcome, never> {
  return { outcome: rejected(rejection), replayed: false, commandIndex: index, events: NO_EVENTS };
}

export function accepted({ type }: AnyCommand, answer: object): AnyOutcome {
  return { status: "accepted", type, ...answer };
}

/** The answer to the request of that entry, which still waits for its decision. */
export function stillWaiting(state: KernelState, index: number): AnyOutcome {
  const outcome = firstAnswer(state.hooks.answerWaiting, (hook) => hook(state, index));
  invariant(outcome !== undefined, () => `no request of entry ${index} waits`);
  return outcome;
}
