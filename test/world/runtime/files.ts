// The synchronous calls of `fs`. Files are real, but each host has a root of its own, and /mnt has the shared volumes.
// A kill keeps all that was written. A power cut keeps what was flushed, so each call tells the cache of its disk.
import { randomUUID } from "node:crypto";
import { EventEmitter } from "node:events";
import fs from "node:fs";
import { dirname, resolve } from "node:path";
import sqlite from "node:sqlite";
import { fileURLToPath } from "node:url";
import { HOME } from "./host.ts";
import { type AnyFunction, functionOf, replace, systemError } from "./replace.ts";
import type { Volume } from "./volume.ts";
import { after, current, really, running, world } from "./world.ts";
import type { WriteCache } from "./write-cache.ts";

interface Place {
  readonly volume: Volume;
  /** Where the process sees that volume. */
  readonly mountPoint: string;
  readonly real: string;
}

const CHECKOUT = resolve(import.meta.dirname, "../../..");
const { O_CREAT, O_DIRECT, O_DSYNC, O_SYNC, O_TRUNC } = fs.constants;
const WITH_TWO_PATHS = new Set(["copyFile", "cp", "link", "rename", "symlink"]);
const WRITING = new Set(["appendFile", "copyFile", "cp", "write", "writeFile", "writev"]);
const NAMING = new Set(["link", "mkdir", "rename", "rm", "rmdir", "unlink"]);
const REMOVING = new Set(["rename", "rm", "rmdir", "unlink"]);
const CHANGING = new Set([...WRITING, ...NAMING, "fsync", "fdatasync", "ftruncate", "truncate"]);

const descriptors = new Map<number, Place & { readonly isSynced: boolean }>();
const watchers = new Map<() => void, string>();

/** Finds a path or a descriptor of the running process. */
export function placeOf(file: unknown): Place {
  const own = { volume: running().host.disk, mountPoint: "" };
  if (typeof file === "number") return descriptors.get(file) ?? { ...own, real: "" };
  const path = resolve(HOME, file instanceof URL ? fileURLToPath(file) : String(file));
  if (path.startsWith(`${CHECKOUT}/`)) return { ...own, real: path };
  const [mountPoint = "", name = ""] = /^\/mnt\/([^/]+)/.exec(path) ?? [];
  const volume = world.mounts.get(name);
  if (volume === undefined) return { ...own, real: own.volume.root + path };
  return { volume, mountPoint, real: volume.root + path.slice(mountPoint.length) };
}

/** Lets a child write to a file that its parent has opened. */
export function appenderTo(descriptor: number): (bytes: Buffer) => void {
  const { real, volume } = placeOf(descriptor);
  return (bytes) =>
    really(() => {
      volume.cache?.willWrite(real);
      fs.appendFileSync(real, bytes);
    });
}

function call(name: string, real: AnyFunction, args: unknown[]): unknown {
  const { isDead, resources, host } = running();
  const [file] = args;
  if (isDead || (typeof file === "number" && !resources.has(file))) throw systemError("EBADF", name);
  const places = args.slice(0, WITH_TWO_PATHS.has(name) ? 2 : 1).map(placeOf);
  const place = places.at(-1)!;
  const { state } = place.volume;
  if (state === "fails" && name === "exists") return false;
  const subject = typeof file === "string" ? file : "";
  if (state === "fails" && name !== "close") throw systemError("EIO", name, subject);
  if (name !== "close" && name !== "exists" && place.volume.failsNow?.())
    throw systemError("EIO", name, subject);
  if (state === "is full" && WRITING.has(name)) throw systemError("ENOSPC", name, subject);
  if (typeof file !== "number") args.splice(0, places.length, ...places.map((one) => one.real));
  const fuse = CHANGING.has(name) && place.volume === host.disk ? host.fuse : undefined;
  const isLast = fuse !== undefined && --fuse.left === 0;
  const result = really(() => {
    try {
      const { cache } = place.volume;
      const target = typeof file === "number" ? file : place.real;
      const answer = cache ? cached(cache, { name, args, target, isLast }, real) : real(...args);
      if (WRITING.has(name)) touch(place.real, host.clock);
      if (NAMING.has(name) || name === "writeFile") touch(dirname(place.real), host.clock);
      return name === "readFile" ? answer : asSeenAt(place, answer);
    } catch (error) {
      if (isLast) fuse.left++;
      throw asSeenAt(place, error);
    }
  });
  if (!isLast) return result;
  fuse.blow();
  throw systemError("EBADF", name);
}

interface Call {
  readonly name: string;
  /** With real paths. */
  readonly args: unknown[];
  /** The file that it changes. */
  readonly target: string | number;
  /** The power fails before it has flushed anything. */
  readonly isLast: boolean;
}

