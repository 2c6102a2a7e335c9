// The end of the script `prepack`, and all of `postpack`. Plain JavaScript for any Node >= 20.
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { hidePrepare, restorePrepare } from "./set-up/packed-manifest.mjs";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const { npm_command: command, npm_config_user_agent: agent = "", npm_lifecycle_event: script } = process.env;

// Other package managers run `prepack` for an install from Git too, and some of them no `postpack`.
if (script === "prepack" && command === "pack" && agent.startsWith("npm/")) hidePrepare(root);
else restorePrepare(root);
