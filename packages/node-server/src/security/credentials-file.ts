// What a node has last learnt from auth-server, on its disk. It lets a node that restarts while auth-server is down judge
// tokens. The file holds no secret: only public keys, revocations, and hashes of the keys of programs.
import { hash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { writeDurably } from "@quorumbook/raft-store/platform";
import type { Job } from "@quorumbook/server-kit";
import type { JWK } from "jose";
import type { Identity } from "./identity.ts";
import type { Revoked } from "./revocations.ts";

const FILE = "credentials.json";
const FORMAT = 1;
/** Changes that come within this time share a write. */
const WRITE_PAUSE_MS = 1_000;

export interface Remembered {
  readonly keys: readonly JWK[];
  readonly revoked: Revoked;
  readonly programKeys: readonly Identity[];
}

/** Releases up to 1.1.0 stored the keys of some scopes in a field of their own. */
interface Stored extends Remembered {
  readonly newerProgramKeys?: readonly Identity[];
}

function fromStored({ newerProgramKeys = [], ...stored }: Stored): Remembered {
  return { ...stored, programKeys: [...stored.programKeys, ...newerProgramKeys] };
}

/** Returns undefined if there is no file, or none that can be trusted. The node then waits for auth-server. */
export async function readCredentials(
  dataDir: string,
  onWarning: (message: string) => void,
): Promise<Remembered | undefined> {
  const path = join(dataDir, FILE);
  try {
    const text = await readFile(path, "utf8");
    const { content } = JSON.parse(text) as { readonly content: Stored };
    if (textOf(content) === text) return fromStored(content);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
  }
  onWarning(`${path} cannot be read, so this node needs auth-server to become ready`);
  return undefined;
}

export class CredentialsWriter {
  readonly #dataDir: string;
  readonly #current: () => Remembered;
  #isDirty = false;
  #triedAt = Number.NEGATIVE_INFINITY;
  #wake: (() => void) | undefined;
  readonly job: Job = {
    name: "credentials",
    purpose: `write ${FILE}`,
    subject: "disk",
    everyMs: WRITE_PAUSE_MS,
    wakeOn: (wake) => {
      this.#wake = wake;
      return () => (this.#wake = undefined);
    },
    run: () => this.write(),
  };

  constructor(dataDir: string, current: () => Remembered) {
    this.#dataDir = dataDir;
    this.#current = current;
  }

  changed(): void {
    this.#isDirty = true;
    if (performance.now() >= this.#triedAt + WRITE_PAUSE_MS) this.#wake?.();
  }

  /** Writes the file if it lacks a change. */
  async write(): Promise<void> {
    if (!this.#isDirty) return;
    const path = join(this.#dataDir, FILE);
    [this.#isDirty, this.#triedAt] = [false, performance.now()];
    try {
      await writeDurably(path, textOf(this.#current()), { draft: `${path}.new` });
    } catch (error) {
      this.#isDirty = true;
      throw error;
    }
  }
}

/** A flipped bit must not bring back an ended session, or give a key another role. */
function textOf(content: Stored): string {
  return `${JSON.stringify({ format: FORMAT, sha256: hash("sha256", JSON.stringify(content)), content })}\n`;
}