/** Makes the call, and tells the cache what it changes and what it flushes. */
function cached(cache: WriteCache, { name, args, target, isLast }: Call, real: AnyFunction): unknown {
  const make = (): unknown => real(...args);
  if (name === "fsync" || name === "fdatasync") return isLast ? undefined : cache.flush(target);
  if (typeof target === "number") {
    const isSynced = descriptors.get(target)?.isSynced === true && !isLast;
    if (name === "ftruncate" || (WRITING.has(name) && !isSynced)) cache.willWrite(target);
    const result = make();
    if (WRITING.has(name) && isSynced) cache.flush(target);
    return result;
  }
  if (REMOVING.has(name)) return cache.replace(target, name === "rename" ? String(args[0]) : undefined, make);
  if (name === "mkdir" || name === "link" || name === "cp") return cache.create(target, make);
  if (name === "truncate") cache.willWrite(target);
  if (name !== "open" && !WRITING.has(name)) return make();
  const options = args[2] as { readonly flag?: string; readonly flush?: boolean } | undefined;
  const flags = name === "open" ? args[1] : (options?.flag ?? (name === "appendFile" ? "a" : "w"));
  if (!has(flags, O_CREAT, /[wa]/)) return make();
  const isNew = !fs.existsSync(target);
  const empties = !isNew && has(flags, O_TRUNC, /^w\+?$/);
  // The journal takes the new length at once, and the bytes follow when they may.
  if (empties) fs.truncateSync(target);
  if (!isNew && name !== "open") cache.willWrite(target);
  const result = cache.create(target, make);
  if (isNew && name !== "open") cache.willWrite(target, Buffer.alloc(0));
  if (options?.flush === true && !isLast) cache.flush(target);
  return result;
}

function has(flags: unknown, bit: number, letters: RegExp): boolean {
  return typeof flags === "number" ? (flags & bit) !== 0 : letters.test(String(flags));
}

function touch(real: string, time: number): void {
  if (fs.existsSync(real)) fs.utimesSync(real, time / 1_000, time / 1_000);
  for (const [tell, folder] of watchers) if (folder === real) tell();
}

/** Takes the real folder and device out of a result or an error. */
function asSeenAt(place: Place, value: unknown): unknown {
  if (typeof value === "string") return value.replaceAll(place.volume.root, place.mountPoint);
  if (Array.isArray(value)) return value.map((item) => asSeenAt(place, item));
  if (typeof value !== "object" || value === null) return value;
  if ("dev" in value) value.dev = place.volume.device;
  for (const key of value instanceof Error ? ["message", "path", "dest"] : ["parentPath"])
    if (key in value) Reflect.set(value, key, asSeenAt(place, Reflect.get(value, key)));
  return value;
}

/** The files of /proc that the product reads. */
function fromKernel(path: unknown): string | undefined {
  if (typeof path !== "string" || !path.startsWith("/proc/")) return undefined;
  if (path.endsWith("/boot_id")) return running().host.name;
  const child = path === "/proc/self/stat" ? running().child : world.children.get(Number(path.split("/")[2]));
  return child?.process.isDead === false && child.process.host === running().host
    ? `${child.pid} (node) S${" 1".repeat(30)}`
    : undefined;
}

const { globSync } = fs;
for (const key of Object.keys(fs).filter((one) => one.endsWith("Sync"))) {
  const [name, real] = [key.slice(0, -"Sync".length), functionOf(fs, key)];
  replace(fs, { [key]: (...args: unknown[]) => call(name, real, args) });
}

const placed = { ...fs };
replace(fs, {
  openSync(path: string, flags: string | number = "r", mode?: number) {
    const plain = typeof flags === "number" ? flags & ~(O_SYNC | O_DIRECT) : flags;
    const descriptor = placed.openSync(path, plain, mode);
    const [place, now] = [placeOf(path), Date.now()];
    descriptors.set(descriptor, { ...place, isSynced: has(flags, O_DSYNC, /s/) });
    running().resources.set(descriptor, () => fs.closeSync(descriptor));
    if (has(flags, O_CREAT, /[wa]/))
      for (const real of [place.real, dirname(place.real)]) really(() => touch(real, now));
    return descriptor;
  },
  closeSync(descriptor: number) {
    placed.closeSync(descriptor);
    running().resources.delete(descriptor);
  },
  writeSync(descriptor: number, data: string, ...rest: []) {
    if (descriptor > 2) return placed.writeSync(descriptor, data, ...rest);
    process[descriptor === 1 ? "stdout" : "stderr"].write(data);
    return Buffer.byteLength(data);
  },
  existsSync: (path: string) => fromKernel(path) !== undefined || placed.existsSync(path),
  readFileSync: (path: string, options: BufferEncoding) =>
    fromKernel(path) ?? placed.readFileSync(path, options),
  globSync: (pattern: string, options: { cwd?: string } = {}) =>
    call("glob", (cwd) => globSync(pattern, { ...options, cwd: String(cwd) }), [options.cwd ?? HOME]),
  mkdtempSync(prefix: string) {
    const path = prefix + randomUUID().slice(0, 6);
    fs.mkdirSync(path, 0o700);
    return path;
  },
  statfsSync(path: string) {
    fs.accessSync(path);
    const free = placeOf(path).volume.state === "is full" ? 0 : 2e7;
    return { bsize: 4_096, blocks: 3e7, bfree: free, bavail: free };
  },
  watch(folder: string, _options: unknown, onChange: () => void) {
    const owner = running();
    const tell = (): void => void after(1, onChange, owner);
    const close = (): void => void watchers.delete(tell);
    watchers.set(tell, placeOf(folder).real);
    owner.resources.set(tell, close);
    return Object.assign(new EventEmitter(), { close });
  },
});

export class DatabaseSync extends sqlite.DatabaseSync {
  constructor(path: fs.PathLike, options: sqlite.DatabaseSyncOptions = {}) {
    super(current === undefined || path === ":memory:" ? path : placeOf(path).real, options);
    // SQLite flushes by itself, and the world does not see its calls.
    const place = current && placeOf(path);
    really(() => place?.volume.cache?.flush(place.real));
    current?.resources.set(this, () => void (this.isOpen && this.close()));
  }
}
