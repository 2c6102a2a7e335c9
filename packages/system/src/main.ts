// The command `quorumbook`.
import { bypassProxy } from "@quorumbook/server-kit";
import { loadEnvFile } from "./config/env-file.ts";
import { readDataDir } from "./config/settings.ts";
import { withOwnerAdvice } from "./data-folder/owner-advice.ts";
import { endSoon } from "./lib/end-soon.ts";
import { runCommand } from "./lib/run-command.ts";
import { survivesHangUp } from "./lib/stop-signals.ts";
import { loadSettings } from "./cluster-machine/settings/load-settings.ts";
import { AWAIT_PERSON, awaitPerson, keepContainerOpen } from "./processes/open-container.ts";
import { partCommands, systemCommands } from "./system-commands.ts";

const [name, ...words] = process.argv.slice(2);
const command = [...systemCommands, ...partCommands].find((one) => one.name === name);

async function run(): Promise<number> {
  if (name === "start" && words[0] === AWAIT_PERSON) return await awaitPerson().then(() => Number(words[1]));
  // These tell the machine's own settings from the cluster's.
  if (name === "start" || name === "service" || name === "settings") {
    // The file belongs to another book than a room.
    if (!words.includes("--room")) loadEnvFile(process.env);
  }
  // A part has the settings of its unit or image, a demonstration has its own, and `init` may replace the file.
  else if (name !== "init" && name !== "demo" && !partCommands.some((part) => part === command))
    loadSettings(process.env);
  bypassProxy();
  if (command !== undefined) return await command.run(words);
  await import("./operator/main.ts");
  return Number(process.exitCode ?? 0);
}

if (survivesHangUp()) process.on("SIGHUP", () => undefined);
await runCommand("quorumbook", () =>
  run().catch((error: unknown) => {
    throw withOwnerAdvice(error, readDataDir(process.env));
  }),
);
if (name === "start" && words[0] !== AWAIT_PERSON) keepContainerOpen(Number(process.exitCode), process.env);
// These may have given up on a folder that hangs.
if (name === "settings" || name === "recover" || (command === undefined && process.exitCode)) endSoon();
