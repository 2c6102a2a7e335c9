// `npm run dev`: Vite serves the page from source, in front of a one-node book that restarts after each server edit.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import {
  CommandError,
  projectRoot,
  readOptions,
  runCommand,
  sourceFlags,
  wholeNumber,
} from "@quorumbook/system/command";
import { buildPage } from "@quorumbook/test-support/programs";
import { createLogger, createServer, type ViteDevServer } from "vite";

const HELP = `Usage: npm run dev -- [--port N] [--inspect-port N]

Runs the system from source, on its own data in data-dev. The page reloads after
a web edit, and the servers restart after any other. Delete data-dev to reset it.

  --port N          the page's port (PORT, or 8080); the servers take N+30 to N+51
  --inspect-port N  the debugger's port on 127.0.0.1 (9229)
`;

const FOLDER = join(projectRoot, "data-dev");
const PACKAGES = join(projectRoot, "packages");
const PASSWORD = "for-development-only";
/** No other setting reaches the book, so it cannot touch a real database or backup. */
const FOREIGN_SETTING = /^(?:QUORUMBOOK_(?!LOG_LEVEL$)|DATABASE_URL$)/;

await runCommand("dev", async () => {
  const options = new Map([
    ["port", process.env["PORT"] || "8080"],
    ...readOptions(process.argv.slice(2), ["port", "inspect-port"]),
  ]);
  if (options.has("help")) {
    process.stdout.write(HELP);
    return 0;
  }
  const port = wholeNumber(options, "port", 8080, 1, 65_000);
  const inspectPort = wholeNumber(options, "inspect-port", 9229, 1, 65_535);
  // auth-server needs some build of the page, although Vite serves it.
  if (!existsSync(join(PACKAGES, "web/dist/index.html"))) await buildPage();
  const page = await servePage(port, port + 30);
  const book = watchBook(port + 30, inspectPort);
  // Vite's own handler would exit before the book has stopped.
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.removeAllListeners(signal).on(signal, () => book.kill());
  relay(
    book,
    `
  Ready:    http://127.0.0.1:${port}
  sign in   admin, ${PASSWORD}
  debugger  127.0.0.1:${inspectPort}
  logs      QUORUMBOOK_DATA=data-dev/data npm run -s quorumbook -- logs
`,
  );
  await once(book, "close");
  await page.close();
  return 0;
});

async function servePage(port: number, bookPort: number): Promise<ViteDevServer> {
  const book = { target: `http://127.0.0.1:${bookPort}`, ws: true };
  const logger = createLogger("warn", { allowClearScreen: false });
  const page = await createServer({
    configFile: join(PACKAGES, "web/vite.config.ts"),
    // Each restart of the book breaks the page's requests, which it then retries.
    customLogger: {
      ...logger,
      error: (text, more) => /proxy (?:socket )?error/.test(text) || logger.error(text, more),
    },
    server: {
      port,
      strictPort: true,
      proxy: Object.fromEntries(
        ["/api", "/ws", "/docs", "^/lab\\b", "/manifest.json"].map((path) => [path, book]),
      ),
    },
  });
  return await page.listen().catch(async (error: unknown) => {
    await page.close();
    throw new CommandError(`${(error as Error).message}. To use another: npm run dev -- --port 9000`);
  });
}

function watchBook(port: number, inspectPort: number): ChildProcess {
  mkdirSync(FOLDER, { recursive: true });
  const sources = readdirSync(PACKAGES)
    .filter((name) => name !== "web" && name !== "test-support")
    .map((name) => join(PACKAGES, name, "src"))
    .filter((folder) => existsSync(folder));
  const flags = [
    ...sources.map((folder) => `--watch-path=${folder}`),
    "--watch-preserve-output",
    `--inspect=127.0.0.1:${inspectPort}`,
  ];
  // With --crashes, the book does not start itself a second time to tune its heap, which would drop the debugger.
  const start = [join(PACKAGES, "system/src/main.ts"), "start", "--crashes", "0"];
  const inherited = Object.entries(process.env).filter(([name]) => !FOREIGN_SETTING.test(name));
  return spawn(process.execPath, [...flags, ...sourceFlags, ...start], {
    cwd: FOLDER,
    env: {
      ...Object.fromEntries(inherited),
      PORT: String(port),
      QUORUMBOOK_NODES: "1",
      QUORUMBOOK_ADMIN: `admin:${PASSWORD}`,
    },
    stdio: ["ignore", "pipe", "inherit"],
  });
}

/** Prints the book's lines, but replaces its banner, which has the address behind Vite. */
function relay(book: ChildProcess, banner: string): void {
  let isInBanner = false;
  createInterface(book.stdout!).on("line", (line) => {
    const isReady = line.includes("Quorumbook is ready:");
    isInBanner = isReady || (isInBanner && !/^\S/.test(line));
    if (isReady) process.stdout.write(`${banner}\n`);
    else if (!isInBanner && line !== "")
      process.stdout.write(`${line.replace(/^(\S*Restarting) .*'/, "$1 …")}\n`);
  });
}
