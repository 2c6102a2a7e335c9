import { existsSync, readFileSync } from "node:fs";
import { runCommand } from "@quorumbook/system/command";
import { noteCrashesIn } from "./crashes.ts";
import { EXIT_NO_SECOND_TRY, takeViolations } from "./safety.ts";

const VIOLATIONS_SHOWN = 10;
const logs = new Set<string>();

/** Names the output of a launcher that the kit has not started. It is searched for crashes when the trial ends. */
export function watchLog(file: string): void {
  logs.add(file);
}

/** Runs a trial's main function. After a `SafetyViolation` it exits with `EXIT_NO_SECOND_TRY`, however it ends. */
export async function runTrial(name: string, main: () => Promise<number>): Promise<void> {
  process.on("exit", () => {
    for (const log of logs) if (existsSync(log)) noteCrashesIn(readFileSync(log, "utf8"));
    const violations = takeViolations();
    for (const { message } of violations.slice(0, VIOLATIONS_SHOWN))
      process.stderr.write(`no second try: ${message}\n`);
    if (violations.length > 0) process.exitCode = EXIT_NO_SECOND_TRY;
  });
  await runCommand(name, async () => {
    try {
      return await main();
    } catch (error) {
      // CI's summary shows this line, where the whole error may be long.
      if (process.env["CI"] === "true")
        process.stderr.write(`first error: ${String(error).split("\n", 1)[0]}\n`);
      throw error;
    }
  });
}
