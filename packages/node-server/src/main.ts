// The game node as a process: command line, signals, exit codes.
import {
  ConfigError,
  EXIT_BAD_CONFIG,
  EXIT_DAMAGED,
  EXIT_FATAL,
  isDamage,
  type RunningPart,
  standardLogOutput,
  variablesHelp,
} from "@quorumbook/server-kit";
import { Command, Option } from "commander";
import pino from "pino";
import { receiptKeyPem, VARIABLES } from "./config.ts";
import { runNode } from "./run-node.ts";

/** A slower shutdown is forced. All waiting requests have been answered by then. */
const STOP_MS_MAX = 10_000;

async function main(): Promise<void> {
  const { printReceiptKey, nameDamage } = new Command("game-node")
    .description("A node of Quorumbook: the replicated book behind REST and WebSocket.")
    .option("--print-receipt-key", "print the private key of receipts, for QUORUMBOOK_RECEIPT_KEY, and exit")
    .addOption(new Option("--name-damage", "for `start`: exit with 65, not 70, for corrupt files").hideHelp())
    .addHelpText("after", `\nEnvironment:\n${variablesHelp(VARIABLES)}`)
    .parse()
    .opts<{ printReceiptKey?: true; nameDamage?: true }>();
  const { env } = process;
  if (printReceiptKey) {
    try {
      process.stdout.write(receiptKeyPem(env));
    } catch (error) {
      exitIfMisconfigured(error);
      throw error;
    }
    return;
  }
  const output = standardLogOutput();
  const logger = pino({ base: { node: env["QUORUMBOOK_NODE_ID"], pid: process.pid } }, output);
  const onFatal = (error: unknown): never => {
    exitIfMisconfigured(error);
    logger.fatal({ err: error }, "the node stops: its state cannot be trusted");
    process.exit(nameDamage && isDamage(error) ? EXIT_DAMAGED : EXIT_FATAL);
  };
  process.on("uncaughtException", onFatal);
  process.on("unhandledRejection", onFatal);
  const node = await runNode({ env, output, onFatal }).catch(onFatal);
  stopOnSignal(node, logger);
  process.on("SIGHUP", () => node.reload?.());
}

function exitIfMisconfigured(error: unknown): void {
  if (!(error instanceof ConfigError)) return;
  process.stderr.write(`${error.message}\n`);
  process.exit(EXIT_BAD_CONFIG);
}

/** The first signal stops the node cleanly. Later ones are ignored, because a process group can get several. */
function stopOnSignal(node: RunningPart, logger: pino.Logger): void {
  let stopping = false;
  const stop = async (signal: string): Promise<void> => {
    if (stopping) return;
    stopping = true;
    setTimeout(() => {
      logger.warn("the shutdown took too long and is forced");
      process.exit(0);
    }, STOP_MS_MAX).unref();
    await node.close(signal);
    process.exit(0);
  };
  process.on("SIGTERM", (signal) => void stop(signal));
  process.on("SIGINT", (signal) => void stop(signal));
}

await main();
