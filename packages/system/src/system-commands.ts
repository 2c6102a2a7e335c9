import { pathToFileURL } from "node:url";
import { replaceProcess } from "@quorumbook/raft-store/platform";
import { THREAD_POOL, v8PoolFlags } from "@quorumbook/server-kit";
import { readPlacement } from "./config/placement.ts";
import { type Programs, programs } from "./processes/programs.ts";
import { youngGenerationFlags } from "./processes/young-generation.ts";
import { withTypedCommands } from "./lib/typed-command.ts";

/**
 * A command that runs the system, or a part of it, on this machine. It loads its own parser, which also
 * writes its help, and none of the other commands.
 */
export interface SystemCommand {
  readonly name: string;
  readonly description: string;
  /** For suggestions after a typo. */
  readonly subcommands?: readonly string[];
  /** @returns the exit code */
  run(words: readonly string[]): Promise<number>;
}

function toOutput(text: string): void {
  process.stdout.write(withTypedCommands(text));
}

// Each loads its code when it runs: `start` stays in memory for as long as the system does.
export const systemCommands: readonly SystemCommand[] = [
  {
    name: "demo",
    description: "show a live Saturday with simulated matches, in a temporary book",
    run: async (words) => {
      const { demoCommand } = await import("./demo/demo-command.ts");
      return demoCommand(words, process.env, programs);
    },
  },
  {
    name: "init",
    description: "set up a book for a club, an operator or a site",
    run: async (words) => {
      const { initCommand } = await import("./init/init-command.ts");
      const { bookSettings } = await import("./cluster-machine/settings/book-settings.ts");
      const init = (argv: readonly string[], env: NodeJS.ProcessEnv = process.env) =>
        initCommand(argv, env, { input: process.stdin, output: process.stdout }, undefined, bookSettings);
      const isPlaced = readPlacement(process.env) !== undefined;
      if (!isPlaced && !words.some((word) => /^--cluster(?:=|$)/.test(word))) return init(words);
      const { foundCluster } = await import("./cluster-machine/join/found-cluster.ts");
      // A cluster keeps the database's address by itself, with all other settings.
      const initFirst = (argv: readonly string[]) => init(argv, { ...process.env, DATABASE_URL: "" });
      return foundCluster(words, { env: process.env, init: initFirst, write: toOutput });
    },
  },
  {
    name: "join-token",
    description: "print a token with which one more machine can join this one's cluster",
    run: async (words) => {
      const { tokenCommand } = await import("./cluster-machine/join/token-command.ts");
      const { untilRotated } = await import("./cluster-machine/secrets/follow-members.ts");
      return tokenCommand(words, process.env, toOutput, (text) => process.stderr.write(text), untilRotated);
    },
  },
  {
    name: "join",
    description: "make this machine a member of a cluster, using a token on standard input",
    run: async (words) => {
      const { joinCommand } = await import("./cluster-machine/join/join-command.ts");
      return joinCommand(words, process.env, { input: process.stdin, write: toOutput });
    },
  },
  {
    name: "start",
    description: "run game nodes, accounts, web page and gateway; Ctrl-C stops them",
    run: async (words) => {
      const { startCommand } = await import("./start/start-command.ts");
      return startCommand(words, process.env, programs);
    },
  },
  {
    name: "host-link",
    description: "print a sign-in link for the host of a running room",
    run: async (words) => {
      const { hostLinkCommand } = await import("./start/host-link.ts");
      return hostLinkCommand(words, process.env, toOutput);
    },
  },
  {
    name: "settings",
    description: "show the settings, or change them on every machine",
    subcommands: ["show", "set", "unset", "release", "save"],
    run: async (words) => {
      const { settingsCommand } = await import("./cluster-machine/settings/settings-command.ts");
      return settingsCommand(words, process.env, { input: process.stdin, write: toOutput });
    },
  },
  {
    name: "rotate-secrets",
    description: "replace the book's certificates, keys and secrets on every machine, while it runs",
    run: async (words) => {
      const { rotateCommand } = await import("./cluster-machine/secrets/rotate-command.ts");
      return rotateCommand(words, process.env, toOutput);
    },
  },
  {
    name: "service",
    description: "print a systemd unit that starts the book at boot",
    run: async (words) => {
      const { serviceCommand } = await import("./start/service-command.ts");
      return serviceCommand(words, process.env, (text) => process.stdout.write(text));
    },
  },
  {
    name: "cluster",
    description: "list the nodes; kill, pause, restart or add one",
    subcommands: ["kill", "pause", "restart", "shrink"],
    run: async (words) => {
      const { clusterCommand } = await import("./control/cluster-command.ts");
      const out = (text: string): unknown => process.stdout.write(text);
      const tell = (text: string): unknown => process.stderr.write(text);
      return clusterCommand(words, process.env, out, tell);
    },
  },
];

/** The parts of a system, for machines that each run one of them: systemd units and images start these. */
export const partCommands: readonly SystemCommand[] = [
  part("game-node", "node", "run a game node: the replicated book behind REST and WebSocket"),
  part("auth-server", "auth", "run the server of accounts and tokens, which also serves the web page"),
  part("entry-point", "gateway", "run the built-in gateway, which passes requests to the others"),
];

function part(name: string, program: Exclude<keyof Programs, "parts">, description: string): SystemCommand {
  return {
    name,
    description,
    run: async (words) => {
      const file = programs[program];
      if (process.env["UV_THREADPOOL_SIZE"] === undefined && canReplaceProcess()) {
        const young = youngGenerationFlags("part", { env: process.env, flags: process.execArgv });
        const args = [...v8PoolFlags(), ...young, ...process.execArgv, ...process.argv.slice(1)];
        replaceProcess(args, { ...process.env, ...THREAD_POOL });
      }
      process.argv = [process.execPath, file, ...words];
      await import(pathToFileURL(file).href);
      return Number(process.exitCode ?? 0);
    },
  };
}

/** Replacing it closes a process manager's IPC channel and inherited descriptors, and Node's permission model forbids it. */
function canReplaceProcess(): boolean {
  const settings = [...process.execArgv, ...Object.values(process.env)].join(" ");
  const namesDescriptor = /\/(?:dev|proc\/\w+)\/fd\//.test(settings);
  return process.send === undefined && !namesDescriptor && !Object.hasOwn(process, "permission");
}
