import { exitCodes, readOptions, SEED_MAX, wholeNumber } from "@quorumbook/system/command";
import { onSystem } from "../system/on-system.ts";
import { type ConsistencyReport, runConsistency } from "./run-consistency.ts";
import { EXIT_HELP } from "../system/exit-help.ts";

const HELP = `Many clients write and read at random nodes and the gateway while nodes are killed and paused; all responses are checked.

  npm run trial -- consistency                   against the running system, or a temporary one if none runs
  npm run trial -- consistency --seconds N       how long (60)
  npm run trial -- consistency --clients N       how many (64)
  npm run trial -- consistency --seed S          another run (1)
  npm run -s trial -- consistency --json         the report as one JSON document on standard output

It checks real time against log index, reads of one's own writes, linearizable reads, each idempotency key once, refusals
that did nothing and have the right facts, and streams that are the same on every node from any index. Subscribers
follow the whole run through the client library, and must miss no event.
If a check fails, it keeps all requests, responses and messages, and exits 1.
${EXIT_HELP}
`;

/** How many faults are printed. The report has all. */
const FAULTS_SHOWN = 20;

/** `npm run trial -- consistency`. The JSON report goes to `out`, and progress to `tell`. */
export async function consistencyCommand(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  out: (text: string) => void,
  tell: (text: string) => void,
): Promise<number> {
  const given = readOptions(argv, ["seconds", "clients", "seed"], ["json"]);
  if (given.has("help")) {
    out(HELP);
    return exitCodes.ok;
  }
  const options = {
    seconds: wholeNumber(given, "seconds", 60, 1, 86_400),
    clients: wholeNumber(given, "clients", 64, 1, 1_000),
    seed: wholeNumber(given, "seed", 1, 0, SEED_MAX),
  };
  const say = (line: string) => tell(`consistency: ${line}\n`);
  return onSystem(env, [], say, async (system) => {
    const report = await runConsistency(system, options, say);
    tell(table(report));
    if (given.has("json")) out(`${JSON.stringify(report)}\n`);
    return report.passed;
  });
}

function table(report: ConsistencyReport): string {
  const { disturbances, faults } = report;
  const counted = (counts: Readonly<Record<string, number>>): string =>
    Object.entries(counts)
      .toSorted(([, a], [, b]) => b - a)
      .map(([name, count]) => `${name} ${count}`)
      .join(", ");
  const lines = [
    ["clients", `${report.clients} for ${report.seconds} s, seed ${report.seed}`],
    ["operations", String(report.operations)],
    ["writes", counted(report.writes)],
    ["reads", counted(report.reads)],
    ["streams", `${report.segments} connections, ${report.messages} messages`],
    ["disturbances", counted({ ...disturbances })],
    ["digests", report.digestsEqual ? "equal on every node" : "NOT SHOWN TO BE EQUAL"],
    ["verdict", report.passed ? "all as promised" : `${faults.length} FAULTS`],
  ];
  const shown = faults.slice(0, FAULTS_SHOWN).map((fault) => `  ${fault}\n`);
  return `\n${lines.map(([name = "", text]) => `${name.padEnd(14)}${text}\n`).join("")}${shown.join("")}`;
}
