// Signing keys in the database, so that several servers share them. Each row is sealed: a dump lets nobody sign, and a
// key that somebody writes into the table without the secret is never used.
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import {
  type AccountsSecrets,
  ConfigError,
  readAccountsSecrets,
  renewedGeneration,
} from "@quorumbook/server-kit";
import type { Kysely } from "kysely";
import { KeyStoreError } from "../errors.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { Schema, SqlDatabase } from "../storage/schema.ts";
import { type UnixMillis, wallClock } from "../units.ts";
import { generateSigningKey } from "./generate-signing-key.ts";
import { DEVICE_SECRET_FILE, deleteKeys, fileOfKey, keyFolderOf, readKeys } from "./key-store.ts";
import { type Seal, sealOf } from "./seal.ts";
import { readSecret } from "./secret-file.ts";
import type { SigningKey } from "./signing-keys.ts";

export const KEYS_SECRET = "QUORUMBOOK_KEYS_SECRET";

/** The names of the rows. */
const DEVICES = "device secret";
const MEMBERS = "members";
const KEY = "key ";

export async function hasSharedKeys(database: SqlDatabase): Promise<boolean> {
  return (await rowsOf(database)).size > 0;
}

export class SharedKeys {
  readonly #database: SqlDatabase;
  /** The settings have this secret, which holds until the first rotation. */
  readonly #firstSecret: string;
  readonly #dataDir: string;
  readonly #folder: string;
  /** The ids of the keys that the folder was last compared with. */
  #compared = "";

  constructor(database: SqlDatabase, secret: string, dataDir: string) {
    this.#database = database;
    this.#firstSecret = secret;
    this.#dataDir = dataDir;
    this.#folder = keyFolderOf(dataDir);
  }

