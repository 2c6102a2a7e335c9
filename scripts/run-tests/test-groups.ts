import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** A vitest project, and the programs that it needs. */
export interface TestGroup {
  readonly project: string;
  readonly what: string;
  /** Whether `npm test` runs it too. */
  readonly isQuick?: true;
  /** Whether its tests only compute, and start no servers. */
  readonly isPure?: true;
  /** A program that must be installed under one of these names. */
  readonly needs?: { readonly name: string; readonly programs: readonly string[] };
}

export const testGroups: readonly TestGroup[] = [
  { project: "unit", what: "the pure parts", isQuick: true, isPure: true },
  {
    project: "archived",
    what: "the book and the node once more, with all rows in the archive",
    isPure: true,
  },
  {
    project: "smoke",
    what: "a bet after npm start, and one on three nodes of which one is killed",
    isQuick: true,
  },
  { project: "integration", what: "real sockets, disks and processes" },
  { project: "uws", what: "a node on uWebSockets.js" },
  {
    project: "browser",
    what: "the web app in a real browser",
    needs: { name: "Chromium", programs: ["chromium", "chromium-browser", "google-chrome"] },
  },
];

/** Tests that run only if their program is installed. */
export const optionalTests: readonly TestGroup[] = [
  {
    project: "integration",
    what: "the account store on a real database",
    needs: { name: "MariaDB", programs: ["mariadbd"] },
  },
  {
    project: "integration",
    what: "the entry point of deploy/nginx",
    needs: { name: "nginx", programs: ["nginx"] },
  },
  {
    project: "integration",
    what: "the book on NATS JetStream",
    needs: { name: "nats-server", programs: ["nats-server"] },
  },
];

/** Whether one of these programs is on the machine. */
export function isInstalled(programs: readonly string[], path: string): boolean {
  const folders = [...path.split(delimiter), "/usr/sbin", "/usr/local/sbin", "/sbin"];
  return programs.some((program) =>
    folders.some((folder) => folder !== "" && existsSync(join(folder, program))),
  );
}
