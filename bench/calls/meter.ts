// Loaded into the book's process. At a socket in its folder, it answers each line with what the process has used since the last.
import { rmSync } from "node:fs";
import { createServer } from "node:net";
import { isMainThread } from "node:worker_threads";

export interface Usage {
  /** The CPU time of all threads. */
  readonly cpuMs: number;
  /** The most CPU time that the main thread has used without running a timer. */
  readonly turnMs: number;
}

const SOCKET = `meter-${process.pid}.socket`;
const LOOK_EVERY_MS = 10;

function ms({ user, system }: NodeJS.CpuUsage): number {
  return (user + system) / 1_000;
}

if (isMainThread) {
  let [asked, looked, turnMs] = [0, 0, 0];
  const look = (): void => {
    const own = ms(process.threadCpuUsage());
    turnMs = Math.max(turnMs, own - looked);
    looked = own;
  };
  setInterval(look, LOOK_EVERY_MS).unref();
  // The launcher replaces its own process, which leaves the first socket behind.
  rmSync(SOCKET, { force: true });
  const server = createServer((socket) => {
    socket.on("close", () => process.exit(0));
    socket.on("data", () => {
      const all = ms(process.cpuUsage());
      look();
      socket.write(JSON.stringify({ cpuMs: all - asked, turnMs } satisfies Usage));
      [asked, turnMs] = [all, 0];
    });
  });
  server.listen(SOCKET).unref();
}
