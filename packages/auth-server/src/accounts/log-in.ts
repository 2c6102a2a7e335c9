// Checks a name and password. Every kind of failure takes the same work and gets the same answer.
import { SiteEndedError } from "../storage/ended/site-ended-error.ts";
import type { UserId } from "../units.ts";
import { usernameKey } from "../contract/user.ts";
import type { Accounts, VerifiedUser } from "./accounts.ts";
import type { AttemptKey, AttemptLimiter } from "./attempt-limiter.ts";
import type { FamiliarAddresses } from "./familiar-addresses.ts";

interface LogIn {
  readonly username: string;
  readonly password: string;
  /** The client's address, as `limitKeyOf` returns it. */
  readonly address: string;
  /** The device cookie from the browser's last login. */
  readonly device: string | undefined;
}

interface LogInGuard {
  readonly limiter: AttemptLimiter;
  readonly familiar: FamiliarAddresses;
}

type LogInRefusal =
  /** Includes the account if the name exists. */
  | { readonly refusal: "wrong"; readonly userId: UserId | undefined }
  | { readonly refusal: "full" }
  | { readonly refusal: "limited"; readonly retryAfter: number };

/** Wrong attempts per minute, for a name and for an address alike. */
export const WRONG_LOGINS_MAX = 10;

/** Longer names cannot exist, and must not fill the limiter's memory. */
const NAME_KEY_LENGTH_MAX = 64;

/**
 * Strangers who use up a name's attempts must not lock its owner out. So a familiar address and a known device have
 * attempts of their own, the device even if its address is blocked. Failures there also count against the name and
 * the address, so sharing either with the owner gives no extra guesses.
 */
export async function logIn(
  accounts: Accounts,
  { limiter, familiar }: LogInGuard,
  { username, password, address, device }: LogIn,
): Promise<VerifiedUser | LogInRefusal> {
  const name = nameKeyOf(username);
  const { own, shared } = attemptKeys(name, address, {
    device: device === undefined ? undefined : await recognise(accounts, username, device),
    isFamiliar: familiar.knows(name, address),
  });
  // Checked twice: here, so that blocked attempts never queue, and after the wait, because earlier attempts may have
  // reached the limit.
  const wait = limiter.retryAfter(own);
  if (wait > 0) return { refusal: "limited", retryAfter: wait };
  const outcome = await accounts.hashing.run(async (): Promise<VerifiedUser | LogInRefusal> => {
    const attempt = limiter.begin(own);
    if (typeof attempt === "number") return { refusal: "limited", retryAfter: attempt };
    let verified: VerifiedUser | { readonly refusedUserId: UserId | undefined };
    try {
      verified = await checkPassword(accounts, username, password);
    } catch (error) {
      // The password was not checked, so the attempt does not count.
      attempt.end("right");
      throw error;
    }
    attempt.end("refusedUserId" in verified ? "wrong" : "right");
    if (!("refusedUserId" in verified)) {
      familiar.remember(name, address);
      return verified;
    }
    const counted = limiter.begin(shared);
    if (typeof counted === "number") return { refusal: "limited", retryAfter: counted };
    counted.end("wrong");
    return { refusal: "wrong", userId: verified.refusedUserId };
  });
  return outcome === "full" ? { refusal: "full" } : outcome;
}

/** The seconds that this name must wait at an address and on a device that are new to it. */
export function waitOfName(limiter: AttemptLimiter, username: string): number {
  return limiter.retryAfter([`account by name ${nameKeyOf(username)}`]);
}

function nameKeyOf(username: string): string {
  return usernameKey(username).slice(0, NAME_KEY_LENGTH_MAX);
}

/** The keys that can block an attempt, and the other keys that a failure counts against. */
function attemptKeys(
  name: string,
  address: string,
  { device, isFamiliar }: { readonly device: string | undefined; readonly isFamiliar: boolean },
): { readonly own: readonly AttemptKey[]; readonly shared: readonly AttemptKey[] } {
  const byName: AttemptKey = `account by name ${name}`;
  const byAddress: AttemptKey = `address ${address}`;
  if (device !== undefined) {
    return { own: [`account on ${device} by name ${name}`], shared: [byName, byAddress] };
  }
  if (isFamiliar) return { own: [`account at ${address} by name ${name}`, byAddress], shared: [byName] };
  return { own: [byName, byAddress], shared: [] };
}

async function recognise(
  { users, devices }: Accounts,
  username: string,
  device: string,
): Promise<string | undefined> {
  const credentials = await users.findCredentials(username);
  if (credentials === undefined) return undefined;
  const { passwordHash } = credentials;
  return devices.recognise(device, { name: usernameKey(credentials.username), passwordHash });
}

async function checkPassword(
  accounts: Accounts,
  username: string,
  password: string,
): Promise<VerifiedUser | { readonly refusedUserId: UserId | undefined }> {
  const { users, hasher, devices } = accounts;
  const credentials = await users.findCredentials(username);
  const isRight = await hasher.verify(credentials?.passwordHash, password);
  if (!isRight || credentials === undefined || credentials.disabled)
    return { refusedUserId: credentials?.id };
  let { passwordHash } = credentials;
  if (hasher.isOutdated(passwordHash)) {
    const upgraded = await hasher.hash(password);
    const isUpgraded = await users
      .upgradePasswordHash(credentials.id, passwordHash, upgraded)
      .catch(unlessEnded);
    // Another login upgraded the hash meanwhile, or the password changed. Check against the current hash.
    if (isUpgraded === false) return await checkPassword(accounts, username, password);
    if (isUpgraded === true) passwordHash = upgraded;
  }
  const device = devices.issue({ name: usernameKey(credentials.username), passwordHash });
  return { user: { ...credentials, passwordHash }, device };
}

/** An ended site keeps the outdated hash, and lets the user in. */
function unlessEnded(error: unknown): undefined {
  if (!(error instanceof SiteEndedError)) throw error;
}
