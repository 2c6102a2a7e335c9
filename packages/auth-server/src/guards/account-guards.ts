// The guards that auth-server enforces: those of the book, and at least those of its own settings. The nodes report the
// book's. A copy stays in the database, so they also hold after a restart, and on a machine whose node is down.
import type { Job } from "@quorumbook/server-kit";
import { Type } from "typebox";
import type { AuthConfig } from "../config.ts";
import { guarded } from "../storage/guard.ts";
import type { SqlDatabase } from "../storage/schema.ts";

/** The row of the table `site` that has the copy. */
export const BOOK_GUARDS = "bookGuards";

export const ReportedGuards = Type.Object({
  secondPerson: Type.Array(Type.String({ maxLength: 32 }), { maxItems: 16 }),
  staffPasskeys: Type.Boolean(),
  revision: Type.Integer({ minimum: 0 }),
  /** The book has had a cashier. A node of the previous release does not say. */
  hasRealMoney: Type.Optional(Type.Boolean()),
});
type Reported = Type.Static<typeof ReportedGuards>;
type Copy = Reported & { readonly bookId: string };
type Settings = Pick<AuthConfig, "adminsNeedSecondFactor" | "adminsMayPromote" | "paymentsNeedTwo">;

const NONE: Copy = { bookId: "", secondPerson: [], staffPasskeys: false, revision: 0 };

export class AccountGuards {
  readonly own: Settings;
  readonly #database: SqlDatabase;
  #ofBook = NONE;
  readonly job: Job = {
    name: "guards",
    purpose: "reload the guards",
    subject: "accounts",
    everyMs: 1_000,
    run: () => this.reread(),
  };

  constructor(own: Settings, database: SqlDatabase) {
    this.own = own;
    this.#database = database;
  }

  /** Whether staff without a second factor have only a bettor's rights. */
  get staffPasskeys(): boolean {
    return this.own.adminsNeedSecondFactor || this.#ofBook.staffPasskeys;
  }

  get hasRealMoney(): boolean {
    return this.#ofBook.hasRealMoney === true;
  }

  /** False where some actions need two admins. */
  get adminsMayPromote(): boolean {
    return this.own.adminsMayPromote && this.#ofBook.secondPerson.length === 0;
  }

  get paymentsNeedTwo(): boolean {
    const { secondPerson } = this.#ofBook;
    return this.own.paymentsNeedTwo || secondPerson.includes("payments") || secondPerson.includes("bankroll");
  }

  /** Takes what another server has stored, and returns it. @throws StoreError */
  async reread(): Promise<Copy> {
    const query = this.#database.queries
      .selectFrom("site")
      .select("content")
      .where("field", "=", BOOK_GUARDS);
    const row = await guarded(this.#database, () => query.executeTakeFirst());
    if (row === undefined) return NONE;
    const stored = JSON.parse(row.content) as Copy;
    if (replaces(stored, this.#ofBook)) this.#ofBook = stored;
    return stored;
  }

  /** Takes a node's report. @throws StoreError */
  async note(
    bookId: string,
    { secondPerson, staffPasskeys, revision, hasRealMoney }: Reported,
  ): Promise<void> {
    const reported = { bookId, secondPerson, staffPasskeys, revision, ...(hasRealMoney && { hasRealMoney }) };
    const stored = await this.reread();
    if (replaces(reported, this.#ofBook)) this.#ofBook = reported;
    if (!replaces(this.#ofBook, stored)) return;
    const { queries } = this.#database;
    const row = { field: BOOK_GUARDS, content: JSON.stringify(this.#ofBook) };
    await guarded(this.#database, async () => {
      // An empty database must stay fit for a restore.
      if ((await queries.selectFrom("users").select("id").limit(1).execute()).length > 0)
        await queries.replaceInto("site").values(row).execute();
    });
  }
}

/** A node that lags reports an older revision. A restored book may have one too, but it has another id. */
function replaces(next: Copy, known: Copy): boolean {
  const [has, had] = [next.hasRealMoney === true, known.hasRealMoney === true];
  if (next.bookId !== known.bookId && (known.revision > 0 || had)) return true;
  return next.revision > known.revision || (next.revision === known.revision && has && !had);
}
