// Argon2id from the native library, or else from Node. The library has no build for some machines, such as Intel Macs,
// so it loads only when a password is hashed.
import * as crypto from "node:crypto";
import { promisify } from "node:util";

export interface HashCost {
  readonly memoryKiB: number;
  readonly passes: number;
  readonly lanes: number;
}

/** Returns `length` bytes. It runs on a thread of libuv. */
export type Argon2 = (password: string, salt: Buffer, cost: HashCost, length: number) => Promise<Buffer>;

export async function loadArgon2(loadLibrary = () => import("argon2")): Promise<Argon2> {
  try {
    const { hash, argon2id } = await loadLibrary();
    return (password, salt, { memoryKiB, passes, lanes }, hashLength) =>
      hash(password, {
        type: argon2id,
        raw: true,
        salt,
        memoryCost: memoryKiB,
        timeCost: passes,
        parallelism: lanes,
        hashLength,
      });
  } catch {
    const argon2 = promisify(crypto.argon2);
    return (message, nonce, { memoryKiB, passes, lanes }, tagLength) =>
      argon2("argon2id", { message, nonce, memory: memoryKiB, passes, parallelism: lanes, tagLength });
  }
}
