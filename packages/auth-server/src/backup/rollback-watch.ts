// Detects a database that was reverted. Changes to accounts write a permanent audit row in their transaction, and the
// book remembers the newest one. A reverted database lacks that row for good, however much is written to it afterwards.
//
// The book also remembers the newest revocation. The journal cannot serve for this, because it is trimmed after ten
// minutes. While accounts change, the log gets up to one entry every two seconds.
import type { AccountsLoss, AccountsPosition, AuditRowId } from "@quorumbook/server-kit";
import { sql } from "kysely";
import type { AuditAction } from "../storage/audit-log.ts";
import { guarded } from "../storage/guard.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import { readBaseline, ROLLBACK, type Rollback } from "./baseline.ts";

/** Losing a revocation lets somebody in who was locked out. Rows about access change no account, and may be deleted. */
const KINDS: Readonly<Record<AuditAction, "revocation" | "change" | "access">> = {
  user_erased: "revocation",
  role_changed: "revocation",
  disabled_changed: "revocation",
  password_changed: "revocation",
  password_reset: "revocation",
  email_changed: "revocation",
  invitation_ended: "revocation",
  identity_unlinked: "revocation",
  logged_out_everywhere: "revocation",
  session_ended: "revocation",
  passkey_added: "revocation",
  passkey_removed: "revocation",
  recovery_codes_made: "revocation",
  recovery_code_used: "revocation",
  second_factor_reset: "revocation",
  key_ended: "revocation",
  user_created: "change",
  destination_changed: "change",
  terms_accepted: "change",
  invitation_created: "change",
  identity_linked: "change",
  reference_changed: "change",
  site_changed: "change",
  key_created: "change",
  reset_link_made: "access",
  terminal_confirmed: "access",
  second_factor_asked: "access",
  logged_in: "access",
  login_failed: "access",
  refused: "access",
  backup_downloaded: "access",
  book_exported: "access",
  approved: "access",
};

/** Each report refreshes the stored verdict. A server that gets none reads it itself after this long. */
const VERDICT_MS = 3_000;

export class RollbackWatch {
  readonly #database: SqlDatabase;
  #verdict = { isLocked: false, readAt: Number.NEGATIVE_INFINITY };

  constructor(database: SqlDatabase) {
    this.#database = database;
  }

  /** Whether a revocation was lost, so that no credential can be trusted. @throws StoreError */
  async isLocked(): Promise<boolean> {
    if (performance.now() >= this.#verdict.readAt + VERDICT_MS) await this.#readBaseline();
    return this.#verdict.isLocked;
  }

  /** What the database lacks of a position that it once had. @throws StoreError */
  async lossSince(seen: AccountsPosition): Promise<AccountsLoss | undefined> {
    return (await this.#compare(seen)).loss;
  }

  /**
   * Handles a node's report. Any node can raise the alarm. Only the leader clears it, because a follower's position may
   * be old, and only the leader gets the current position.
   *
   * @throws StoreError
   */
  async report(
    seen: AccountsPosition,
    isLeader: boolean,
  ): Promise<{ readonly loss?: AccountsLoss; readonly position?: AccountsPosition }> {
    // Read first, or a rollback right after the comparison would become the new position.
    const position = isLeader ? await this.#position(seen) : undefined;
    const { loss, rollback } = await this.#compare(seen);
    const found = loss && { baseline: seen.baseline, lostRevocation: loss === "revocation" };
    const isNews = found?.lostRevocation !== rollback?.lostRevocation;
    if (isNews && (isLeader || loss === "revocation")) await this.#store(found);
    return loss === undefined ? { ...(position && { position }) } : { loss };
  }

  async #compare(seen: AccountsPosition) {
    const { change, revocation } = seen;
    const query = this.#database.queries
      .selectFrom("user_audit")
      .select(["id", "at"])
      .where("id", "in", [change?.id ?? 0, revocation?.id ?? 0]);
    const rows = await guarded(this.#database, () => query.execute());
    // Read last, because a restore that has removed the rows has also set its baseline.
    const { baseline, rollback } = await this.#readBaseline();
    const lacks = (row: AuditRowId | undefined): boolean =>
      row !== undefined &&
      baseline <= seen.baseline &&
      !rows.some(({ id, at }) => id === row.id && at === row.at);
    const loss: AccountsLoss | undefined = lacks(revocation)
      ? "revocation"
      : lacks(change)
        ? "change"
        : undefined;
    return { loss, rollback };
  }

  async #position(seen: AccountsPosition): Promise<AccountsPosition> {
    const { baseline } = await this.#readBaseline();
    const change = await this.#newestRow("not in", "access");
    if (baseline === seen.baseline && change?.id === seen.change?.id) return seen;
    const revocation = await this.#newestRow("in", "revocation");
    return { baseline, ...(change && { change }), ...(revocation && { revocation }) };
  }

  #newestRow(is: "in" | "not in", kind: (typeof KINDS)[AuditAction]): Promise<AuditRowId | undefined> {
    const actions = Object.entries(KINDS).flatMap(([action, own]) => (own === kind ? action : []));
    const query = this.#database.queries
      .selectFrom("user_audit")
      .select(["id", "at"])
      .where("action", is, actions)
      .orderBy("id", "desc")
      .limit(sql.lit(1));
    return guarded(this.#database, () => query.executeTakeFirst());
  }

  async #readBaseline(): ReturnType<typeof readBaseline> {
    const found = await guarded(this.#database, () => readBaseline(this.#database.queries));
    this.#verdict = { isLocked: found.rollback?.lostRevocation === true, readAt: performance.now() };
    return found;
  }

  async #store(rollback: Rollback | undefined): Promise<void> {
    const { queries } = this.#database;
    await guarded(this.#database, async () => {
      if (rollback === undefined) await queries.deleteFrom("site").where("field", "=", ROLLBACK).execute();
      else
        await queries
          .replaceInto("site")
          .values({ field: ROLLBACK, content: JSON.stringify(rollback) })
          .execute();
    });
    await this.#readBaseline();
  }
}
