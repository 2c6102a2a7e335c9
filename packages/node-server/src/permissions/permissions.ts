// Where every part of a node asks server-kit's table of conditions. No answer is cached.
import { refusalOf, type Situation } from "@quorumbook/server-kit";
import { ProblemError, type Refusal } from "../contract/problem-codes.ts";
import { LOG_REFUSALS } from "../replication/log/log-refusals.ts";
import { NODE_CONDITIONS, type NodeAction, type NodeCondition, type Watchers } from "./node-conditions.ts";

export class Permissions implements Situation<NodeCondition> {
  readonly #node: () => Watchers | undefined;

  /** @param node returns undefined until the node is put together, and every action is refused until then */
  constructor(node: () => Watchers | undefined) {
    this.#node = node;
  }

  /** Returns the condition that refuses the action now. */
  refusal(action: NodeAction): NodeCondition | undefined {
    return this.#node() === undefined ? "unopened" : refusalOf(action, this);
  }

  allows(action: NodeAction): boolean {
    return this.refusal(action) === undefined;
  }

  /** Admits a request. @throws ProblemError */
  require(action: NodeAction): void {
    const condition = this.refusal(action);
    if (condition === undefined) return;
    if (condition === "fenced") this.#node()?.succession.noteRefusedWrite();
    throw new ProblemError(this.explain(condition));
  }

  /** Words a condition that holds now. */
  explain(condition: NodeCondition): Refusal {
    const node = this.#node();
    return node === undefined ? LOG_REFUSALS.no_leader : NODE_CONDITIONS[condition].refusal(node);
  }

  /** For reports. To decide whether something may happen, ask for its action. */
  has(condition: NodeCondition): boolean {
    const node = this.#node();
    return node !== undefined && NODE_CONDITIONS[condition].holds(node);
  }

  hasCashier(): boolean {
    return this.#node()?.machine.book.rules().payments === "cashier";
  }

  isLifted(): boolean {
    return this.#node()?.succession.liftedUntil !== undefined;
  }
}
