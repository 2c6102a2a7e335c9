// `npm run trial -- world`: plays lives and stories of a whole installation, in one process and by a seed.
import { enableCompileCache } from "node:module";
import { join } from "node:path";

// The cache serves only the modules that are loaded after this call.
enableCompileCache(join(import.meta.dirname, "../../node_modules/.cache/compiled"));
process.env["TZ"] = "UTC";

const { runCommand } = await import("@quorumbook/system/command");
const { worldCommand } = await import("./world-command.ts");
await runCommand("world", () => worldCommand(process.argv.slice(2)));
