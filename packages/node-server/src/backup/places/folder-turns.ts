// Node has few threads for all files, and the log needs them. A call to a folder that hangs keeps its thread, however long
// ago its caller has given up. So all calls of a process to outside folders take turns here, whichever part has made them.
//
// One thread serves the backup folder, and a second all others: former backup folders, and those that `settings set`
// tests. For a former folder, a restart without an unmount does not help, because the book tries again to leave its
// note there.
import { exitAtOnce } from "@quorumbook/raft-store/platform";
import { FOLDER_THREADS } from "@quorumbook/server-kit";
import { PlaceError } from "./port.ts";

/** Behind a call that has taken so long, others are refused instead of piling up. */
const HANGS_MS = 20_000;
/** The caller of that call is then let go too, and with it the memory of a node that has stopped since. */
const GIVE_UP_MS = 60_000;
/** At its exit, a process does not wait for a call that has taken so long. */
const SLOW_MS = 100;

interface Turn {
  readonly folder: string;
  readonly begin: () => void;
  /** Without it, the call waits for as long as it takes. */
  readonly refuse: ((error: Error) => void) | undefined;
}

interface Call {
  readonly since: number;
  hangs: boolean;
}

export class FolderTurns {
  /** The call that each folder is serving. */
  readonly #calls = new Map<string, Call>();
  #waiting: Turn[] = [];
  #own: string | undefined;
  #isExitGuarded = false;

  /** From now on the other folders share one thread, so that none of them can hold up this store. */
  keepThreadFor(store: string | undefined): void {
    this.#own = store;
    this.#advance();
  }

  /**
   * Makes the call once its folder has answered all earlier ones, and a thread is free.
   *
   * @param undo gets the result if it comes too late, for example to close a file
   * @throws PlaceError if this folder hangs, or others that hang have the threads
   */
  run<Result>(folder: string, call: () => Promise<Result>, undo?: (late: Result) => void): Promise<Result> {
    const { promise, resolve, reject } = Promise.withResolvers<Result>();
    const caller: Caller<Result> = { waits: { resolve, reject }, undo };
    this.#enqueue({ folder, begin: () => this.#begin(folder, call, caller), refuse: reject });
    return promise;
  }

  /** The same for a call that gives something back, such as a descriptor. It is never refused, and nobody waits for it. */
  runAnyway(folder: string, call: () => Promise<unknown>): void {
    this.#enqueue({ folder, begin: () => this.#begin(folder, call, {}), refuse: undefined });
  }

  #enqueue(turn: Turn): void {
    this.#waiting.push(turn);
    this.#advance();
  }

  #advance(): void {
    this.#waiting = this.#waiting.filter(({ folder, begin, refuse }) => {
      const blockers = this.#blockersOf(folder);
      if (blockers.length === 0) begin();
      else if (refuse !== undefined && blockers.every((one) => this.#calls.get(one)?.hangs))
        refuse(hanging(folder, blockers));
      else return true;
      return false;
    });
  }

  /** A call to this folder can begin once one of these has answered. */
  #blockersOf(folder: string): string[] {
    const busy = [...this.#calls.keys()];
    if (busy.includes(folder)) return [folder];
    const others = busy.filter((one) => one !== this.#own);
    if (this.#own !== undefined && folder !== this.#own && others.length > 0) return others;
    return busy.length < FOLDER_THREADS ? [] : busy;
  }

  #begin<Result>(folder: string, call: () => Promise<Result>, caller: Caller<Result>): void {
    const running: Call = { since: performance.now(), hangs: false };
    this.#calls.set(folder, running);
    this.#guardExit();
    const giveUp = (): void => {
      caller.waits?.reject(hanging(folder, [folder]));
      caller.waits = undefined;
    };
    let timer = setTimeout(() => {
      running.hangs = true;
      this.#advance();
      timer = setTimeout(giveUp, GIVE_UP_MS - HANGS_MS).unref();
    }, HANGS_MS).unref();
    void call()
      .then(
        (result) => (caller.waits?.resolve ?? caller.undo)?.(result),
        (error: unknown) => caller.waits?.reject(error),
      )
      .finally(() => {
        clearTimeout(timer);
        this.#calls.delete(folder);
        this.#advance();
      });
  }

  /** Node waits for its threads before it exits. */
  #guardExit(): void {
    if (this.#isExitGuarded) return;
    this.#isExitGuarded = true;
    process.on(
      "exit",
      (code) =>
        [...this.#calls.values()].some(({ since }) => performance.now() - since > SLOW_MS) &&
        exitAtOnce(code),
    );
  }
}

interface Caller<Result> {
  waits?:
    | { readonly resolve: (result: Result) => void; readonly reject: (error: unknown) => void }
    | undefined;
  readonly undo?: ((late: Result) => void) | undefined;
}

function hanging(folder: string, blockers: readonly string[]): PlaceError {
  return new PlaceError(
    blockers.includes(folder)
      ? `${folder} does not respond`
      : `${folder} cannot be used while a call to ${blockers.join(" and ")} hangs. Bring that back, or unmount it and restart the book on this machine`,
  );
}

export const folderTurns = new FolderTurns();
