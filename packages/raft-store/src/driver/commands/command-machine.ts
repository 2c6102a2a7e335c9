import { whyNoSnapshots } from "../../check-arguments.ts";
import type { Entry } from "../../core/entry.ts";
import type { Run } from "../../core/run.ts";
import type { AppliedEntry, CommandCodec, SnapshotView, StateMachine } from "../../state-machine.ts";
import type { SetAsideOptions } from "../../set-aside.ts";
import type { NodeSetAside } from "../aside/obeying-machine.ts";
import { lazyVariants } from "./lazy-result.ts";
import { PredecodedCommands } from "./predecoded-commands.ts";
import type { NodeMachine } from "./replica.ts";
import { RaftError } from "../../errors.ts";

/** Adapts a machine that applies commands to the driver, which applies encoded entries. */
export function commandMachine<Command, Result>(
  machine: StateMachine<Command, Result>,
  codec: CommandCodec<Command>,
): NodeMachine {
  const ahead = new PredecodedCommands(codec);
  const apply = (entry: Entry, version: number): unknown => {
    const { index, term, at } = entry;
    try {
      const applied = { index, term, at, command: ahead.take(entry), version };
      const lazy = lazyVariants.get(Reflect.get(machine, "apply"));
      return synchronous("apply", lazy ? lazy(applied as AppliedEntry<never>) : machine.apply(applied));
    } catch (error) {
      throw namingEntry(error, index);
    }
  };
  return {
    apply,
    ...(machine.applyRun !== undefined && {
      applyRuns: (runs: readonly Run[], version: number) => {
        const { index, term, at } = runs[0] as Run;
        const commands: Command[] = [];
        try {
          for (const run of runs) {
            for (let offset = 0; offset < run.length; offset++)
              commands.push(codec.decode(run.dataAt(offset)));
          }
        } catch (error) {
          throw namingEntry(error, index + commands.length);
        }
        const results = synchronous(
          "applyRun",
          machine.applyRun?.({ index, term, at, version, commands }) ?? [],
        );
        if (results.length !== commands.length)
          throw new Error(`applyRun returned ${results.length} results for ${commands.length} commands`);
        return results;
      },
    }),
    ...(machine.expect !== undefined && {
      expect: (entries: readonly Entry[]) => machine.expect?.(ahead.decode(entries)),
    }),
    snapshot() {
      const lack = whyNoSnapshots(machine);
      if (lack !== undefined) throw new TypeError(lack);
      return checkedView(machine.snapshot());
    },
    restore: (chunks) => machine.restore(chunks),
    onVersion: (version) => machine.onVersion?.(version),
    ...(machine.digest !== undefined && { stateDigest: machine.digest.bind(machine) }),
  };
}

/** Adapts the option `setAside` in the same way. It returns the codec for the machine, whose errors it then recognises. */
export function commandSetAside<Command, Result>(
  options: SetAsideOptions<Command, Result>,
  codec: CommandCodec<Command>,
): { readonly setAside: NodeSetAside; readonly codec: CommandCodec<Command> } {
  const { release, fromVersion, perHourMax, keepsVote } = options;
  let unreadable: unknown;
  const decode = (bytes: Uint8Array): Command => {
    try {
      return codec.decode(bytes);
    } catch (error) {
      throw (unreadable = error);
    }
  };
  return {
    codec: { encode: (command) => codec.encode(command), decode },
    setAside: {
      release,
      ...(fromVersion !== undefined && { fromVersion }),
      ...(perHourMax !== undefined && { perHourMax }),
      keepsVote: keepsVote === true,
      // A command that cannot be read cannot be set aside either.
      subjectOf: (error) => (error === unreadable ? undefined : options.subjectOf(error)),
      apply({ index, term, at, data }, version, subject) {
        try {
          const entry = { index, term, at, command: codec.decode(data), version };
          return synchronous("setAside.apply", options.apply(entry, subject));
        } catch (error) {
          throw namingEntry(error, index);
        }
      },
      reset: () => options.reset(),
      resume: () => options.resume?.(),
    },
  };
}

/** A chunk of text would be written as other bytes, and nobody would know before the next start. */
function checkedView(view: SnapshotView): SnapshotView {
  if (typeof (view as Partial<SnapshotView> | undefined)?.encode !== "function") {
    const remedy = view instanceof Promise ? "remove async from it, and return" : "return";
    throw new TypeError(
      `the machine's snapshot gave no view: ${remedy} { async *encode() { yield bytes; } }`,
    );
  }
  return {
    async *encode() {
      const chunks: Partial<AsyncIterable<unknown> & Iterable<unknown>> | undefined = view.encode();
      if (chunks?.[Symbol.asyncIterator] === undefined && chunks?.[Symbol.iterator] === undefined)
        throw new TypeError(
          "a snapshot's encode must be a generator: write async *encode() { yield bytes; }",
        );
      for await (const chunk of chunks as AsyncIterable<unknown>) {
        if (chunk instanceof Uint8Array) yield chunk;
        else
          throw new TypeError(
            `a snapshot's encode gave a ${typeof chunk}: it must yield bytes, such as Buffer.from(text)`,
          );
      }
    },
    ...(view.verify !== undefined && { verify: view.verify.bind(view) }),
  };
}

/** Adds the index to the message. The error keeps its class and code, by which callers recognise it. */
function namingEntry(error: unknown, index: number): unknown {
  const words = ` (entry ${index} cannot be applied)`;
  if (error instanceof Error && !error.message.endsWith(words))
    Reflect.set(error, "message", error.message + words);
  return error;
}

/** Promises settle in another order on each replica, so the replicas would differ. */
function synchronous<Result>(method: string, result: Result): Result {
  if (!(result instanceof Promise)) return result;
  result.catch(() => undefined);
  throw new RaftError(
    "RAFT_MACHINE_FAILED",
    `the machine's ${method} returned a promise. It must finish before it returns: remove async and await from it`,
  );
}
