// `npm run trial`: lists the simulators and fault tests, or runs one.
import { join } from "node:path";
import { execProgram } from "@quorumbook/raft-store/platform";
import { CommandError, exitCodes, projectRoot, runCommand, sourceFlags } from "@quorumbook/system/command";

const [OF_SYSTEM, OF_RAFT] = ["test/trials", "packages/raft-store/test"];

/** Each has a folder of its name, with a `main.ts`. */
type Trials = readonly (readonly [name: string, home: string, does: string])[];

const SIMULATORS: Trials = [
  ["sim", OF_SYSTEM, "runs Raft clusters under faults of clock, disk and network"],
  ["world", "test", "runs whole installations, with their customers, operators and backups"],
];

const END_TO_END: Trials = [
  ["season", OF_SYSTEM, "plays 380 real matches, and checks every cent"],
  ["consistency", OF_SYSTEM, "compares every response with the log, while nodes are killed and paused"],
  ["chaos", OF_SYSTEM, "does the same under real faults of network, disk and clock (root)"],
  ["hostile", OF_SYSTEM, "attacks a system while honest customers use it"],
  ["demo", OF_SYSTEM, "kills the demonstration's leader every minute"],
  ["burn", OF_SYSTEM, "destroys a site under load, and restores it"],
  ["lifecycle", OF_SYSTEM, "runs the commands of the operator's pages while people bet"],
  ["machines", OF_SYSTEM, "cuts the power of a cluster's leading machine (root)"],
  ["galera", OF_SYSTEM, "cuts the power of machines together with their databases (root)"],
  ["deployments", OF_SYSTEM, "runs what deploy/ describes (root)"],
  ["stranger", OF_SYSTEM, "follows the manual on a machine that has nothing (root)"],
  ["replay", OF_SYSTEM, "plays a feed's recorded history"],
  ["fuzz", OF_RAFT, "gives Raft's nodes corrupt files and messages"],
  ["torture", OF_RAFT, "kills Raft's processes, and fills their disks (root)"],
];

const WORLD_FLAGS = [
  "--min-semi-space-size=32",
  "--single-threaded-gc",
  "--no-flush-bytecode",
  "--no-turbofan",
];

const listOf = (trials: Trials): string =>
  trials.map(([name, , does]) => `  ${name.padEnd(13)}${does}\n`).join("");

const HELP = `Usage: npm run trial -- NAME [OPTIONS]    with --help, it says what it checks and needs

The simulators run in one process, and a seed always gives the same run.

${listOf(SIMULATORS)}
The end-to-end and fault-injection tests use real processes, disks and sockets. They need Linux, and some need root.

${listOf(END_TO_END)}`;

await runCommand("trial", async () => {
  const [wanted = "--help", ...words] = process.argv.slice(2);
  if (wanted === "--help" || wanted === "-h") {
    process.stdout.write(HELP);
    return exitCodes.ok;
  }
  const [, home] = [...SIMULATORS, ...END_TO_END].find(([name]) => name === wanted) ?? [];
  if (home === undefined)
    throw new CommandError(`no trial is called "${wanted}". npm run trial lists them`, exitCodes.usage);
  return execProgram(process.execPath, [
    ...sourceFlags,
    ...(wanted === "world" ? WORLD_FLAGS : []),
    join(projectRoot, home, wanted, "main.ts"),
    ...words,
  ]);
});
