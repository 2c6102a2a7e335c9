// What the launchers of a cluster write into the book's records, as JSON. The nodes read them for the check.

type Texts = Readonly<Record<string, string>>;

export interface ClusterRecords {
  readonly values: SealedValues;
  /** A change that every machine is asked to try. */
  readonly trial: { readonly id: string; readonly sealed: string };
  /** Only this member may restart a server. */
  readonly turn: { readonly holder: string };
  /** Maps a setting to the digests of those of its passwords that a removed machine knows. */
  readonly leaked: Readonly<Record<string, readonly { readonly digest: string; readonly knownTo: string }[]>>;
  /** The nodes write these four. */
  readonly store: StoreRecord;
  readonly stop: StopRecord;
  readonly accounts: AccountsRecord;
  readonly upgrade: UpgradeRecord;
  readonly [member: `member/${string}`]: MemberReport;
}

export interface SealedValues {
  readonly revision: number;
  /** Maps each member to the public key that the values are sealed to. A member's key never changes. */
  readonly keys: Texts;
  /** The names of the settings among the values. */
  readonly settings: readonly string[];
  readonly sealed: string;
}

/** The store of the book's continuous backup. */
export interface StoreRecord {
  readonly bookId: string;
  /** It is empty once the backup is switched off. */
  readonly address: string;
  /** The store's note has this too. */
  readonly token: string;
  /** These former stores still lack the signed note that the book has left them. */
  readonly left: readonly { readonly address: string; readonly bookId: string; readonly note: string }[];
  /** The cluster held these settings before the book's restore. */
  readonly lostSettings?: readonly string[];
}

/** The emergency stop, for as long as it stands. */
export interface StopRecord {
  readonly at: number;
  /** It was last pulled right after this entry. */
  readonly index: number;
  /** What it has suspended shows one of these. */
  readonly reasons: readonly string[];
  /** Who has pulled it: the id of a user or of a key, or `system` for a machine's owner. */
  readonly by?: readonly string[];
  /** These showed one of its reasons before it was pulled, so they are not its own. */
  readonly earlier?: { readonly fixtures: readonly number[]; readonly games: readonly number[] };
  /** Staff have resumed these by hand. */
  readonly fixtures: readonly number[];
  readonly games: readonly number[];
  /** It suspends nothing any more, and is reopening its markets. */
  readonly isEnding?: true;
  /** The cluster held these settings before the restore through which the stop has lasted. */
  readonly lostSettings?: readonly string[];
}

/** The week before a book goes to the newest version. */
export interface UpgradeRecord {
  readonly version: number;
  /** The record knows the log from this entry on. */
  readonly since: number;
  /** These members run a release with that version, and so do their auth servers. */
  readonly ready: readonly string[];
  /** It began at this entry, when all members were ready. */
  readonly week?: { readonly index: number; readonly dueAt: number };
  /** The cluster held these settings before the book's restore. */
  readonly lostSettings?: readonly string[];
}

/** An auth server tells the nodes this number for its release. It equals betting-core's `BOOK_VERSION`. */
export const BOOK_VERSION_OF_RELEASE = 10;

/** What the book knows of the user database. */
export interface AccountsRecord {
  /** The newest position that the leader has seen. It stands still during a loss. */
  readonly position: AccountsPosition;
  readonly loss?: AccountsLoss;
  /** When the latest rollbacks were found, oldest first. */
  readonly revertedAt: readonly number[];
}

/** A point in the history of the user database. */
export interface AccountsPosition {
  /** Grows with each deliberate restore, move or accepted loss. */
  readonly baseline: number;
  /** The newest change to any account, and the newest one that took access away. */
  readonly change?: AuditRowId;
  readonly revocation?: AuditRowId;
}

/** A reverted database uses its ids again, but at later times. */
export interface AuditRowId {
  readonly id: number;
  readonly at: number;
}

/** The most serious thing that a reverted database lacks. */
export type AccountsLoss = "change" | "revocation";

/** What a machine says about itself. Digests have a secret salt, so they help nobody to guess a value. */
export interface MemberReport {
  readonly key: string;
  /** Its servers run with this revision of the values. */
  readonly taken: number;
  readonly failure?: { readonly revision: number; readonly reason: string } | undefined;
  readonly tried?: { readonly id: string; readonly failure?: string | undefined } | undefined;
  /** The digests of the settings that must be the same everywhere. */
  readonly settings?: Texts;
  /** The digests of the passwords that only the operator can change. */
  readonly passwords?: Texts;
  readonly facts: Texts;
}

export function recordIn<Name extends keyof ClusterRecords>(
  records: readonly { readonly name: string; readonly text: string }[],
  name: Name,
): ClusterRecords[Name] | undefined {
  const text = records.find((record) => record.name === name)?.text;
  return text === undefined ? undefined : (JSON.parse(text) as ClusterRecords[Name]);
}
