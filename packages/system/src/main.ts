// The command `quorumbook`.
import { survivesHangUp } from "@quorumbook/raft-store/platform";
import { bypassProxy } from "@quorumbook/server-kit";
import { outputKindOf, watchOutput } from "./lib/closed-output.ts";
import { endSoon } from "./lib/end-soon.ts";
import { explained, runCommand } from "./lib/run-command.ts";
import { withSourceLines } from "./lib/source-lines.ts";
import { AWAIT_PERSON, awaitPerson, keepContainerOpen } from "./processes/open-container.ts";
import { partCommands, systemCommands } from "./system-commands.ts";

const standalone = new Map([...systemCommands, ...partCommands].map((one) => [one.name, one]));

// Only a command's own parser knows its help.
if (process.argv[2] === "help" && standalone.has(process.argv[3] ?? ""))
  process.argv = [...process.argv.toSpliced(2, 1), "--help"];
const [name = "", ...words] = process.argv.slice(2);
const command = standalone.get(name);

async function run(): Promise<number> {
  if (name === "start" && words[0] === AWAIT_PERSON) return await awaitPerson().then(() => Number(words[1]));
  // The overview and the release's number are the same for every book.
  if (!/^(?:-V|--version|-h|--help|)$/.test(name)) await takeSettings();
  bypassProxy();
  if (command !== undefined) {
    // Servers run for months, and deal with their own output.
    if (!/^(?:start|demo)$/.test(name) && !partCommands.includes(command))
      watchOutput(() => outputKindOf(name, process.env));
    return await command.run(words);
  }
  await import("./operator/main.ts");
  return Number(process.exitCode ?? 0);
}

async function takeSettings(): Promise<void> {
  const { loadEnvFile } = await import("./config/env-file.ts");
  const { loadSettings } = await import("./cluster-machine/settings/load-settings.ts");
  const { adviseOn } = await import("./data-folder/this-book.ts");
  // These tell the machine's own settings from the cluster's.
  if (name === "start" || name === "service" || name === "settings") {
    if (name === "start" && words.includes("--temporary")) return;
    // The file belongs to another book than a room.
    if (!words.includes("--room")) loadEnvFile(process.env);
  }
  // A part has the settings of its unit or image, a room or a temporary book has its own, and `init` may replace the file.
  else if (
    !["init", "demo", "drill", "host-link"].includes(name) &&
    !partCommands.some((part) => part === command)
  )
    loadSettings(process.env);
  // Help speaks of no particular book, and a temporary book names itself.
  if (
    !/^(?:help|demo|drill|)$/.test(name) &&
    !process.argv.some((word) => word === "--help" || word === "-h")
  )
    adviseOn(process.env);
}

// A closed pipe, as after `| head`, is not a failure.
for (const stream of [process.stdout, process.stderr]) {
  stream.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE" && stream.listenerCount("error") === 1) throw error;
  });
}
if (survivesHangUp()) process.on("SIGHUP", () => undefined);
await runCommand("quorumbook", () =>
  run().catch(async (error: unknown) => {
    if (error instanceof Error && !explained(error)) error.stack &&= withSourceLines(error.stack);
    const { readDataDir } = await import("./config/settings.ts");
    const { withOwnerAdvice } = await import("./data-folder/owner-advice.ts");
    throw withOwnerAdvice(error, readDataDir(process.env));
  }),
);
if (name === "start" && words[0] !== AWAIT_PERSON && !words.includes("--temporary"))
  keepContainerOpen(Number(process.exitCode), process.env);
// These may have given up on a folder that hangs.
if (name === "settings" || name === "recover" || (command === undefined && process.exitCode)) endSoon();
