import { wrong } from "../check-arguments.ts";
import { LazyResult, lazyVariants } from "../driver/commands/lazy-result.ts";
import type { AppliedEntry, StateMachine } from "../state-machine.ts";
import { copyPlain } from "./copy-plain.ts";
import { checkLoaded } from "./loading.ts";
import { namingMissingKeys } from "./missing-keys.ts";
import { decodeState, encodeState } from "./state-codec.ts";

/** All that a first state machine needs. */
export interface MachineDefinition<State extends object, Command, Result> {
  /**
   * The state before the first command, of which each machine gets a copy. A state may hold plain objects, arrays, maps,
   * sets, dates, bytes and all primitives but symbols. A snapshot replaces all of it, so a later release adds a field
   * inside `apply`, with `state.field ??= …`.
   */
  readonly initial: State;
  /**
   * Changes the state in place, and returns the command's result. The caller gets a copy of a result that is plain data. It must
   * be deterministic, as `StateMachine` explains.
   */
  apply(state: State, entry: AppliedEntry<Command>): Result;
}

/** A machine that makes its own snapshots. */
export interface PlainMachine<State, Command, Result> extends StateMachine<Command, Result> {
  /**
   * Only `apply` may change it. A snapshot from the leader replaces it, so read it from here each time. After `RaftStore.open`,
   * it throws until the node is ready, or one of its calls such as `readBarrier` has shown that it has caught up.
   */
  readonly state: State;
}

/**
 * Makes a state machine from an initial state and `apply`. Its snapshot writes the whole state in one go, so implement
 * `StateMachine` yourself if that pause would be too long. The state must fit into one string, of about 500 MB.
 *
 * @throws TypeError that names a part of the state which cannot be saved, such as a function or an instance of a class.
 * The machine's `snapshot` throws the same.
 */
export function createMachine<State extends object, Command, Result>(
  definition: MachineDefinition<State, Command, Result>,
): PlainMachine<State, Command, Result> {
  if (typeof definition?.apply !== "function" || typeof definition === "function")
    throw wrong("the argument of createMachine", "one object, { initial, apply }", definition);
  const { initial } = definition;
  if (typeof initial !== "object" || initial === null)
    throw wrong("initial", "an object that apply can change, such as { count: 0 }", initial);
  let state = decodeState(encodeState(initial)) as State;
  const initialKeys = Symbol.iterator in initial ? [] : Object.keys(initial);
  const run = (entry: AppliedEntry<Command>): Result => {
    try {
      return definition.apply(state, entry);
    } catch (error) {
      throw namingMissingKeys(
        error,
        initialKeys.filter((key) => !Object.hasOwn(state, key)),
      );
    }
  };
  // A caller reads the result after later commands of the same batch, which may change the part of the state that it is.
  const apply = (entry: AppliedEntry<Command>): Result => copyPlain(run(entry));
  lazyVariants.set(apply, (entry) => {
    const result = run(entry);
    // The driver must see a promise, to reject it.
    return typeof result !== "object" || result instanceof Promise
      ? result
      : new LazyResult(() => copyPlain(result));
  });
  return {
    get state() {
      checkLoaded(this);
      return state;
    },
    apply,
    snapshot() {
      const text = encodeState(state);
      return {
        async *encode() {
          yield Buffer.from(text);
        },
      };
    },
    async restore(chunks) {
      const copies = await Array.fromAsync(chunks, (chunk) => Buffer.from(chunk));
      state = decodeState(Buffer.concat(copies).toString()) as State;
    },
  };
}
