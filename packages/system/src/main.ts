// The command `quorumbook`.
import { loadEnvFile } from "./config/env-file.ts";
import { endSoon } from "./lib/end-soon.ts";
import { runCommand } from "./lib/run-command.ts";
import { loadSettings } from "./cluster-machine/settings/load-settings.ts";
import { AWAIT_PERSON, awaitPerson, keepContainerOpen } from "./processes/open-container.ts";
import { partCommands, systemCommands } from "./system-commands.ts";

const [name, ...words] = process.argv.slice(2);
const command = [...systemCommands, ...partCommands].find((one) => one.name === name);
await runCommand("quorumbook", async () => {
  if (name === "start" && words[0] === AWAIT_PERSON) return await awaitPerson().then(() => Number(words[1]));
  // These tell the machine's own settings from the cluster's.
  if (name === "start" || name === "service" || name === "settings") {
    // The file belongs to another book than a room.
    if (!words.includes("--room")) loadEnvFile(process.env);
  }
  // A part has the settings of its unit or image, a demonstration has its own, and `init` may replace the file.
  else if (name !== "init" && name !== "demo" && !partCommands.some((part) => part === command))
    loadSettings(process.env);
  if (command !== undefined) return await command.run(words);
  await import("./operator/main.ts");
  return Number(process.exitCode ?? 0);
});
if (name === "start" && words[0] !== AWAIT_PERSON) keepContainerOpen(Number(process.exitCode), process.env);
// These may have given up on a folder that hangs.
if (name === "settings" || name === "recover" || (command === undefined && process.exitCode)) endSoon();
