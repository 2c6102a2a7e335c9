// How package.json starts a tool: sets the checkout up, and then runs the file on the pinned Node, with the packages
// resolved to their source. Like bootstrap.mjs, it is plain JavaScript for any Node >= 20.
//
//   node scripts/run.mjs [--no-web] FILE [ARGUMENT...]
//
// `npm start` and `npm run demo` do the two steps themselves, so that no process stands between npm's signals and the
// system on any Node. Their parentheses keep the shell from remembering the `node` that it found before the set-up.
//
// If another system has installed this checkout, its pinned Node is first on npm's PATH, and cannot run. So the scripts that
// a newcomer types try `node` first, and otherwise set up with npm's own, `$NODE`. cmd.exe lacks that syntax, but never gets
// that far, because it ignores another system's `node`.
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { execProgram, runScript } from "../packages/raft-store/src/platform/scripts.mjs";

const words = process.argv.slice(2);
const flags = words[0] === "--no-web" ? words.splice(0, 1) : [];

const bootstrap = fileURLToPath(new URL("bootstrap.mjs", import.meta.url));
const { status } = spawnSync(process.execPath, [bootstrap, ...flags], { stdio: "inherit" });
if (status !== 0) process.exit(status ?? 1);

// npm puts the pinned Node first on the PATH, but it may have been installed only now.
const node = String(runScript("node", ["-p", "process.execPath"], {}).stdout).trim();
execProgram(node, ["--conditions=@quorumbook/source", ...words]);
