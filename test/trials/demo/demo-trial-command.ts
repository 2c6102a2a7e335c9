import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { type DemoState, QuorumbookClient } from "@quorumbook/client";
import { HOST } from "@quorumbook/system";
import { CommandError, exitCodes, readOptions, until, wholeNumber } from "@quorumbook/system/command";
import { builtProgram, exitWithParent } from "@quorumbook/test-support/programs";
import { freeEntryPort, noteCrashesIn } from "@quorumbook/test-support";
import { checkBook, noFindings, noteWrongWrite } from "../crowd/checks.ts";
import { EXIT_HELP } from "../system/exit-help.ts";

const HELP = `Starts the demonstration, and kills its leader again and again while the crowd bets.

  npm run trial -- demo                for an hour, on PORT or on a free port
  npm run trial -- demo --minutes N    for so long, up to 240 (60)
  npm run trial -- demo --every N      seconds from one kill to the next (60)

It fails if a bet is lost or doubled, the crowd or the league stops, money is missing, or the house has run dry.
${EXIT_HELP}
`;

const PATIENCE_MS = 150_000;
/** A house with less than this share of its bankroll has run dry. */
const DRY_SHARE = 0.1;

/** `npm run trial -- demo`. */
export async function demoTrialCommand(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  out: (text: string) => void,
): Promise<number> {
  const given = readOptions(argv, ["minutes", "every"], []);
  if (given.has("help")) {
    out(HELP);
    return exitCodes.ok;
  }
  const everyMs = 1000 * wholeNumber(given, "every", 60, 10, 3_600);
  // A season lasts longer than the longest run, so all figures are those of one book.
  const kills = Math.ceil((60_000 * wholeNumber(given, "minutes", 60, 1, 240)) / everyMs);
  const say = (line: string) => out(`demo:kills: ${line}\n`);
  const port = env["PORT"] ?? String(await freeEntryPort());
  const password = randomBytes(12).toString("base64url");
  const began = performance.now();
  const child = spawn(process.execPath, [exitWithParent(), builtProgram("main"), "demo"], {
    env: { ...env, PORT: port, QUORUMBOOK_ADMIN: `admin:${password}` },
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += String(text)));
  const closed = once(child, "close");
  for (const signal of ["SIGINT", "SIGTERM"] as const) {
    process.once(signal, () => child.kill() && void closed.then(() => process.exit(exitCodes.failed)));
  }
  try {
    await until(() => child.exitCode !== null || output.includes("Quorumbook is ready"), PATIENCE_MS);
    if (!output.includes("Quorumbook is ready")) throw new CommandError(`it did not start:\n${output}`);
    say(`ready on port ${port} after ${((performance.now() - began) / 1000).toFixed(1)} s`);
    const admin = new QuorumbookClient({ url: `http://${HOST}:${port}` });
    const problem = await admin.login("admin", password);
    if (problem !== null) throw new CommandError(`the admin cannot sign in: ${problem.detail}`);
    const faults = await killLeaders(admin, kills, everyMs, say);
    faults.push(...output.split("\n").filter((line) => /stopped:|did not come back/.test(line)));
    for (const fault of faults) say(`FAULT: ${fault}`);
    say(faults.length === 0 ? "no bet was lost or doubled, and the house has money" : "it did not hold");
    return faults.length === 0 ? exitCodes.ok : exitCodes.failed;
  } finally {
    child.kill();
    await closed;
    noteCrashesIn(output);
  }
}

/** Each period begins with a kill, and ends with a line of figures. @returns the faults */
async function killLeaders(
  { http, commands }: QuorumbookClient,
  kills: number,
  everyMs: number,
  say: (line: string) => void,
): Promise<string[]> {
  const findings = noFindings();
  const { faults } = findings;
  const began = performance.now();
  let [checked, wrong, longestPauseMs] = [0, 0, 0];
  for (let kill = 1; kill <= kills; kill++) {
    const isKilled = await until(async () => (await http.post("/api/demo/kill-leader", {})).ok, PATIENCE_MS);
    if (isKilled !== true) return [...faults, `before kill ${kill}, a node stayed down`];
    await sleep(Math.max(0, began + kill * everyMs - performance.now()));
    const seen = await until(async () => {
      const [state, book] = [await http.get<DemoState>("/api/demo"), await commands.book()];
      const hasGoneOn = state.ok && state.value.load.checked > checked;
      return hasGoneOn && book.ok && { ...state.value, book: book.value };
    }, PATIENCE_MS);
    if (seen === undefined) return [...faults, `after kill ${kill}, the crowd checked no more bets`];
    const { load, lastKill, book, round } = seen;
    checked = load.checked;
    longestPauseMs = Math.max(longestPauseMs, lastKill?.pauseMs ?? 0);
    say(
      `kill ${kill}, round ${round}: ${load.accepted} bets, ${checked} checked, ${load.refused} refused, ` +
        `${load.lost} lost, ${load.doubled} doubled; paused ${lastKill?.pauseMs ?? "–"} ms (at most ${longestPauseMs}); ` +
        `the house has ${(book.house / 100).toFixed(2)} of ${(book.openingBankroll / 100).toFixed(2)}`,
    );
    checkBook(`after kill ${kill}`, book, findings);
    if (book.house < DRY_SHARE * book.openingBankroll) faults.push(`after kill ${kill}, the house is dry`);
    if (load.lost + load.doubled > wrong)
      noteWrongWrite(findings, `${load.lost} bets were lost, and ${load.doubled} doubled`);
    wrong = load.lost + load.doubled;
  }
  return faults;
}
