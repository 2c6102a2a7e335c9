import type { AppliedEntry, SnapshotView, StateMachine } from "quorumbook/raft-store";

/**
 * `client` and `seq` identify a command, so a client that got no answer can safely send it again. A client sends one command
 * at a time, each with a higher `seq`. If it forgets its `seq`, as in a restart, it takes a new name.
 */
export type KvCommand = { readonly client: string; readonly seq: number } & (
  | { readonly type: "put"; readonly key: string; readonly value: string }
  | { readonly type: "delete"; readonly key: string }
  | {
      readonly type: "compare-and-set";
      readonly key: string;
      readonly expected: string | null;
      readonly value: string;
    }
);

export interface KvResult {
  readonly done: boolean;
  /** The previous value. */
  readonly before: string | null;
  /** The client has sent a later command since. This copy did nothing, and the result of an earlier copy is forgotten. */
  readonly isOutdated?: true;
}

/** Stores keys and values, and each client's last command with its answer. It is deterministic. */
export class KvMachine implements StateMachine<KvCommand, KvResult> {
  #values = new Map<string, string>();
  #answered = new Map<string, { readonly seq: number; readonly result: KvResult }>();

  get(key: string): string | undefined {
    return this.#values.get(key);
  }

  apply({ command }: AppliedEntry<KvCommand>): KvResult {
    const answered = this.#answered.get(command.client);
    if (answered?.seq === command.seq) return answered.result;
    // A copy whose outcome was unknown may arrive after its retry, and after later commands.
    if (answered !== undefined && command.seq < answered.seq)
      return { done: false, before: null, isOutdated: true };
    const result = this.#perform(command);
    this.#answered.set(command.client, { seq: command.seq, result });
    return result;
  }

  /** Encodes at once, because the state is small. Copy a large state here, and encode it in the background. */
  snapshot(): SnapshotView {
    const state = JSON.stringify({ values: [...this.#values], answered: [...this.#answered] });
    return {
      async *encode() {
        yield Buffer.from(state);
      },
    };
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const state = JSON.parse(Buffer.concat(await Array.fromAsync(chunks)).toString());
    this.#values = new Map(state.values);
    this.#answered = new Map(state.answered);
  }

  #perform(command: KvCommand): KvResult {
    const before = this.#values.get(command.key) ?? null;
    switch (command.type) {
      case "put":
        this.#values.set(command.key, command.value);
        return { done: true, before };
      case "delete":
        return { done: this.#values.delete(command.key), before };
      case "compare-and-set":
        if (before === command.expected) this.#values.set(command.key, command.value);
        return { done: before === command.expected, before };
      default:
        return command satisfies never;
    }
  }
}
