// The dependencies of all account operations.
import type { PasswordHasher } from "../passwords/password-hasher.ts";
import type { WorkQueue } from "../passwords/work-queue.ts";
import type { Clock } from "../units.ts";
import type { Credentials } from "../contract/user.ts";
import type { UserRepository } from "../users/user-repository.ts";
import type { KnownDevices } from "./known-devices.ts";

export interface Accounts {
  readonly users: UserRepository;
  readonly hasher: PasswordHasher;
  /** Every password hash goes through this queue. */
  readonly hashing: WorkQueue;
  /** Registrations wait here first, so that logins always have room. */
  readonly registering: WorkQueue;
  readonly devices: KnownDevices;
  readonly clock: Clock;
}

/** A user whose password was just verified. */
export interface VerifiedUser {
  readonly user: Credentials;
  /** The value of the device cookie. */
  readonly device: string;
}

/** At some 17 ms a hash with two at once, the last in line waits about four seconds. */
export const HASHES_WAITING_MAX = 500;
/** The most registrations that may wait. */
export const REGISTRATIONS_WAITING_MAX = 100;
