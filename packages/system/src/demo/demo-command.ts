// `quorumbook demo`: a whole system in a temporary folder, with a live Saturday in it.
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { serveControl } from "../control/control-server.ts";
import type { AdminCredentials } from "../supervisor/create-admin.ts";
import { DEMO_FOLDER_PREFIX } from "../data-folder/find-book.ts";
import { HOST, portsFrom } from "../config/ports.ts";
import { failoversTo } from "../logs/failovers.ts";
import type { Programs } from "../processes/programs.ts";
import { readSettings } from "../config/settings.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { stopSignals } from "../lib/stop-signals.ts";
import { ownCommand, parseOptions, wholeNumber } from "../lib/options.ts";
import { commandFor } from "../data-folder/this-book.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { Demonstration, type SeasonOptions } from "./demonstration.ts";
import { prepareTemporaryBook, temporaryEnv } from "./temporary-book.ts";
import { commandTable } from "../lib/command-table.ts";

const command = () =>
  ownCommand("demo")
    .description(
      "Shows a live Saturday on three nodes: real fixtures, simulated matches, and a crowd that bets on them. It needs no network. Its data are in a temporary folder, and are deleted when it stops.",
    )
    .option("--rounds <n>", "begin a new book after so many rounds (38)")
    .option("--speed <n>", "play N times as fast, 1 to 30 (1: a match takes six minutes)")
    .addHelpText(
      "after",
      `
Settings (environment):
  PORT              the page's port (8080); the nodes take the ports up to PORT+23
  QUORUMBOOK_ADMIN  name:password of the admin; if unset, a password is generated and printed

Ctrl-C stops it. ${typedCommand("start")} runs a book of your own.`,
    );

const BANKROLL = 100_000_000;

/** Runs until it is told to stop. Returns the exit code. */
export async function demoCommand(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  run: Programs,
): Promise<number> {
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => stream.destroy());
  const options = parseOptions(command(), argv, (text) => process.stdout.write(text));
  if (options === undefined) return exitCodes.ok;
  const upTo = (most: number, name: string) =>
    options.has(name) ? wholeNumber(options, name, most, 1, most) : undefined;
  const season = { rounds: upTo(38, "rounds"), speed: upTo(30, "speed") };
  const stop = new AbortController();
  for (const signal of stopSignals()) process.on(signal, () => stop.abort());
  const demoEnv = {
    ...temporaryEnv(env),
    QUORUMBOOK_ADMIN: env["QUORUMBOOK_ADMIN"] || `admin:${randomBytes(9).toString("base64url")}`,
    QUORUMBOOK_BANKROLL: String(BANKROLL),
    QUORUMBOOK_FUND: String(BANKROLL / 5),
    QUORUMBOOK_RULES: JSON.stringify({ oddsLadder: true }),
  };
  while (!stop.signal.aborted) {
    const dataDir = mkdtempSync(join(tmpdir(), DEMO_FOLDER_PREFIX));
    const isPasswordShown = !env["QUORUMBOOK_ADMIN"];
    try {
      await playSeason(
        { ...demoEnv, QUORUMBOOK_DATA: dataDir },
        run,
        { ...season, isPasswordShown },
        stop.signal,
      );
    } finally {
      rmSync(dataDir, { recursive: true, force: true });
    }
    print(stop.signal.aborted ? "stopped; its data are deleted" : "the season is over; a new book begins");
  }
  return exitCodes.ok;
}

async function playSeason(
  env: NodeJS.ProcessEnv,
  run: Programs,
  { isPasswordShown, ...season }: SeasonOptions & { readonly isPasswordShown: boolean },
  stop: AbortSignal,
): Promise<void> {
  const settings = readSettings(env, { demo: true });
  const ports = portsFrom(settings.port);
  const logged = failoversTo((line) => stop.aborted || print(line));
  const { supervisor, folder } = await prepareTemporaryBook(settings, env, run, { print, logged });
  const demo = new Demonstration(supervisor, ports, { isOpen: true, say: print });
  const control = await serveControl(supervisor, ports.control, demo.server);
  const over = new AbortController();
  const stopped = stop.aborted ? Promise.resolve() : once(stop, "abort", { signal: over.signal });
  const play = async (): Promise<void> => {
    await supervisor.start(stop);
    stop.throwIfAborted();
    const [, username = "", password = ""] = /^([^:]*):(.*)$/s.exec(settings.admin ?? "") ?? [];
    const [{ ended }] = await Promise.all([
      demo.openSeason({ username, password }, season),
      demo.load.prepare(),
    ]);
    if (!stop.aborted)
      printBanner(
        settings.port,
        { username, password: isPasswordShown ? password : "(QUORUMBOOK_ADMIN)" },
        folder.path,
      );
    // The crowd comes last, because each of its passwords takes time to hash.
    await Promise.all([demo.load.start(), ended]);
  };
  try {
    supervisor.announce();
    print("starting three game nodes, a league and a crowd …");
    await Promise.race([stopped, play()]);
  } finally {
    over.abort();
    demo.close();
    control.close();
    control.closeAllConnections();
    await supervisor.stop();
    folder.release();
  }
}

function printBanner(port: number, { username, password }: AdminCredentials, dataDir: string): void {
  const lines = [
    "",
    `  Quorumbook is ready:  http://${HOST}:${port}/`,
    "",
    "  Bet as a guest, then kill the leader: no bet goes missing. The matches are simulated, and the money is play money.",
    "",
    `  To run the desk, sign in. Username of the admin: ${username}, password: ${password}`,
    `  Ctrl-C stops the demo, and deletes its data in ${dataDir}`,
    "",
    ...commandTable([
      ["test a failover", commandFor(dataDir, "cluster kill leader")],
      ["get a verdict on another book", typedCommand("drill")],
      ["run a book of your own", typedCommand("start")],
    ]),
    "",
  ];
  process.stdout.write(`${lines.join("\n")}\n`);
}

function print(line: string): void {
  process.stdout.write(`quorumbook: ${line}\n`);
}
