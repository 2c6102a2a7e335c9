// Puts a generation of secrets where this machine's servers read it. Each start does it again, which mends an interrupted one.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { makeFolderSync, writeDurablySync } from "@quorumbook/raft-store/platform";
import { accountsSecretsFile } from "@quorumbook/server-kit";
import type { Values } from "../shared-values/held-files.ts";
import { machineFile, readMachine, writeKeyPair } from "../join/machine.ts";
import { type DataFolder, RECEIPT_KEY_FILE, SECRETS_FILE } from "../../data-folder/data-folder.ts";
import { secretsIn } from "./secrets.ts";

/** @returns whether the secrets are new to this machine */
export async function installSecrets(folder: DataFolder, values: Values): Promise<boolean> {
  const secrets = secretsIn(values);
  if (secrets === undefined) return false;
  const { clusterSecret, authority } = secrets;
  const { path: dataDir } = folder;
  const [receiptKey, authData] = [join(dataDir, RECEIPT_KEY_FILE), join(dataDir, "auth")];
  makeFolderSync(authData);
  writeIfOther(accountsSecretsFile(authData), JSON.stringify(secrets.accounts));
  writeIfOther(receiptKey, secrets.receiptKey);
  const forNodes = JSON.stringify({
    QUORUMBOOK_CLUSTER_SECRET: clusterSecret,
    QUORUMBOOK_RECEIPT_KEY: receiptKey,
  });
  if (hasText(join(dataDir, SECRETS_FILE), forNodes)) return false;
  const machine = readMachine(dataDir);
  if (machine !== undefined && authority !== undefined) {
    const { certify } = await import("../join/certificates.ts");
    const own = await certify(authority, machine.nodeId);
    rmSync(machineFile(dataDir, "tokens"), { recursive: true, force: true });
    writeKeyPair(dataDir, "node", own);
    writeKeyPair(dataDir, "authority", authority);
  }
  folder.remember({ clusterSecret });
  // This file comes last, because the nodes read all the others when it changes.
  writeDurablySync(join(dataDir, SECRETS_FILE), forNodes);
  return true;
}

function writeIfOther(file: string, text: string): void {
  if (!hasText(file, text)) writeDurablySync(file, text);
}

function hasText(file: string, text: string): boolean {
  return existsSync(file) && readFileSync(file, "utf8") === text;
}
