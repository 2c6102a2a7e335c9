// `quorumbook drill`: bets while nodes fail, and then checks that no bet was lost or doubled.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Command, InvalidArgumentError, Option } from "commander";
import { commandFor } from "../../data-folder/this-book.ts";
import { endSoon } from "../../lib/end-soon.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { readUrl } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import type { DrillReport } from "./run-drill.ts";
import { type Terminal, terminalOn } from "./terminal.ts";

/** The customers' records are in memory, and their deposits last this long. */
const SECONDS_MAX = 3_600;

const RESULTS = {
  passed: { mark: "ok", exitCode: exitCodes.ok, words: "The drill has passed." },
  failed: { mark: "FAILED", exitCode: exitCodes.failed, words: "The drill has FAILED." },
  incomplete: {
    mark: "open",
    exitCode: exitCodes.incomplete,
    words: "The drill has not passed, because it could not check everything.",
  },
} as const;

const LEADER_FAULTS = new Map<string | null, string>([
  ["kill-leader", "killed"],
  ["pause-leader", "frozen"],
]);

interface Options {
  readonly json?: true;
  readonly keep?: true;
  readonly url?: readonly [URL, ...URL[]];
  readonly seconds?: number;
  readonly yes?: true;
}

export function drillCommand(program: Command, { env }: Shell): void {
  program
    .command("drill")
    .description("kill and freeze nodes while customers bet, and check that no bet is lost or doubled")
    .option("--json", "print the verdict as JSON, and the progress on standard error")
    .addOption(
      new Option("--keep", "keep the temporary book and its logs, also if the drill passes").conflicts("url"),
    )
    .option(
      "--url <address>",
      "test your own throwaway book instead, while you cause the faults; repeat it for each machine",
      (text, earlier: readonly URL[] | undefined) => [...(earlier ?? []), readUrl(text)],
    )
    .option(
      "--seconds <n>",
      `with --url: give the verdict after this time, or at Ctrl-C (at most ${SECONDS_MAX}, the default)`,
      readSeconds,
    )
    .option("--yes", "with --url: do not ask first")
    .addHelpText(
      "after",
      `
It starts a temporary book of three nodes, kills the leader, freezes the next
one as if its machine had lost its power, takes the quorum away, and kills
everything at once. Then it checks every bet, balance and node, and says how
long bets paused when a leader failed. That takes about a minute.

With --url, customers must credit themselves, and the book must never have had
a cashier. To sign in as an admin, run quorumbook login with the first --url, or
set QUORUMBOOK_USER and QUORUMBOOK_PASSWORD. With several addresses, the
customers move on to the next when one fails, or is silent for a second.

Exit codes:
  0  everything was checked, and is right
  1  a check has failed, or the drill could not begin
  3  it was interrupted, or something could not be checked`,
    )
    .action(async (options: Options, command: Command) => {
      if (options.url === undefined && options.seconds !== undefined)
        command.error("error: --seconds needs --url");
      process.exitCode = await drill(options, env);
    });
}

function readSeconds(text: string): number {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= SECONDS_MAX) return Number(text);
  throw new InvalidArgumentError(`Must be a whole number from 1 to ${SECONDS_MAX}.`);
}

/** Its code is loaded here, because no other command needs a supervisor. @returns the exit code */
async function drill(options: Options, env: Shell["env"]): Promise<number> {
  // Whatever becomes of its output, a drill must still reach its verdict, and stop its servers.
  for (const stream of [process.stdout, process.stderr])
    stream.removeAllListeners("error").on("error", () => stream.destroy());
  const { url, seconds = SECONDS_MAX, yes = false } = options;
  const terminal = terminalOn(options.json ? process.stderr : process.stdout);
  try {
    if (url === undefined) return await inTemporaryFolder(options, env, terminal);
    const { remoteDrill } = await import("./remote-drill.ts");
    const report = await remoteDrill({ urls: url, seconds, isConfirmed: yes }, env, terminal);
    return conclude(report, options, terminal);
  } finally {
    // Customers may still be waiting for a book that is gone.
    endSoon();
  }
}

async function inTemporaryFolder(
  options: Options,
  env: NodeJS.ProcessEnv,
  terminal: Terminal,
): Promise<number> {
  const { localDrill } = await import("./local-drill.ts");
  const dataDir = mkdtempSync(join(tmpdir(), "quorumbook-drill-"));
  // Whoever wants to know what went wrong needs the logs.
  let isKept = true;
  try {
    const report = await localDrill(dataDir, env, terminal);
    isKept = options.keep === true || (report !== undefined && report.result !== "passed");
    return conclude(report, options, terminal, isKept ? dataDir : undefined);
  } finally {
    if (isKept)
      terminal.print(`Its folder is kept. To read the logs:\n  ${commandFor(dataDir, "logs --lines 1000")}`);
    else rmSync(dataDir, { recursive: true, force: true });
  }
}

/** Prints the verdict, and returns the exit code. */
function conclude(
  report: DrillReport | undefined,
  options: Options,
  { print }: Terminal,
  dataDir?: string,
): number {
  print("");
  const pauses = (report?.pauses ?? []).flatMap(({ fault, pauseMs }) => {
    const how = LEADER_FAULTS.get(fault);
    return how === undefined ? [] : `for ${pauseMs} ms when the leader was ${how}`;
  });
  if (pauses.length > 0) print(`Bets paused ${pauses.join(", and ")}.\n`);
  for (const { result, text } of report?.checks ?? []) print(`${RESULTS[result].mark.padStart(6)}  ${text}`);
  print(
    report === undefined
      ? "The drill was interrupted, so there is no verdict."
      : `\n${RESULTS[report.result].words}`,
  );
  if (options.json) process.stdout.write(`${JSON.stringify({ result: "incomplete", ...report, dataDir })}\n`);
  return RESULTS[report?.result ?? "incomplete"].exitCode;
}
