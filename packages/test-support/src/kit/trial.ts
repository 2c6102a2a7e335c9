import { runCommand } from "@quorumbook/system/command";
import { EXIT_NO_SECOND_TRY, takeViolations } from "./safety.ts";

const VIOLATIONS_SHOWN = 10;

/** Runs a trial's main function. After a `SafetyViolation` it exits with `EXIT_NO_SECOND_TRY`, however it ends. */
export async function runTrial(name: string, main: () => Promise<number>): Promise<void> {
  process.on("exit", () => {
    const violations = takeViolations();
    for (const { message } of violations.slice(0, VIOLATIONS_SHOWN))
      process.stderr.write(`no second try: ${message}\n`);
    if (violations.length > 0) process.exitCode = EXIT_NO_SECOND_TRY;
  });
  await runCommand(name, main);
}
