// `process`, `os` and `child_process` as a simulated process sees them. No real program can be started.
import childProcess, { type SpawnOptions } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { createRequire } from "node:module";
import os from "node:os";
import { text } from "node:stream/consumers";
import { format, promisify } from "node:util";
import type * as Inside from "../build/inside.ts";
import { count } from "../counters.ts";
import { appenderTo, DatabaseSync } from "./files.ts";
import { HOME } from "./host.ts";
import { Child, Process, type Start } from "./process.ts";
import { type AnyFunction, functionOf, replace, systemError } from "./replace.ts";
import { after, current, really, running, world } from "./world.ts";

/** It unwinds the stack of a process that has ended. */
const ENDED = new Error("this process has ended");

const load = (from: string, name: string): unknown => really(() => createRequire(from)(name));

export function product(): typeof Inside {
  return load(import.meta.url, `${world.options.release}/dist/inside.js`) as typeof Inside;
}

/** What Node does with these arguments. Its own flags are ignored. */
export function nodeProgram(args: readonly string[]): Start {
  if (args[0] === "--eval")
    return {
      argv: [process.execPath],
      main: () => running().exit(Number(/^process\.exit\((\d+)\)$/.exec(args[1] ?? "")![1])),
    };
  const [file = "", ...words] = args.slice(args.findIndex((word) => !word.startsWith("-")));
  return {
    argv: [process.execPath, file, ...words],
    main: () => (load(import.meta.url, file) as { simulatedMain(): Promise<void> }).simulatedMain(),
  };
}

// build/plugin.ts makes the product use these.
Reflect.set(globalThis, "simulated", {
  DatabaseSync,
  load: async (from: string, name: string) => load(from, name),
  get process() {
    return running();
  },
  get limits() {
    return world.limits;
  },
  get observer() {
    return world.observer;
  },
  count,
  /** Stands for what a module makes once, and gives each process one of its own. */
  own(name: string, make: () => object) {
    const own = (): object => {
      if (!running().own.has(name)) running().own.set(name, make());
      return running().own.get(name) as object;
    };
    return new Proxy(
      {},
      {
        get(_, field: string): unknown {
          const value: unknown = Reflect.get(own(), field);
          return typeof value === "function" ? functionOf(own(), field).bind(own()) : value;
        },
        set: (_, field, value) => Reflect.set(own(), field, value),
      },
    );
  },
  planted(name: string) {
    if (!world.options.plants.has(name)) return false;
    world.reached.set(name, (world.reached.get(name) ?? 0) + 1);
    return true;
  },
  get bug() {
    return current?.host.bug;
  },
});

for (const event of ["uncaughtException", "unhandledRejection"]) {
  process.on(event, (error: unknown) => {
    const owner = current;
    if (owner === undefined) throw error;
    after(0, () => owner.crash(error));
  });
}

for (const name of ["env", "argv", "execArgv", "pid", "stdin", "stdout", "stderr"] as const) {
  const real = process[name];
  Object.defineProperty(process, name, { get: () => current?.[name] ?? real });
}
for (const name of ["on", "once", "off", "removeListener"]) {
  const real = functionOf(EventEmitter.prototype, name);
  replace(process, { [name]: (...args: unknown[]) => real.apply(running().events, args) });
}
replace(process, {
  cwd: () => HOME,
  // Node gives most warnings only once, so they would set the first world apart.
  emitWarning: () => undefined,
  exit(code?: number) {
    const exitCode = code ?? running().exitCode ?? 0;
    running().events.emit("exit", exitCode);
    running().exit(exitCode);
    throw ENDED;
  },
  execve(_file: string, [, ...args]: string[], env: NodeJS.ProcessEnv) {
    const { host, child, isDead } = running();
    running().release();
    if (!isDead) child.process = new Process(host, child, { ...nodeProgram(args), env });
    throw ENDED;
  },
  kill(pid: number, signal?: NodeJS.Signals) {
    const child = world.children.get(pid);
    if (running().isDead || child?.process.host !== running().host || !child.kill(signal))
      throw systemError("ESRCH", "kill");
  },
});
replace(console, {
  log: (...args: unknown[]) => process.stdout.write(`${format(...args)}\n`),
  error: (...args: unknown[]) => process.stderr.write(`${format(...args)}\n`),
});
replace(os, {
  tmpdir: () => "/tmp",
  homedir: () => HOME,
  hostname: () => running().host.name,
  networkInterfaces: () => ({ eth0: [{ address: running().host.address, family: "IPv4", internal: false }] }),
});

function spawn(
  file: string,
  args: string[],
  { env = process.env, stdio, timeout }: SpawnOptions = {},
): EventEmitter {
  const { host, isDead } = running();
  const main = host.programs.get(file);
  const start = file === process.execPath ? nodeProgram(args) : main && { main, argv: [file, ...args] };
  if (start === undefined || isDead) {
    const missing = new EventEmitter();
    after(0, () => missing.emit("error", systemError("ENOENT", "spawn", file)));
    return missing;
  }
  const log = typeof stdio?.[1] === "number" ? appenderTo(stdio[1]) : undefined;
  const child = new Child(host, { ...start, env, log });
  if (timeout) after(timeout, () => child.kill());
  return child;
}

async function execFile(file: string, args: string[], options?: SpawnOptions) {
  const child = spawn(file, args, options);
  const output = child instanceof Child ? [text(child.stdout), text(child.stderr)] : [];
  const [code] = (await once(child, "close")) as [number | null];
  const [stdout, stderr] = await Promise.all(output);
  if (code !== 0) throw Object.assign(new Error(`Command failed: ${stderr}`), { code, stdout, stderr });
  return { stdout, stderr };
}

replace(childProcess, {
  spawn,
  execFile: Object.assign(
    (file: string, args: string[], options: SpawnOptions, done: AnyFunction) =>
      void execFile(file, args, options).then(
        ({ stdout, stderr }) => process.nextTick(done, null, stdout, stderr),
        (error: unknown) => process.nextTick(done, error, "", ""),
      ),
    { [promisify.custom]: execFile },
  ),
  spawnSync: (file: string) => ({ error: systemError("ENOENT", "spawnSync", file), status: null }),
  execFileSync(file: string) {
    throw systemError("ENOENT", "spawnSync", file);
  },
});
