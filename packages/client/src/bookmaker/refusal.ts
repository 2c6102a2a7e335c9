import { brandError } from "../brand-error.ts";
import type { Answer } from "../http-client.ts";
import { leavesOutcomeOpen, type Problem } from "../problem.ts";
import { decideWrite } from "../decide-write.ts";

/** The server has refused a call of `RemoteBookmaker`. */
export class Refusal extends Error {
  override readonly name = "Refusal";
  /** The code is stable, and the message is not. The book's own codes are the same as in betting-core. */
  readonly code: string;
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(problem.detail);
    this.code = problem.code;
    this.problem = problem;
  }

  static {
    brandError(this, "Refusal");
  }
}

/** A refusal that needs no answer from the server. */
export function refusal(code: string, detail: string): Refusal {
  return new Refusal({ code, detail, status: 0, facts: {} });
}

/** The value of a read. A server that did not answer has refused nothing, so that is a plain error. */
export function valueOf<Value>(answer: Answer<Value>): Value {
  if (answer.ok) return answer.value;
  const { problem } = answer;
  throw leavesOutcomeOpen(problem) ? new Error(problem.detail, { cause: problem }) : new Refusal(problem);
}

/** Repeats a write under one key until it is accepted or refused. */
export async function written<Value>(
  send: (key: string) => Promise<Answer<Value>>,
  ownKey?: string,
): Promise<Value> {
  const decision = await decideWrite(send, { key: ownKey });
  if (decision.type === "accepted") return decision.value;
  const { problem, key } = decision;
  // The local bookmaker refuses a conflict too, and its code says that the first call may stand.
  if (decision.type === "refused" || problem.code === "idempotency_conflict") throw new Refusal(problem);
  throw new Error(`The request with the key "${key}" may have taken effect. ${problem.detail}`, {
    cause: problem,
  });
}
