// The book's time never goes back, so a wrong clock must not reach the log. Clocks are typically wrong right after a
// boot, until the time service has set them.
import { globSync, statSync } from "node:fs";
import { uptime } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ConfigError, type Environment } from "./config-readers.ts";
import { askTimeService, isSynchronized } from "./time-service.ts";

/** The setting, as a row of `Variables`. */
export const CLOCK_WAIT = [
  "QUORUMBOOK_CLOCK_WAIT",
  "120",
  "until so many seconds after a boot, wait for the time service to set a [doubtful clock](docs/operate/outages.md#a-clock-was-ahead)",
] as const;

/** A shorter gap since the last write is an ordinary reboot. A wrong time zone makes a longer one. */
const LEAP_MS = 15 * 60_000;
const ASK_EVERY_MS = 1_000;

export interface MachineClock {
  now(): number;
  uptimeSeconds(): number;
  /** The output of `timedatectl show`. Empty without systemd, as in a container. */
  timeService(): Promise<string>;
  sleep(ms: number): Promise<void>;
}

export interface ClockWait {
  /** A node's data. The folder need not exist. */
  readonly dataDir: string;
  readonly clockWaitSeconds: number;
  readonly say: (message: string) => void;
  /** Ends the wait early. */
  readonly signal?: AbortSignal;
}

const THIS_MACHINE: MachineClock = {
  now: () => Date.now(),
  uptimeSeconds: uptime,
  timeService: askTimeService,
  sleep,
};

/** @throws ConfigError */
export function readClockWait(env: Environment): number {
  const [variable, fallback] = CLOCK_WAIT;
  const value = env[variable] || fallback;
  if (/^\d{1,9}$/.test(value)) return Number(value);
  throw new ConfigError(variable, `"${value}" must be a whole number of seconds`);
}

/** Resolves when nothing speaks against the clock. The wait is bounded, so a lost time server causes no long outage. */
export async function waitForClock(
  { dataDir, clockWaitSeconds, say, signal }: ClockWait,
  clock: MachineClock = THIS_MACHINE,
): Promise<void> {
  const secondsLeft = (): number => Math.ceil(clockWaitSeconds - clock.uptimeSeconds());
  if (secondsLeft() <= 0) return;
  const writtenAt = lastWrite(dataDir);
  let doubt = await doubtAbout(clock, writtenAt);
  if (doubt === undefined) return;
  say(
    `${doubt} Waiting up to ${secondsLeft()} s for the time service. If the clock is right, start with ${CLOCK_WAIT[0]}=0.`,
  );
  while (doubt !== undefined && secondsLeft() > 0) {
    await clock.sleep(ASK_EVERY_MS);
    if (signal?.aborted === true) return;
    doubt = await doubtAbout(clock, writtenAt);
  }
  if (doubt !== undefined) say(`${doubt} The wait is over, and the book takes this time.`);
}

async function doubtAbout(clock: MachineClock, writtenAt: number | undefined): Promise<string | undefined> {
  if (writtenAt !== undefined && Math.abs(clock.now() - writtenAt) < LEAP_MS) return undefined;
  const service = await clock.timeService();
  if (isSynchronized(service)) return undefined;
  const shown = `The clock shows ${new Date(clock.now()).toISOString()}`;
  if (writtenAt !== undefined)
    return `${shown}, and the last write was at ${new Date(writtenAt).toISOString()}.`;
  return service.split("\n").includes("NTP=yes") ? `${shown} and is not synchronized.` : undefined;
}

/** Undefined for a new node. The log itself is not opened, because that would join the cluster. */
function lastWrite(dataDir: string): number | undefined {
  let newest: number | undefined;
  for (const name of globSync(["*", "*/*"], { cwd: dataDir })) {
    const stats = statSync(join(dataDir, name), { throwIfNoEntry: false });
    if (stats?.isFile() === true) newest = Math.max(newest ?? 0, stats.mtimeMs);
  }
  return newest;
}
