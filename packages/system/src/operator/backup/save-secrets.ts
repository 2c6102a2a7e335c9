// Saves the accounts and the receipt key next to a backup. They come after the book, so that they have all its customers.
import { rm } from "node:fs/promises";
import { writeDurably } from "@quorumbook/raft-store/platform";
import { checkEncrypted, encrypt } from "@quorumbook/server-kit";
import type { Connection } from "../online/connection.ts";
import { type Secret, secretBeside, SECRETS } from "./backup-parts.ts";
import { isHere, localAccounts, type LocalBook, localKeys } from "./local-secrets.ts";

export interface SavedSecrets {
  /** The files next to the backup. */
  readonly secrets: readonly string[];
  /** Why the accounts could not be saved. */
  readonly failure?: string;
}

export interface SecretSources {
  /** Undefined for a stopped node. */
  readonly api: Connection | undefined;
  readonly local: LocalBook;
  /** What is read from disk is encrypted to these, if there are any. */
  readonly publicKeys: readonly string[];
  /** If the book is, nothing next to it may be unencrypted. */
  readonly isEncrypted: boolean;
}

const HOW =
  "Run this in the book's folder on its machine, or with the auth server's settings. From elsewhere, they can travel only encrypted: give the nodes and the auth server QUORUMBOOK_BACKUP_KEY, which quorumbook backup-key makes";

export async function saveSecrets(
  sources: SecretSources,
  draft: string,
  file: string,
): Promise<SavedSecrets> {
  const secrets: string[] = [];
  let failure: string | undefined;
  for (const part of SECRETS) {
    try {
      const found = await find(part, sources);
      if (found === undefined) {
        if (part === "accounts") failure = `they cannot be read from here. ${HOW}`;
        continue;
      }
      const path = secretBeside(draft, part, found.isEncrypted);
      await writeDurably(path, found.data).catch(async (error: unknown) => {
        await rm(path, { force: true });
        throw error;
      });
      secrets.push(secretBeside(file, part, found.isEncrypted));
    } catch (error) {
      // The book matters most while auth-server is down.
      return { secrets, failure: (error as Error).message };
    }
  }
  return { secrets, ...(failure && { failure }) };
}

async function find(part: Secret, sources: SecretSources) {
  const { api, local, publicKeys, isEncrypted } = sources;
  const sent = await api?.download(`/api/cluster/backup/${part}`, 0).catch((error: unknown) => {
    // Without a key, the servers would have sent nothing anyway.
    if (isEncrypted) throw error;
    return undefined;
  });
  if (sent?.body !== undefined) return { isEncrypted: true, data: checkEncrypted(sent.body, `the ${part}`) };
  if (isEncrypted && publicKeys.length === 0) return undefined;
  const data =
    part === "accounts"
      ? localAccounts(local, await registrationOf(sources))
      : isHere(local)
        ? localKeys(local)
        : undefined;
  return (
    data &&
    (publicKeys.length === 0
      ? { isEncrypted: false, data }
      : { isEncrypted: true, data: encrypt(data, publicKeys) })
  );
}

/** A service may have variables that this command lacks. */
async function registrationOf({ api, local }: SecretSources): Promise<string | undefined> {
  const site = await api
    ?.ask((_, http) => http.get<{ registration: string }>("/api/auth/site", { retries: 0 }))
    .catch(() => undefined);
  return site?.registration ?? (local.env["QUORUMBOOK_REGISTRATION"] || undefined);
}
