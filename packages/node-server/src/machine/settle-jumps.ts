// Finds out which time is right after the machine's clock has jumped.
import { type Job, spanOf } from "@quorumbook/server-kit";
import { isSame, STEP_MS_MAX, type SteadyClock } from "./steady-clock.ts";

const LOOK_EVERY_MS = 1_000;
/**
 * Asking the time service forks the process, which blocks it in proportion to its memory. The next question waits this
 * many times as long, up to a limit.
 */
const REST = { factor: 50, msMax: 60_000 };
/** A week, and the error of a measured jump. */
const SLEEP_MS_MAX = 7 * 86_400_000 + STEP_MS_MAX;

/** Another voter. One that does not answer has no machine and no clock. */
export interface Witness {
  readonly machine?: string;
  /** How far its machine's clock is ahead of that of this machine. */
  readonly aheadMs?: number;
}

export interface Jury {
  readonly clock: SteadyClock;
  readonly machine: string;
  readonly witnesses: () => Promise<readonly Witness[]>;
  readonly isSynchronized: () => Promise<boolean>;
  readonly say: (message: string, level?: "info" | "warn") => void;
}

/** Asks once about the present jump, if there is one. */
export async function settleJump({ clock, machine, witnesses, isSynchronized, say }: Jury): Promise<void> {
  clock.addSleep();
  const { jumpMs } = clock;
  if (jumpMs === 0) return;
  const [others, hasService] = await Promise.all([witnesses(), isSynchronized()]);
  if (!isSame(clock.jumpMs, jumpMs)) return;
  const showing = (ms: number): Witness[] =>
    others.filter(({ aheadMs }) => aheadMs !== undefined && isSame(aheadMs, ms));
  // Nodes on one machine share its clock, so they have one voice for a new time. A silent node may be a machine of its own.
  const machinesOf = (some: readonly Witness[]): number =>
    new Set([machine, ...some.map((one) => one.machine ?? one)]).size;
  const agreeing = machinesOf(showing(0));
  const isMost = agreeing > 1 && agreeing > machinesOf(others) / 2;
  if (isMost || hasService) {
    clock.confirm(jumpMs);
    say(`${isMost ? "Most machines confirm" : "The time service confirms"} the jump of the clock.`);
  } else if (clock.isInDoubt && showing(0 - jumpMs).length >= Math.max(1, (others.length + 1) / 2)) {
    clock.dismiss(jumpMs);
    say(
      "Most other nodes have the old time. The book keeps it, and takes bets again. Correct this machine's clock.",
    );
  }
}

/**
 * A laptop's sleep pauses its virtual machine, whose clock then steps ahead with nobody to confirm it. A book that is only
 * for playing has nothing to lose by accepting that step.
 */
export interface Playground {
  readonly hasPlayMoney: () => boolean;
  readonly say: (message: string) => void;
}

function acceptSleep(clock: SteadyClock, { hasPlayMoney, say }: Playground): void {
  const { jumpMs } = clock;
  if (jumpMs <= 0 || jumpMs > SLEEP_MS_MAX || !hasPlayMoney()) return;
  clock.confirm(jumpMs);
  say(
    `The machine's clock has ${describeJump(jumpMs)}, as after a sleep. This play-money book takes the new time.`,
  );
}

export function clockJob(jury: Jury, playground?: Playground): Job {
  let [toldMs, restsUntil] = [0, 0];
  const isSynchronized = async (): Promise<boolean> => {
    const began = performance.now();
    if (began < restsUntil) return false;
    const asked = jury.isSynchronized();
    restsUntil = began + Math.min(REST.msMax, REST.factor * (performance.now() - began));
    return await asked;
  };
  const run = async (): Promise<void> => {
    if (playground) acceptSleep(jury.clock, playground);
    const { jumpMs } = jury.clock;
    if (!isSame(jumpMs, toldMs))
      jury.say(
        jumpMs === 0
          ? "The machine's clock and the book's time agree again."
          : `The machine's clock has ${describeJump(jumpMs)}. Bets are refused until a time is confirmed. See quorumbook check.`,
        jumpMs === 0 ? "info" : "warn",
      );
    toldMs = jumpMs;
    await settleJump({ ...jury, isSynchronized });
  };
  return {
    name: "clock",
    purpose: "watch the machine's clock",
    subject: "clock",
    everyMs: LOOK_EVERY_MS,
    run,
  };
}

export function describeJump(jumpMs: number): string {
  return `jumped ${spanOf(jumpMs)} ${jumpMs > 0 ? "ahead" : "back"}`;
}
