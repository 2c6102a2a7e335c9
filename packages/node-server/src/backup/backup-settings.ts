import {
  BACKUP_KEY,
  ConfigError,
  type Environment,
  readBackupKeys,
  readSwitch,
  readTrial,
  TRIAL,
  type Variables,
} from "@quorumbook/server-kit";
import { placeOf } from "./places/place.ts";
import type { Place } from "./places/port.ts";
import { S3_VARIABLES } from "./places/s3-variables.ts";

export interface BackupSettings {
  /** The operator has said that the book has no continuous backup. */
  readonly isDeclined?: boolean;
  /** Without a public key, neither the receipt key nor the accounts leave their machines. */
  readonly publicKeys: readonly string[];
  /** Without a place, there is no continuous backup. */
  readonly place: Place | undefined;
  /** Opens a former store. Without this, the book keeps no record of its store. */
  readonly placeAt?: (address: string) => Place;
  /** A restore can go back this far. */
  readonly keepMs: number;
  /** A trial restore leaves the place alone, and pays nothing. */
  readonly isTrial?: boolean;
}

const DAYS_DEFAULT = "7";

export const BACKUP_VARIABLES: Variables = [
  [
    "QUORUMBOOK_BACKUP_URL",
    "",
    "place of the [continuous backup](docs/operate/backup.md#back-up-continuously): a folder, or `s3://bucket/prefix?endpoint=…&region=…`",
  ],
  BACKUP_KEY,
  [
    "QUORUMBOOK_NO_BACKUP",
    "0",
    "1: a book for real money runs without a continuous backup on purpose. Otherwise it does not open without one, and `check` fails",
  ],
  ["QUORUMBOOK_BACKUP_DAYS", DAYS_DEFAULT, "how many days back the continuous backup can restore"],
  ...S3_VARIABLES,
  TRIAL,
];

/** @throws ConfigError */
export function readBackupSettings(env: Environment): BackupSettings {
  const publicKeys = readBackupKeys(env);
  const url = env["QUORUMBOOK_BACKUP_URL"] || undefined;
  if (url !== undefined && publicKeys.length === 0)
    throw new ConfigError(
      BACKUP_KEY[0],
      "must be set with QUORUMBOOK_BACKUP_URL. Create a key with: quorumbook backup-key FILE",
    );
  const days = env["QUORUMBOOK_BACKUP_DAYS"] || DAYS_DEFAULT;
  if (!/^[1-9]\d{0,3}$/.test(days))
    throw new ConfigError("QUORUMBOOK_BACKUP_DAYS", `"${days}" must be a whole number from 1 to 9999`);
  const placeAt = (address: string): Place => placeOf(address, env, "QUORUMBOOK_BACKUP_URL");
  const place = url === undefined ? undefined : placeAt(url);
  return {
    publicKeys,
    place,
    placeAt,
    keepMs: Number(days) * 86_400_000,
    isTrial: readTrial(env),
    isDeclined: declinesBackup(env),
  };
}

/** @throws ConfigError */
export function declinesBackup(env: Environment): boolean {
  return readSwitch("QUORUMBOOK_NO_BACKUP", env["QUORUMBOOK_NO_BACKUP"] || "0");
}
