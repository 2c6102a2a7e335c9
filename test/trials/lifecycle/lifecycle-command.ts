import { spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { parseArgs } from "node:util";
import { CommandError, exitCodes, projectRoot, table, until } from "@quorumbook/system/command";
import { SafetyViolation } from "@quorumbook/test-support";
import { auditNodes, lookForLostBets } from "../crowd/audit.ts";
import { noFindings } from "../crowd/checks.ts";
import { House } from "../crowd/house.ts";
import { Session } from "../crowd/session.ts";
import { Tally } from "../crowd/tally.ts";
import { type DocCommands, docCommands } from "./doc-commands.ts";
import { Machines } from "./machines.ts";
import { type Progress, SteadyBets } from "./steady-bets.ts";
import { EXIT_HELP } from "../system/exit-help.ts";

const HELP = `Runs the commands that docs/operate gives for separate programs, from their first start to a recovery,
on a cluster of processes on loopback addresses, while people bet through the entry point.

  npm run trial -- lifecycle            everything: start, replace a dead node, add two, remove one, restart one by one,
                                        upgrade with two programs side by side, rotate keys, back up, restore into a new
                                        cluster, recover from a lost majority
  npm run -s trial -- lifecycle --json  the report as one JSON document on standard output

It causes the failures that the pages describe: it destroys a node's process and disk, then those of a majority.
At the end every node is asked for every bet: each acknowledged one there exactly once, no other, digests
alike. Exits 1 if a command fails, a bet is not decided in the end, or a check fails.
${EXIT_HELP}
`;

/** Their blocks continue one another. */
const PAGES = [
  "docs/operate/separate-programs.md",
  "docs/operate/backup.md",
  "docs/operate/disaster-recovery.md",
] as const;
/** How long one block may take, in ms. */
const BLOCK_MS = 300_000;
/** How long two programs are watched side by side, in ms. */
const SIDE_BY_SIDE_MS = 2_000;
/** How long a bet or a member's report is waited for, in ms. */
const WAIT_MS = 60_000;
const RESTORE = "Restore into a new cluster";
/** A restored member's row in `quorumbook status`, with its digest and the index of that. */
const RESTORED_ROW = /^b\d .*?([0-9a-f]{16}) at\D*(\d+)/gm;

interface PageCommands extends DocCommands {
  readonly page: string;
}

export interface Step extends Progress {
  readonly page: string;
  readonly heading: string;
  readonly line: number;
  readonly seconds: number;
}

export interface LifecycleReport {
  readonly steps: readonly Step[];
  /** On each of the nodes that are left. */
  readonly bets: number;
  readonly lost: 0;
  readonly doubled: 0;
}

/** `npm run trial -- lifecycle`. The document goes to `out`, everything for people to `tell`. */
export async function lifecycleCommand(
  argv: readonly string[],
  out: (text: string) => void,
  tell: (text: string) => void,
): Promise<number> {
  const { values } = parseArgs({
    args: [...argv],
    options: { json: { type: "boolean" }, help: { type: "boolean", short: "h" } },
  });
  if (values.help === true) {
    out(HELP);
    return exitCodes.ok;
  }
  const say = (line: string) => tell(`lifecycle: ${line}\n`);
  const machines = await Machines.open(`127.${randomInt(16, 240)}.${randomInt(1, 250)}`, say);
  let report: LifecycleReport | undefined;
  for (const signal of ["SIGINT", "SIGTERM"] as const) {
    process.once(signal, () => {
      void machines.close(false).then(() => process.exit(exitCodes.failed));
    });
  }
  try {
    report = await new Lifecycle(machines, say).run(PAGES.flatMap(commandsOf));
    tell(reportTable(report));
    if (values.json === true) out(`${JSON.stringify(report)}\n`);
    return exitCodes.ok;
  } finally {
    if (report === undefined) say(`the machines' logs and data are kept in ${machines.folder}`);
    await machines.close(report === undefined);
  }
}

class Lifecycle {
  readonly #machines: Machines;
  readonly #say: (line: string) => void;
  readonly #said = new Map<string, string>();
  #admin: Session | undefined;
  #bets: SteadyBets | undefined;

  constructor(machines: Machines, say: (line: string) => void) {
    this.#machines = machines;
    this.#say = say;
  }

  async run(blocks: readonly PageCommands[]): Promise<LifecycleReport> {
    try {
      return await this.#runBlocks(blocks);
    } catch (error) {
      await lookForLostBets(this.#bets?.bettors ?? []);
      throw error;
    }
  }

  async #runBlocks(blocks: readonly PageCommands[]): Promise<LifecycleReport> {
    const steps: Step[] = [];
    for (const [at, block] of blocks.entries()) {
      const isFirstOf = blocks[at - 1]?.heading !== block.heading;
      if (isFirstOf) await this.#before(block.heading);
      steps.push(await this.#step(block));
      if (isFirstOf && block.heading === "Upgrade") await this.#expectTwoPrograms();
      if (isFirstOf && block.heading === RESTORE) await this.#awaitRestoredReports();
      if (blocks[at + 1]?.heading !== block.heading) await this.#after(block.heading);
    }
    return { steps, bets: await this.#stopAndAudit(4, 7, 8), lost: 0, doubled: 0 };
  }

  /** Ends the betting, and asks these nodes for every bet. @returns how many each has @throws on any mismatch */
  async #stopAndAudit(...machines: readonly number[]): Promise<number> {
    if (this.#bets === undefined || this.#admin === undefined) {
      throw new CommandError("the pages do not start a cluster");
    }
    await this.#bets.stop();
    const { bettors } = this.#bets;
    const findings = noFindings();
    const nodes = this.#machines.nodes(...machines);
    await auditNodes(nodes, bettors, this.#admin, new Map(), findings, this.#say);
    if (findings.faults.length > 0) throw new CommandError(findings.faults.join("\n"));
    return bettors.reduce((bets, { accepted }) => bets + accepted.length, 0);
  }

  /** Causes the failures that a section recovers from. */
  async #before(heading: string): Promise<void> {
    switch (heading) {
      case "Replace a dead node":
        this.#say("node3 and its disk are destroyed");
        return this.#machines.destroy("node3");
      case "Recover from a loss of quorum":
        // Stop the bets first, so that the survivor has all of them and the final check is exact.
        await this.#stopAndAudit(2, 4, 5, 6);
        this.#say("three of four nodes and their disks are destroyed");
        await Promise.all(["node2", "node5", "node6"].map((node) => this.#machines.destroy(node)));
        return;
      default:
    }
  }

  async #after(heading: string): Promise<void> {
    switch (heading) {
      case "Start a cluster":
        this.#bets = await this.#openBetting();
        this.#bets.start();
        return;
      case "Upgrade":
        return this.#expectOldProgramToStop();
      case RESTORE:
        this.#compareDigests();
        return;
      case "Recover from a loss of quorum":
        await this.#bets?.learnNewHistory();
        this.#bets?.start();
        return;
      default:
    }
  }

  /** Executes one block as the operator would, and stops at the first command that fails. */
  async #step({ page, heading, line, script }: PageCommands): Promise<Step> {
    this.#bets?.take();
    this.#say(`${heading} (${page}, line ${line})`);
    const began = performance.now();
    const { code, output, complaints } = await this.#shell(script);
    if (code !== 0) {
      throw new CommandError(
        `the commands at line ${line} of ${page} (${heading}) ${code === null ? "timed out" : "failed"}:\n${output}${complaints}`,
      );
    }
    this.#said.set(heading, (this.#said.get(heading) ?? "") + output);
    const progress = this.#bets?.take() ?? { acknowledged: 0, refused: 0, repeated: 0, longestMs: 0 };
    const seconds = (performance.now() - began) / 1000;
    this.#say(`  … ${seconds.toFixed(1)} s, ${progress.acknowledged} bets meanwhile`);
    return { page, heading, line, seconds, ...progress };
  }

  async #shell(script: string) {
    const shell = spawn("bash", ["-euo", "pipefail", "-c", this.#machines.translate(script)], {
      env: this.#machines.shell,
      stdio: ["ignore", "pipe", "pipe"],
      timeout: BLOCK_MS,
    });
    const [output, complaints] = await Promise.all([
      text(shell.stdout),
      text(shell.stderr),
      shell.exitCode === null && shell.signalCode === null ? once(shell, "exit") : undefined,
    ]);
    return { code: shell.exitCode, output, complaints };
  }

  /** During a rolling upgrade, bets continue and the book's version cannot be raised. */
  async #expectTwoPrograms(): Promise<void> {
    this.#bets?.take();
    await pause(SIDE_BY_SIDE_MS);
    // An election after the last restart, and the bettors' pause before a repeat, can fill that time.
    const acknowledged = await until(() => this.#bets?.take().acknowledged || undefined, WAIT_MS);
    if (acknowledged === undefined) throw new CommandError("no bet was taken by two programs side by side");
    this.#say(`two programs side by side: ${acknowledged} bets`);
    const { code, complaints } = await this.#shell("quorumbook raise-version");
    if (code === 0 || !complaints.includes("membership_invalid")) {
      throw new CommandError(`the version was raised before all knew it: ${code} ${complaints}`);
    }
    this.#say("the version cannot be raised yet: not every program knows it");
  }

  /** A program that does not support the book's version must stop. */
  async #expectOldProgramToStop(): Promise<void> {
    await this.#shell("systemctl stop quorumbook-node@node6");
    this.#machines.install("quorumbook-1");
    const { code, lastWords } = await this.#machines.startAndAwaitExit("node6");
    if (code !== exitCodes.broken || !lastWords.includes("start this node with a newer program")) {
      throw new CommandError(`the old program ended with ${code}: ${lastWords}`);
    }
    this.#say("the old program refuses the new version of the book: RAFT_UPGRADE_REQUIRED");
    this.#machines.install("quorumbook-2");
    await this.#shell("systemctl start quorumbook-node@node6; quorumbook ready http://10.0.0.6:8090");
  }

  /** Repeats the page's last command until it shows all three digests at one index, where they can be compared. */
  async #awaitRestoredReports(): Promise<void> {
    await until(async () => {
      const said = this.#said.get(RESTORE) ?? "";
      const indexes = [...said.matchAll(RESTORED_ROW)].slice(-3).map((row) => row[2]);
      if (indexes.length === 3 && new Set(indexes).size === 1) return true;
      const { output } = await this.#shell("quorumbook status --url http://10.0.0.23:8090");
      this.#said.set(RESTORE, said + output);
      return false;
    }, WAIT_MS);
  }

  /** Each member is made from the book in the backup. Once they run, they have noted the restore, and still agree. */
  #compareDigests(): void {
    const backup = /digest ([0-9a-f]{16})/.exec(this.#said.get("Back up") ?? "")?.[1];
    const said = this.#said.get(RESTORE) ?? "";
    const digestsBy = (form: RegExp) => [...said.matchAll(form)].map(([, digest]) => digest);
    const digests = digestsBy(/digest ([0-9a-f]{16}); epoch/g);
    // A member's report of the others can be a second old. So digests must agree at each index, and in the end.
    const running = [...said.matchAll(RESTORED_ROW)];
    const conflicts = running.some((one) =>
      running.some((other) => one[2] === other[2] && one[1] !== other[1]),
    );
    const last = new Set(running.slice(-3).map(([, digest]) => digest));
    if (conflicts) throw new SafetyViolation("differing digests", `the restored members differ:\n${said}`);
    const notRestored = `the restored books (${digests.join()}) are not the backup's (${backup})`;
    if (backup === undefined || digests.length < 3) throw new CommandError(notRestored);
    if (digests.some((digest) => digest !== backup))
      throw new SafetyViolation("differing digests", notRestored);
    if (running.length < 3 || last.size > 1)
      throw new CommandError(`${said}\nThe restored members came to no common index for their digests.`);
  }

  async #openBetting(): Promise<SteadyBets> {
    const { entry, admin } = this.#machines;
    this.#admin = await Session.logIn(entry, admin);
    const game = await new House(this.#admin, new Tally()).openGame({
      question: "Which node will it be?",
      category: "real",
      outcomes: ["One", "Two", "Three"],
    });
    return SteadyBets.prepare(entry, game.id);
  }
}

function commandsOf(page: string): PageCommands[] {
  const commands = docCommands(readFileSync(join(projectRoot, page), "utf8"));
  return commands.map((block) => ({ ...block, page }));
}

function reportTable({ steps, bets, lost, doubled }: LifecycleReport): string {
  const rows = steps.map((step) => [
    `${step.heading} (${step.page}:${step.line})`,
    `${step.seconds.toFixed(1)} s`,
    String(step.acknowledged),
    String(step.repeated),
    `${Math.round(step.longestMs)} ms`,
  ]);
  const head = ["section (page and line)", "took", "bets", "repeated", "longest wait for an answer"];
  return `\n${table([head, ...rows])}\n\n${bets} bets on every node, ${lost} lost, ${doubled} doubled\n`;
}
