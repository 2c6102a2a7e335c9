// `npm run trial -- torture`: faults on real processes, sockets and disks. Exits with 0 only if nothing was lost or applied
// twice, and the cluster recovered from every fault.
import { parseArgs } from "node:util";
import { EXIT_NO_SECOND_TRY } from "@quorumbook/test-support";
import { runTrial } from "@quorumbook/test-support/trial";
import { DEFAULT_TUNING } from "../../src/config.ts";
import { type Audit, CLEAN_AUDIT } from "../integration/audit.ts";
import { fillDisk, runLow, whyNoSmallDisk } from "./full-disk.ts";
import { runFaults } from "./run-faults.ts";

const HELP = `Three processes under load are killed (kill -9), stopped (SIGSTOP for 5 s) and killed all at once, for as long as
asked; then a disk fills up. Every write that was acknowledged has to be in every ledger at the end, once.

  npm run trial -- torture                 for a minute
  npm run trial -- torture --minutes N
  npm run trial -- torture --seconds N

Exits ${EXIT_NO_SECOND_TRY} if a write is lost or doubled, ledgers differ or a node crashes, and 1 after any other failure.
`;

const { values } = parseArgs({
  options: {
    minutes: { type: "string" },
    seconds: { type: "string" },
    help: { type: "boolean", short: "h" },
  },
});
if (values.help === true) process.stdout.write(HELP);
else {
  await runTrial("torture", () => main(Number(values.seconds ?? 60 * Number(values.minutes ?? 1))));
  // After an error the writers would go on for ever.
  process.exit();
}

async function main(seconds: number): Promise<number> {
  if (!(seconds > 0)) {
    process.stderr.write(HELP);
    return 2;
  }
  const tell = (line: string): void => void process.stderr.write(`${line}\n`);
  const { acknowledged, unknown, outagesMs, audit } = await runFaults(seconds * 1000, tell);
  say(`${acknowledged} writes acknowledged, ${unknown} of unknown outcome: ${auditText(audit)}`);
  const { electionTimeoutMs, heartbeatMs, lostLeaderMs } = DEFAULT_TUNING;
  say(
    `time-outs: election ${electionTimeoutMs} ms, heartbeat ${heartbeatMs} ms, lost leader ${lostLeaderMs} ms`,
  );
  for (const [fault, times] of outagesMs) {
    const sorted = times.toSorted((a, b) => a - b);
    const at = (part: number): string => (sorted[Math.floor(part * (sorted.length - 1))] ?? 0).toFixed(0);
    say(
      `${fault} × ${times.length}: no write for ${at(0.5)} ms in the median, ${at(0.9)} at p90, ${at(1)} at most`,
    );
  }
  const faults = faultsOf("after the kills", audit);

  const skipReason = await whyNoSmallDisk();
  if (skipReason !== undefined) {
    say(`LEFT OUT: the full disk: ${skipReason}`);
    return conclude(faults);
  }
  for (const whose of ["follower", "leader"] as const) {
    const filled = await fillDisk(whose);
    say(
      `the ${whose}'s disk full: it ended with ${filled.exit} (70: told, and stopped), the others went on, it came back; ` +
        `${filled.acknowledged} writes acknowledged: ${auditText(filled.audit)}`,
    );
    faults.push(...faultsOf(`after the ${whose}'s full disk`, filled.audit));
    if (filled.exit !== 70) faults.push(`the ${whose} with the full disk ended with ${filled.exit}, not 70`);
  }
  const low = await runLow();
  say(
    `the leader's disk nearly full: ${low.tookOver ? "it transferred leadership and kept running" : "NOBODY TOOK OVER"}; ` +
      `${low.acknowledged} writes acknowledged: ${auditText(low.audit)}`,
  );
  faults.push(...faultsOf("after the nearly full disk", low.audit));
  if (!low.tookOver) faults.push("nobody took over from the leader whose disk was nearly full");
  return conclude(faults);
}

/** Prints the faults last, where CI looks for them. @returns the exit code */
function conclude(faults: readonly string[]): number {
  for (const fault of faults) say(`FAULT: ${fault}`);
  return faults.length === 0 ? 0 : 1;
}

function auditText({ lost, doubled, uncalledFor, differing }: Audit): string {
  return `${lost} lost, ${doubled} applied twice, ${uncalledFor} uncalled for, ${differing} ledgers differ`;
}

function faultsOf(when: string, audit: Audit): string[] {
  return JSON.stringify(audit) === JSON.stringify(CLEAN_AUDIT) ? [] : [`${when}: ${auditText(audit)}`];
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}
