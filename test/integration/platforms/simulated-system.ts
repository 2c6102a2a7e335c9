// A preload that makes Node on Linux behave as it does on macOS or Windows, as far as the platform module has a rule for
// it. It notes in the file SIMULATED_TRACE what a test cannot see from outside.
import childProcess from "node:child_process";
import crypto from "node:crypto";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { basename, resolve } from "node:path";

type Call = (...args: never[]) => unknown;

const { SIMULATED_SYSTEM, SIMULATED_BUNDLE, SIMULATED_DISK, SIMULATED_TRACE = "/dev/null" } = process.env;
const { O_RDONLY, O_RDWR, O_DSYNC } = fs.constants;
const trace = fs.openSync(SIMULATED_TRACE, "a");
const note = (line: string) => fs.writeSync(trace, `${line}\n`);
const failure = (code: string) => Object.assign(new Error(`${code}: simulated`), { code });

watchTheLog();
lackArgon2();
answerQuestions();
if (SIMULATED_SYSTEM === "win32") {
  actLikeWindowsFiles();
  actLikeWindowsSignals();
}
syncBuiltinESMExports();

// Only the platform module is deceived, because libraries would load native code of the other system.
const real = process.platform;
Object.defineProperty(process, "platform", { value: SIMULATED_SYSTEM });
// The programs have the bundled module, and the scripts of some tests have its source.
await import(process.argv[1]?.endsWith(".js") ? String(SIMULATED_BUNDLE) : "@quorumbook/raft-store/platform");
Object.defineProperty(process, "platform", { value: real });

/** Replaces a method. The replacement gets the original, and then the arguments. */
function wrap(
  owner: object,
  name: string,
  replacement: (original: never, ...args: never[]) => unknown,
): void {
  const original = Reflect.get(owner, name) as Call;
  Reflect.set(owner, name, function (this: unknown, ...args: never[]) {
    return replacement.call(this, original.bind(this) as never, ...args);
  });
}

type Original = (...args: unknown[]) => never;

function pathOf(descriptor: number | string): string {
  try {
    return fs.readlinkSync(`/proc/self/fd/${descriptor}`);
  } catch {
    return "";
  }
}

/** O_DSYNC has no effect here, so a write of the log counts only when a sync follows it. */
function watchTheLog(): void {
  const ofLog = new Set<number>();
  const unsynced = new Set<number>();
  wrap(fs, "open", (open: Original, path: string | URL, flags: unknown, ...rest: unknown[]) => {
    if (typeof flags === "number" && (flags & O_DSYNC) !== 0) note("fault: O_DSYNC");
    if (!String(path).endsWith("spare.tmp")) return open(path, flags, ...rest);
    const done = rest.pop() as (error: unknown, descriptor: number) => void;
    return open(path, flags, ...rest, (error: unknown, descriptor: number) => {
      ofLog.add(descriptor);
      done(error, descriptor);
    });
  });
  for (const name of ["write", "writev", "close"]) {
    wrap(fs, name, (call: Original, descriptor: number, ...rest: unknown[]) => {
      if (unsynced.delete(descriptor)) note("fault: a write of the log was not synced");
      if (name === "close") ofLog.delete(descriptor);
      if (ofLog.has(descriptor)) unsynced.add(descriptor);
      return call(descriptor, ...rest);
    });
  }
  wrap(fs, "fdatasync", (sync: Original, descriptor: number, done: unknown) => {
    if (unsynced.delete(descriptor)) note("log synced");
    return sync(descriptor, done);
  });
}

/** The library finds no build, as on an Intel Mac. */
function lackArgon2(): void {
  Object.assign(process.env, { npm_config_platform: "darwin", npm_config_arch: "x64" });
  wrap(crypto, "argon2", (argon2: Original, ...args: unknown[]) => {
    note("Node's argon2");
    return argon2(...args);
  });
}

function answerQuestions(): void {
  wrap(
    childProcess,
    "spawnSync",
    (spawnSync: Original, program: string, args: string[], options: unknown) => {
      if (program === "/sbin/mount") {
        const mounts = [
          "/dev/disk3s1s1 on / (apfs, sealed, local, read-only, journaled)",
          "//ann@nas/share on /t (smbfs, nodev, nosuid)",
          ...(SIMULATED_DISK ? [`//ann@nas/my (old) share on /tmp (${SIMULATED_DISK}, nodev, nosuid)`] : []),
        ];
        return { status: 0, stdout: `${mounts.join("\n")}\n` };
      }
      // The start times are those of Linux, so that the test recognises the supervisor.
      if (program === "ps") return startOf(args.at(-1), "S ");
      if (program !== "powershell.exe") return spawnSync(program, args, options);
      const pid = /Get-Process -Id (\d+)/.exec(args.join(" "))?.[1];
      return pid === undefined ? { status: 0, stdout: `${SIMULATED_DISK ?? "NTFS"}\r\n` } : startOf(pid, "");
    },
  );
}

