// Argon2id, in PHC form (`$argon2id$v=19$m=…,p=…,t=…$salt$hash`), so that each hash records its cost.
import { randomBytes, timingSafeEqual } from "node:crypto";
import { type Argon2, type HashCost, loadArgon2 } from "./argon2.ts";

export type { HashCost };

/** OWASP Password Storage Cheat Sheet, argon2id: 19 MiB, two passes, one lane. About 35 ms of a core. */
export const HASH_COST: HashCost = { memoryKiB: 19_456, passes: 2, lanes: 1 };

const SALT_BYTES = 16;
const TAG_BYTES = 32;

export interface PasswordHasher {
  hash(password: string): Promise<string>;
  /**
   * Whether `password` matches `passwordHash`. An unknown user has no hash, but takes the same work, so timing does
   * not reveal which names exist.
   */
  verify(passwordHash: string | undefined, password: string): Promise<boolean>;
  /** Whether the hash has a lower cost than the current one, and should be replaced at the next login. */
  isOutdated(passwordHash: string): boolean;
}

/** Unknown users are checked against a hash of random bytes, which takes the same work as a real one. */
export async function createPasswordHasher(
  cost: HashCost = HASH_COST,
  given?: Argon2,
): Promise<PasswordHasher> {
  const argon2 = given ?? (await loadArgon2());
  const written = (salt: Buffer, tag: Buffer) => {
    const [saltText, tagText] = [salt, tag].map((bytes) => bytes.toString("base64").replaceAll("=", ""));
    return `$argon2id$v=19$m=${cost.memoryKiB},p=${cost.lanes},t=${cost.passes}$${saltText}$${tagText}`;
  };
  const verify = async (passwordHash: string, password: string) => {
    const storedCost = costOf(passwordHash);
    const [salt, tag] = passwordHash
      .split("$")
      .slice(4)
      .map((text) => Buffer.from(text, "base64"));
    if (storedCost === undefined || salt === undefined || tag === undefined)
      throw new Error("a stored password hash is not argon2id");
    return timingSafeEqual(tag, await argon2(password, salt, storedCost, tag.length));
  };
  const dummyHash = written(randomBytes(SALT_BYTES), randomBytes(TAG_BYTES));
  return {
    async hash(password) {
      const salt = randomBytes(SALT_BYTES);
      return written(salt, await argon2(canonical(password), salt, cost, TAG_BYTES));
    },
    async verify(passwordHash, password) {
      // Older hashes were made from the spaces as they were typed.
      for (const form of new Set([canonical(password), password.normalize("NFC")])) {
        if (await verify(passwordHash ?? dummyHash, form)) return passwordHash !== undefined;
      }
      return false;
    },
    isOutdated(passwordHash) {
      const storedCost = costOf(passwordHash);
      if (storedCost === undefined) return true;
      return (
        storedCost.memoryKiB < cost.memoryKiB ||
        storedCost.passes < cost.passes ||
        storedCost.lanes < cost.lanes
      );
    },
  };
}

/** The same password typed on another keyboard may come as other code points (RFC 8265 §4.2.2: spaces, NFC). */
function canonical(password: string): string {
  return password.replaceAll(/\p{Zs}/gu, " ").normalize("NFC");
}

const PHC = /^\$argon2id\$v=19\$(?<cost>[^$]+)\$/;

function costOf(passwordHash: string): HashCost | undefined {
  const cost = PHC.exec(passwordHash)?.groups?.cost;
  if (cost === undefined) return undefined;
  // Libraries differ in the order of the parameters.
  const parameters = new Map(cost.split(",").map((pair) => [pair.slice(0, 2), Number(pair.slice(2))]));
  const parameter = (name: string) => parameters.get(`${name}=`) ?? 0;
  return { memoryKiB: parameter("m"), passes: parameter("t"), lanes: parameter("p") };
}
