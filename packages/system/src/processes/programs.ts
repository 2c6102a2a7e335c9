import { pathToFileURL } from "node:url";
import type { RunPart } from "@quorumbook/server-kit";
import { productFile, sourceFlags } from "../lib/program-files.ts";

/** The programs of the system. Tests can substitute stubs. */
export interface Programs {
  readonly gateway: string;
  /** Runs nginx in the place of the gateway. */
  readonly nginx: string;
  readonly auth: string;
  readonly node: string;
  /** Loads the same servers as parts of this process. Without it, each gets a process. */
  readonly parts?: Parts;
}

export type Parts = Readonly<Record<"gateway" | "auth" | "node", () => Promise<RunPart>>>;

export const programs: Programs = {
  gateway: productFile("gateway.js", "packages/entry-point/src/main.ts"),
  nginx: productFile("nginx.js", "packages/system/src/nginx/main.ts"),
  auth: productFile("auth.js", "packages/auth-server/src/main.ts"),
  node: productFile("node.js", "packages/node-server/src/main.ts"),
  parts: {
    gateway: async () => (await import("@quorumbook/entry-point")).runGateway,
    auth: async () => (await import("@quorumbook/auth-server/run")).runAuth,
    node: async () => (await import("@quorumbook/node-server/run")).runNode,
  },
};

/** The command `quorumbook` itself. */
export const commandFile = productFile("main.js", "packages/system/src/main.ts");

/** Node flags that make a child exit with its parent. */
export const childFlags: readonly string[] = [
  ...sourceFlags,
  // Node reads this as a URL: a plain path would break in a folder with #, % or ? in its name.
  `--import=${pathToFileURL(productFile("exit-with-parent.js", "packages/system/src/processes/exit-with-parent.ts")).href}`,
];

export const webRoot = productFile("web", "packages/web/dist");