  get #seal(): Seal {
    return sealOf(readAccountsSecrets(this.#dataDir)?.keysSecrets[0] ?? this.#firstSecret);
  }

  /** Returns the generation whose secret seals the table. @throws ConfigError if there is none */
  async generationBy(rotated: AccountsSecrets): Promise<number> {
    return this.#generationOf(await rowsOf(this.#database), rotated);
  }

  /** The table keeps a former secret until auth-server has followed a rotation. A command may read it meanwhile. */
  #sealOf(rows: ReadonlyMap<string, string>): Seal {
    const rotated = readAccountsSecrets(this.#dataDir);
    const isFollowed = rotated === undefined || renewedGeneration(this.#dataDir) === rotated.generation;
    return isFollowed ? this.#seal : this.#sealIn(this.#generationOf(rows, rotated), rotated);
  }

  #generationOf(rows: ReadonlyMap<string, string>, rotated: AccountsSecrets): number {
    const sealed = rows.get(DEVICES) ?? "";
    const generations = [...rotated.keysSecrets.map((_, age) => rotated.generation - age), 0];
    const found = generations.find((one) => this.#sealIn(one, rotated).open(DEVICES, sealed) !== undefined);
    if (found === undefined) throw wrongSecret();
    return found;
  }

  /** Moves the table to the rotation's secret and adds a key, in one transaction. Returns false if another server was faster. */
  async sealAgain(
    rotated: AccountsSecrets,
    from: number,
    { signsFrom, stays }: { readonly signsFrom: UnixMillis; readonly stays: (key: SigningKey) => boolean },
  ): Promise<boolean> {
    const [former, next] = [this.#sealIn(from, rotated), sealOf(rotated.keysSecrets[0])];
    const [rows, key] = await Promise.all([rowsOf(this.#database), generateSigningKey(signsFrom)]);
    const sealed = rows.get(DEVICES) ?? "";
    const devices = former.open(DEVICES, sealed);
    if (devices === undefined) return false;
    const old = [...rows].flatMap(([name, row]) => (name.startsWith(KEY) && former.open(name, row)) || []);
    const keys = [...old.map((text) => JSON.parse(text) as SigningKey).filter(stays), key];
    return await inTransaction(this.#database, async (trx) => {
      const { numUpdatedRows } = await trx
        .updateTable("shared_secrets")
        .set({ sealed: next.close(DEVICES, devices) })
        .where("name", "=", DEVICES)
        .where("sealed", "=", sealed)
        .executeTakeFirstOrThrow();
      if (numUpdatedRows === 0n) return false;
      await trx.deleteFrom("shared_secrets").where("name", "!=", DEVICES).execute();
      for (const one of keys) await this.#insert(trx, KEY + one.kid, one, next);
      return true;
    });
  }

  #sealIn(generation: number, rotated: AccountsSecrets): Seal {
    return sealOf(rotated.keysSecrets[rotated.generation - generation] ?? this.#firstSecret);
  }

  /** Fills an empty table. Of several servers that start at once, one wins, and the others use its keys. */
  async takeOverFolder(): Promise<void> {
    if (await hasSharedKeys(this.#database)) return;
    await this.#once(() => inTransaction(this.#database, (trx) => this.fillFromFolder(trx)));
  }

  /** Stores the folder's keys and device secret, so that tokens and cookies stay valid. What it lacks is made. */
  async fillFromFolder(trx: Kysely<Schema>): Promise<void> {
    const found = await readKeys(this.#folder);
    const devices = (await readSecret(join(this.#folder, DEVICE_SECRET_FILE))) ?? randomBytes(32);
    await this.#insert(trx, DEVICES, devices.toString("base64url"));
    for (const key of found.length > 0 ? found : [await generateSigningKey(wallClock())])
      await this.#insert(trx, KEY + key.kid, key);
  }

  async read(): Promise<readonly SigningKey[]> {
    const keys = this.#keysIn(await rowsOf(this.#database));
    await this.#dropFromFolder(keys);
    return keys;
  }

  async add(signsFrom: UnixMillis): Promise<SigningKey> {
    const key = await generateSigningKey(signsFrom);
    await guarded(this.#database, () => this.#insert(this.#database.queries, KEY + key.kid, key));
    return key;
  }

  async delete(dead: readonly SigningKey[]): Promise<void> {
    await guarded(this.#database, () => deleteRows(this.#database.queries, dead));
  }

  async deviceSecret(): Promise<Buffer> {
    const rows = await rowsOf(this.#database);
    return Buffer.from(
      this.#open(DEVICES, rows.get(DEVICES) ?? "", this.#sealOf(rows)) as string,
      "base64url",
    );
  }

  /** Returns the files of a key folder with the same content. A backup holds these, so its restore needs no secret. */
  async asFiles(): Promise<ReadonlyMap<string, string>> {
    const keys = this.#keysIn(await rowsOf(this.#database));
    const devices = `${(await this.deviceSecret()).toString("base64url")}\n`;
    return new Map([[DEVICE_SECRET_FILE, devices], ...keys.map(fileOfKey)]);
  }

  /**
   * Leaves one new key. It also works with a new secret, which is the way to change one that was lost or has leaked.
   *
   * @returns the key, the ids of those that it replaces, and whether those had this secret
   */
  async replaceAll(): Promise<{ key: SigningKey; withdrawn: readonly string[]; isSameSecret: boolean }> {
    const key = await generateSigningKey(wallClock());
    const rows = await rowsOf(this.#database);
    const isSameSecret = this.#seal.open(DEVICES, rows.get(DEVICES) ?? "") !== undefined;
    await inTransaction(this.#database, async (trx) => {
      await trx
        .deleteFrom("shared_secrets")
        .$if(isSameSecret, (query) => query.where("name", "like", `${KEY}%`))
        .execute();
      if (!isSameSecret) await this.#insert(trx, DEVICES, randomBytes(32).toString("base64url"));
      await this.#insert(trx, KEY + key.kid, key);
    });
    await this.#dropFromFolder([key]);
    const names = [...rows.keys()].filter((name) => name.startsWith(KEY));
    return { key, withdrawn: names.map((name) => name.slice(KEY.length)), isSameSecret };
  }

  /**
   * Stores the members of the cluster. If one has left, its machine knows the keys, so a new one is added. Both happen
   * in one transaction, and once for any number of servers.
   *
   * @returns the new key, if there is one
   */
  async followMembers(members: readonly string[], signsFrom: UnixMillis): Promise<SigningKey | undefined> {
    const rows = await rowsOf(this.#database);
    const stored = rows.get(MEMBERS);
    if (stored === undefined) {
      await this.#once(() =>
        guarded(this.#database, () => this.#insert(this.#database.queries, MEMBERS, members)),
      );
      return undefined;
    }
    const before = this.#open(MEMBERS, stored) as readonly string[];
    const hasLost = before.some((member) => !members.includes(member));
    if (!hasLost && before.length === members.length) return undefined;
    const key = hasLost ? await generateSigningKey(signsFrom) : undefined;
    // A key that has not begun to sign is known to that machine too. The oldest one always signs.
    const [, ...later] = this.#keysIn(rows);
    const waiting = later.filter((one) => one.signsFrom > wallClock());
    return await inTransaction(this.#database, async (trx) => {
      const { numUpdatedRows } = await trx
        .updateTable("shared_secrets")
        .set({ sealed: this.#seal.close(MEMBERS, JSON.stringify(members)) })
        .where("name", "=", MEMBERS)
        .where("sealed", "=", stored)
        .executeTakeFirstOrThrow();
      if (numUpdatedRows === 0n || key === undefined) return undefined;
      await deleteRows(trx, waiting);
      await this.#insert(trx, KEY + key.kid, key);
      return key;
    });
  }

  /** The oldest comes first. */
  #keysIn(rows: ReadonlyMap<string, string>): readonly SigningKey[] {
    const keys = [...rows]
      .filter(([name]) => name.startsWith(KEY))
      .map(([name, sealed]) => this.#open(name, sealed, this.#sealOf(rows)) as SigningKey);
    if (keys.length === 0) throw new KeyStoreError("the database has no signing key. Run rotate-keys --now");
    return keys.toSorted((a, b) => a.signsFrom - b.signsFrom);
  }

  /** The folder may still have the keys from before they were shared. A withdrawn one must not stay on the disk. */
  async #dropFromFolder(keys: readonly SigningKey[]): Promise<void> {
    const kids = keys.map(({ kid }) => kid);
    if (kids.join() === this.#compared) return;
    const gone = (await readKeys(this.#folder)).filter(({ kid }) => !kids.includes(kid));
    await deleteKeys(this.#folder, gone);
    this.#compared = kids.join();
  }

  #open(name: string, sealed: string, seal = this.#seal): unknown {
    const text = seal.open(name, sealed);
    if (text !== undefined) return JSON.parse(text);
    throw wrongSecret();
  }

  async #insert(db: Kysely<Schema>, name: string, value: unknown, seal = this.#seal): Promise<void> {
    const sealed = seal.close(name, JSON.stringify(value));
    await db.insertInto("shared_secrets").values({ name, sealed }).execute();
  }

  /** The primary key lets only one server do the work. */
  async #once(work: () => Promise<void>): Promise<void> {
    await work().catch((error: unknown) => {
      if (!this.#database.isUniqueViolation(error)) throw error;
    });
  }
}

function wrongSecret(): ConfigError {
  return new ConfigError(
    KEYS_SECRET,
    "does not open the signing keys in the database. Set it as on the other auth-servers. " +
      "Only if no server has that secret any more, give all a new one, and run: quorumbook rotate-keys --now",
  );
}

async function rowsOf(database: SqlDatabase): Promise<ReadonlyMap<string, string>> {
  const query = database.queries.selectFrom("shared_secrets").selectAll().orderBy("name");
  return new Map((await guarded(database, () => query.execute())).map(({ name, sealed }) => [name, sealed]));
}

async function deleteRows(db: Kysely<Schema>, keys: readonly SigningKey[]): Promise<void> {
  const names = keys.map(({ kid }) => KEY + kid);
  if (names.length > 0) await db.deleteFrom("shared_secrets").where("name", "in", names).execute();
}