function startOf(pid: string | undefined, prefix: string): { status: number; stdout: string } {
  try {
    const [state, ...fields] = fs.readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]?.split(" ") ?? [];
    return state === "Z" ? { status: 1, stdout: "" } : { status: 0, stdout: `${prefix}${fields[18]}\r\n` };
  } catch {
    return { status: 1, stdout: "" };
  }
}

function actLikeWindowsFiles(): void {
  // A folder opens for writing, and only a handle that may write can be synced.
  const writable = new Map<number, boolean>();
  const mayWrite = (flags: unknown = "r") => (typeof flags === "number" ? (flags & 3) !== 0 : flags !== "r");
  const flagsOnLinux = (path: string | URL, flags: unknown) => {
    if (/[:*?"<>|]/.test(String(path).replace(/^file:/, ""))) note(`fault: the name ${String(path)}`);
    return flags === O_RDWR && fs.statSync(path).isDirectory() ? O_RDONLY : flags;
  };
  const checkSync = (descriptor: number) => {
    if (writable.get(descriptor) === false) throw failure("EPERM");
    if (!fs.fstatSync(descriptor).isDirectory()) return;
    if (SIMULATED_DISK === "ReFS" || SIMULATED_DISK === "share") throw failure("EISDIR");
    note("folder synced");
  };
  if (SIMULATED_DISK === "share") wrap(fs.realpathSync, "native", () => String.raw`\\nas\share`);
  wrap(fs, "openSync", (open: Original, path: string, flags: unknown, mode: unknown) => {
    const descriptor = open(path, flagsOnLinux(path, flags), mode);
    writable.set(descriptor, mayWrite(flags));
    return descriptor;
  });
  wrap(fs, "fsyncSync", (sync: Original, descriptor: number) => {
    checkSync(descriptor);
    return sync(descriptor);
  });
  wrap(fs.promises, "open", async (open: Original, path: string, flags: unknown, mode: unknown) => {
    const file = await (open(path, flagsOnLinux(path, flags), mode) as Promise<fs.promises.FileHandle>);
    writable.set(file.fd, mayWrite(flags));
    wrap(file, "sync", async (sync: Original) => {
      checkSync(file.fd);
      return sync();
    });
    // Every file seems open to everybody.
    wrap(file, "stat", async (stat: () => Promise<fs.Stats>) => {
      const stats = await stat();
      stats.mode |= 0o666;
      return stats;
    });
    return file;
  });

  // A scanner holds each file at the first attempt, and an open file cannot be replaced.
  const scanned = new Set<string>();
  const checkRename = (from: string, to: string) => {
    flagsOnLinux(to, "r");
    if (!scanned.delete(from)) {
      scanned.add(from);
      throw failure("EPERM");
    }
    if (fs.readdirSync("/proc/self/fd").some((descriptor) => pathOf(descriptor) === resolve(to))) {
      note(`fault: ${basename(to)} is replaced while it is open`);
      throw failure("EPERM");
    }
  };
  wrap(fs, "renameSync", (rename: Original, from: string, to: string) => {
    checkRename(from, to);
    return rename(from, to);
  });
  wrap(fs.promises, "rename", async (rename: Original, from: string, to: string) => {
    checkRename(from, to);
    return rename(from, to);
  });
  wrap(fs, "symlinkSync", () => {
    throw failure("EPERM");
  });
}

/** Some signals end a process at once, and the others do not exist. */
function actLikeWindowsSignals(): void {
  const onLinux = (signal: string | number = "SIGTERM") => {
    if (signal === 0) return 0;
    if (["SIGTERM", "SIGINT", "SIGQUIT", "SIGKILL"].includes(String(signal))) return "SIGKILL";
    note(`fault: ${signal}`);
    throw failure("ENOSYS");
  };
  wrap(process, "kill", (kill: Original, pid: number, signal?: string) => kill(pid, onLinux(signal)));
  wrap(childProcess.ChildProcess.prototype, "kill", (kill: Original, signal?: string) =>
    kill(onLinux(signal)),
  );
}
