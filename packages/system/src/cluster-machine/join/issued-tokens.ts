// The tokens that this machine has printed. It keeps only their hashes, one file each.
import { hash, randomBytes, X509Certificate } from "node:crypto";
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { makeFolderSync, readDurable, writeDurablySync } from "@quorumbook/raft-store/platform";
import type { Address } from "./addresses.ts";
import { machineFile, readKeyPair } from "./machine.ts";
import { fingerprintOf, newNodeId, type Token, tokenText } from "./token.ts";

export interface IssuedToken {
  readonly endsAt: number;
  /** The log records the use too, but it forgets a learner that was removed. */
  readonly isUsed?: boolean;
}

/** For so long, the refusal of an ended token can still say why. */
const KEPT_MS = 86_400_000;

export class IssuedTokens {
  readonly #dataDir: string;
  readonly #folder: string;

  constructor(dataDir: string) {
    this.#dataDir = dataDir;
    this.#folder = machineFile(dataDir, "tokens");
  }

  issue(address: Address, lifeMs: number, now = Date.now()): Token {
    makeFolderSync(this.#folder);
    for (const name of readdirSync(this.#folder)) {
      const file = join(this.#folder, name);
      if (name.endsWith(".json") && (read(file)?.endsAt ?? 0) + KEPT_MS < now) rmSync(file, { force: true });
    }
    const token = {
      address,
      nodeId: newNodeId(),
      authority: fingerprintOf(new X509Certificate(readKeyPair(this.#dataDir, "authority").cert).raw),
      secret: randomBytes(32).toString("base64url"),
    };
    this.#write(token, { endsAt: now + lifeMs });
    return token;
  }

  /** The hash covers the whole token, so one with any change is unknown. */
  find(token: Token): IssuedToken | undefined {
    return read(this.#fileOf(token));
  }

  markUsed(token: Token, issued: IssuedToken): void {
    this.#write(token, { ...issued, isUsed: true });
  }

  #write(token: Token, issued: IssuedToken): void {
    // A rotation removes the folder.
    makeFolderSync(this.#folder);
    writeDurablySync(this.#fileOf(token), JSON.stringify(issued));
  }

  #fileOf(token: Token): string {
    return join(this.#folder, `${hash("sha256", tokenText(token))}.json`);
  }
}

function read(file: string): IssuedToken | undefined {
  return readDurable<IssuedToken>(file, "Delete it, and print a new token");
}
