// A secret file next to the signing keys. It is created once, and shared by all servers that use the folder.
import { randomBytes } from "node:crypto";
import { dirname } from "node:path";
import { makeFolder, writeDurablySync } from "@quorumbook/raft-store/platform";
import { KeyStoreError, messageOf } from "../errors.ts";
import { readPrivateFile } from "./key-store.ts";

const SECRET_BYTES = 32;
const FORM = /^[A-Za-z0-9_-]{43}\n$/;

/**
 * Reads the secret in `path`, or creates it durably. If two processes race, both return the winner's secret.
 *
 * @throws KeyStoreError if it cannot be read or written, or others can read it. The message never has the secret
 */
export async function readOrCreateSecret(path: string): Promise<Buffer> {
  try {
    return (await readSecret(path)) ?? (await createSecret(path));
  } catch (error) {
    if (error instanceof KeyStoreError) throw error;
    throw new KeyStoreError(`the secret ${path} cannot be read: ${messageOf(error)}`);
  }
}

/** Returns undefined if there is no such file. */
export async function readSecret(path: string): Promise<Buffer | undefined> {
  const text = await readPrivateFile(path).catch(unlessCode("ENOENT"));
  if (text === undefined) return undefined;
  if (!FORM.test(text)) throw new KeyStoreError(`${path} is not a secret of this program`);
  return Buffer.from(text, "base64url");
}

async function createSecret(path: string): Promise<Buffer> {
  await makeFolder(dirname(path));
  try {
    writeDurablySync(path, `${randomBytes(SECRET_BYTES).toString("base64url")}\n`, { mustBeNew: true });
  } catch (error) {
    unlessCode("EEXIST")(error as NodeJS.ErrnoException);
  }
  const stored = await readSecret(path);
  if (stored === undefined) throw new KeyStoreError(`${path} disappeared while it was created`);
  return stored;
}

function unlessCode(code: string): (error: NodeJS.ErrnoException) => undefined {
  return (error) => {
    if (error.code !== code) throw error;
  };
}
