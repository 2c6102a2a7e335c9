// Turns an empty folder into that of a member, whichever way the machine was admitted.
import { accessSync, constants, existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { makeFolderSync, writeDurablySync } from "@quorumbook/raft-store/platform";
import { envLine } from "../../config/env-file.ts";
import { DEFAULT_PORT, readDataDir } from "../../config/settings.ts";
import { hasUnfinishedJoin, markJoined, markJoining } from "../../data-folder/data-folder.ts";
import { ClusterValues } from "../shared-values/cluster-values.ts";
import { heldFile, type MemberKey, writeHeldFile } from "../shared-values/held-files.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { certify } from "./certificates.ts";
import { MACHINE_SETTINGS, readMachine, writeKeyPair, writeMachine } from "./machine.ts";
import type { Grant } from "./messages.ts";
import { adoptSettings } from "./shared-settings.ts";

const HEADING = "# The cluster's settings.";

interface Newcomer {
  readonly nodeId: string;
  readonly host: string;
  readonly port: number;
  readonly memberKey: MemberKey;
  /** The settings that its environment will have at every start. A copy in the file would outlast their removal. */
  readonly lasting?: NodeJS.ProcessEnv;
}

/** Only what an unfinished join has left may be replaced. */
export function claimFolder(file: string, dataDir: string): void {
  const isRepeat = hasUnfinishedJoin(dataDir);
  const isTaken =
    !isRepeat && existsSync(dataDir) && readdirSync(dataDir).some((name) => name !== "lost+found");
  const isLeftOver = () =>
    isRepeat && readMachine(dataDir) !== undefined && readFileSync(file, "utf8").startsWith(HEADING);
  if (isTaken || (existsSync(file) && !isLeftOver()))
    throw new CommandError(
      `${isTaken ? `${dataDir} is not empty` : `${file} exists`}, and join replaces nothing. Run it in an empty folder`,
    );
  try {
    accessSync(dirname(resolve(file)), constants.W_OK);
    makeFolderSync(dataDir);
    markJoining(dataDir);
  } catch (cause) {
    throw new CommandError(`cannot write here: ${(cause as Error).message}`, exitCodes.config, { cause });
  }
}

/** The folder must be claimed. @param file that of the settings */
export async function storeGrant(
  grant: Grant,
  { nodeId, host, port, memberKey, lasting = {} }: Newcomer,
  env: NodeJS.ProcessEnv,
  file: string,
): Promise<void> {
  const dataDir = readDataDir(env);
  const { peers, replaces, accountsAt } = grant;
  // An unfinished join may have left values that are sealed to another key.
  rmSync(heldFile(dataDir, ""), { recursive: true, force: true });
  writeHeldFile(dataDir, "member.key", JSON.stringify(memberKey));
  const held = await ClusterValues.at(dataDir).newest(grant.sealed);
  if (held.revision > 0) writeHeldFile(dataDir, "values.json", JSON.stringify(held));
  writeKeyPair(dataDir, "authority", grant.authority);
  writeKeyPair(dataDir, "node", await certify(grant.authority, nodeId));
  const variables: Record<string, string> = {
    ...adoptSettings(grant.settings, dataDir),
    ...MACHINE_SETTINGS,
  };
  if (port !== DEFAULT_PORT) variables["PORT"] = String(port);
  if (env["QUORUMBOOK_DATA"]) variables["QUORUMBOOK_DATA"] = dataDir;
  writeMachine(dataDir, { format: 1, nodeId, host, peers, replaces, accountsAt });
  const lines = Object.entries(variables)
    .filter(([name]) => !lasting[name])
    .map((line) => envLine(...line));
  writeDurablySync(
    file,
    [
      `${HEADING} \`quorumbook settings\` changes them on every machine, and wins over this copy.`,
      ...lines,
      "",
    ].join("\n"),
  );
  // The marker comes last, so that a join that was interrupted cannot be started.
  markJoined(dataDir, grant);
}
