// `quorumbook init --cluster ADDRESS`: makes this machine the first of a cluster. A book of one node grows the same way.
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { writeDurablySync } from "@quorumbook/raft-store/platform";
import { DataFolder, hasUnfinishedJoin, readMarker } from "../../data-folder/data-folder.ts";
import { ENV_FILE, envLine, isSetting, loadEnvFile } from "../../config/env-file.ts";
import { readHost } from "../../config/host-name.ts";
import { ADDRESS, JOIN_SECRET, MACHINES, type Placement, readPlacement } from "../../config/placement.ts";
import { membersOf } from "../../data-folder/members.ts";
import { readSettings } from "../../config/settings.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { decodeText, judgeSettings } from "@quorumbook/server-kit";
import { joinAddress, requireOwnPorts } from "./addresses.ts";
import { isAlone } from "./alone.ts";
import { membersAmong } from "./ask-as-listed.ts";
import { changeAddress } from "./change-address.ts";
import { writeFirstMachine } from "./first-machine.ts";
import { MACHINE_SETTINGS, readMachine, refuseSecondBook } from "./machine.ts";
import { isPersonal } from "./shared-settings.ts";

export interface Founding {
  readonly env: NodeJS.ProcessEnv;
  /** Asks the usual questions, and writes the file of settings. */
  readonly init: (argv: readonly string[]) => Promise<number>;
  readonly write: (text: string) => unknown;
  readonly file?: string;
}

/** @param argv the options of `init`, with `--cluster` among them unless the environment names the machine. @returns the exit code */
export async function foundCluster(argv: readonly string[], founding: Founding): Promise<number> {
  const { env: given, write, file = ENV_FILE } = founding;
  const words = argv.flatMap((word) =>
    word.startsWith("--cluster=") ? ["--cluster", word.slice(10)] : word,
  );
  const placement = readPlacement(given);
  const at = words.indexOf("--cluster");
  const typed = (at < 0 ? placement?.host : words.splice(at, 2)[1]) ?? "";
  if (words.includes("--help") || words.includes("-h")) return await founding.init(words);
  const host = readHost("--cluster", typed);
  if (placement !== undefined && placement.host !== host)
    throw new CommandError(
      `--cluster is ${host}, but ${ADDRESS} is ${placement.host}. Leave the option out`,
      exitCodes.config,
    );
  const settingsNow = () => {
    const env = { ...given };
    loadEnvFile(env, file);
    return { env, ...readSettings(env) };
  };
  const { env: before, dataDir, port, log } = settingsNow();
  if (log !== "raft-store")
    throw new CommandError(
      "a book on NATS has no members that join. See docs/operate/nats.md",
      exitCodes.config,
    );
  const machine = readMachine(dataDir);
  if (machine !== undefined && machine.host !== host && words.length === 0 && !hasUnfinishedJoin(dataDir)) {
    write(await changeAddress(machine, host, { dataDir, port }));
    return exitCodes.ok;
  }
  if (machine !== undefined)
    throw new CommandError(
      placement === undefined
        ? `this machine belongs to a cluster already. ${typedCommand("join-token")} lets another join. Before the first start, you change a setting in ${file}`
        : "this machine has a book already, so no second one is created",
    );
  if (placement !== undefined) {
    refuseTypos(before);
    await refuseLivingCluster(placement, port);
    if (placement.founder !== undefined && readMarker(dataDir) === undefined)
      throw new CommandError(
        `only the first machine in ${MACHINES} creates a book. If there has never been one, run this at ${placement.founder}`,
      );
  }

  const folder = DataFolder.open(dataDir, { nodes: undefined, nodesDefault: 1, log, fresh: false });
  try {
    refuseSecondBook(before, folder);
    const [member, ...others] = membersOf(folder.marker);
    if (member === undefined || others.length > 0) {
      throw new CommandError(
        `the book in ${dataDir} has ${others.length + 1} nodes on this machine, and a machine of a cluster has one. Make it a book of one first, as docs/operate/cluster.md says`,
      );
    }
    await requireOwnPorts(host, port);
    // The volume of a restored book may still have its settings, and its operator repeats the command that made them.
    const keepsFile =
      isAlone(placement) && folder.marker.emptying !== true && existsSync(file) && !words.includes("--force");
    if (keepsFile && words.length > 0)
      write(`The book keeps its settings in ${file}, so the options are not used.\n`);
    else if (!existsSync(file) || words.length > 0) {
      const code = await founding.init(words);
      if (code !== exitCodes.ok) return code;
    }
    folder.begin();
    const env: NodeJS.ProcessEnv = { ...settingsNow().env, ...MACHINE_SETTINGS };
    const hasDatabase = Boolean(env["DATABASE_URL"]);
    if (hasDatabase) env["QUORUMBOOK_KEYS_SECRET"] ||= randomBytes(32).toString("base64url");
    const added = keepSettings(env, placement === undefined ? {} : given, file);
    if (added.length > 0) write(`Added to ${file}: ${added.join(", ")}\n`);

    await writeFirstMachine(dataDir, { nodeId: member.id, host }, hasDatabase);
    const first = joinAddress(host, port).port;
    write(
      placement !== undefined
        ? "The book is set up. A start that is waiting for it continues automatically.\n"
        : `This is the first machine of a cluster. The others must reach ${host} on the TCP ports ${first} and ${first + 1}, and on the UDP port ${first + 1}.\n` +
            `After ${typedCommand("start")}, ${typedCommand("join-token")} lets one more join.\n`,
    );
    if (!hasDatabase && placement?.others.length !== 0)
      write("Without DATABASE_URL, nobody can log in while this machine is down.\n");
    return exitCodes.ok;
  } finally {
    folder.release();
  }
}

/** A book keeps its first settings, and a container without its list of machines would not see that they have a book. */
function refuseTypos(env: NodeJS.ProcessEnv): void {
  const typos = judgeSettings(env).map(({ text }) => text);
  if (env[JOIN_SECRET] && !env[MACHINES])
    typos.push(`${JOIN_SECRET} is set, but ${MACHINES} lists no machines. Set both or neither.`);
  if (typos.length > 0)
    throw new CommandError(
      `no book is created until the settings are corrected:\n  ${typos.join("\n  ")}`,
      exitCodes.config,
    );
}

async function refuseLivingCluster({ others }: Placement, port: number): Promise<void> {
  const [member] = await membersAmong(others, port);
  if (member !== undefined)
    throw new CommandError(
      `${member} has a book already, so no second one is created. ${typedCommand("start")} joins it, or says why it cannot`,
    );
}

/**
 * Adds the environment's settings to the file, so that a service finds them too. Returns their names.
 *
 * @param lasting a container has these at every start
 */
function keepSettings(env: NodeJS.ProcessEnv, lasting: NodeJS.ProcessEnv, file: string): string[] {
  const written = { ...lasting };
  loadEnvFile(written, file);
  const added = Object.entries(env).flatMap(([name, value]) =>
    value && isSetting(name) && !isPersonal(name) && written[name] !== value ? [[name, value] as const] : [],
  );
  const heading =
    "# `join` copies the settings to a new machine. `quorumbook settings` changes them on all, and wins over this file.";
  const lines = added.map((line) => envLine(...line));
  writeDurablySync(file, [decodeText(readFileSync(file)).trimEnd(), "", heading, ...lines, ""].join("\n"));
  return added.map(([name]) => name);
}
