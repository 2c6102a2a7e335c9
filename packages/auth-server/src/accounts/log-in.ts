// Checks a name and password. An unknown name and a wrong password take the same work and get the same answer.
import { SiteEndedError } from "../storage/ended/site-ended-error.ts";
import type { UserId } from "../units.ts";
import { usernameKey } from "../contract/user.ts";
import { BUSY_WAIT_MS_MAX } from "../passwords/work-queue.ts";
import type { Accounts, VerifiedUser } from "./accounts.ts";
import type { AddressQueue } from "./address-queue.ts";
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
  readonly addresses: AddressQueue;
  readonly familiar: FamiliarAddresses;
}

type LogInRefusal =
  /** Includes the account if the name exists. */
  | { readonly refusal: "wrong"; readonly userId: UserId | undefined }
  /** The password was right. */
  | { readonly refusal: "disabled"; readonly userId: UserId }
  | { readonly refusal: "full" }
  | { readonly refusal: "limited"; readonly retryAfter: number };

/** Wrong attempts per minute, for a name and for an address alike. */
export const WRONG_LOGINS_MAX = 10;

/** Longer names cannot exist, and must not fill the limiter's memory. */
const NAME_KEY_LENGTH_MAX = 64;

/**
 * Strangers who use up a name's attempts must not lock its owner out. So a familiar address and a known device have
 * attempts of their own, and the device does not wait in its address's queue. Failures there also count against the name and
 * the address, so sharing either with the owner gives no extra guesses.
 */
export async function logIn(
  accounts: Accounts,
  { limiter, addresses, familiar }: LogInGuard,
  { username, password, address, device: cookie }: LogIn,
): Promise<VerifiedUser | LogInRefusal> {
  const name = nameKeyOf(username);
  const device = cookie === undefined ? undefined : await recognise(accounts, username, cookie);
  const isFamiliar = familiar.knows(name, address);
  const { own, shared } = attemptKeys(name, address, { device, isFamiliar });
  // Checked twice: here, so that blocked attempts never queue, and after the wait, because earlier attempts may have
  // reached the limit.
  const blockedFor = (): number => limiter.retryAfter(own);
  const wait = blockedFor();
  if (wait > 0) return { refusal: "limited", retryAfter: wait };
  const deadline = performance.now() + BUSY_WAIT_MS_MAX;
  const turn = device === undefined ? await addresses.enter(address, { isFamiliar, blockedFor }) : undefined;
  if (typeof turn === "number") return { refusal: "limited", retryAfter: turn };
  let isWrong = false;
  const check = async (): Promise<VerifiedUser | LogInRefusal> => {
    const attempt = limiter.begin(own);
    if (typeof attempt === "number") return { refusal: "limited", retryAfter: attempt };
    let verified: VerifiedUser | LogInRefusal;
    try {
      verified = await checkPassword(accounts, username, password);
      isWrong = "refusal" in verified && verified.refusal === "wrong";
    } finally {
      // A password that could not be checked does not count.
      attempt.end(isWrong ? "wrong" : "right");
    }
    if (!("refusal" in verified)) familiar.remember(name, address);
    if (!isWrong) return verified;
    const counted = limiter.begin(shared);
    if (typeof counted === "number") return { refusal: "limited", retryAfter: counted };
    counted.end("wrong");
    return verified;
  };
  try {
    const outcome = await accounts.hashing.run(check, Math.max(0, deadline - performance.now()));
    return outcome === "full" ? { refusal: "full" } : outcome;
  } finally {
    if (turn !== undefined) turn.end(isWrong ? "wrong" : "right");
    else if (isWrong) addresses.countFailure(address);
  }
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
  if (device !== undefined) {
    return { own: [`account on ${device} by name ${name}`], shared: [byName] };
  }
  if (isFamiliar) return { own: [`account at ${address} by name ${name}`], shared: [byName] };
  return { own: [byName], shared: [] };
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
): Promise<VerifiedUser | LogInRefusal> {
  const { users, hasher, devices } = accounts;
  const credentials = await users.findCredentials(username);
  const isRight = await hasher.verify(credentials?.passwordHash, password);
  if (!isRight || credentials === undefined) return { refusal: "wrong", userId: credentials?.id };
  if (credentials.disabled) return { refusal: "disabled", userId: credentials.id };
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
