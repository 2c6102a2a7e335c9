// Tells the book which accounts share a mark, and deletes the marks of erased users once no break runs. Each mark notes
// the book that has heard of it, so nothing is lost to a crash, an outage, a restore, or a rule that is turned on later.
// Every step can be repeated, so several servers need no turns.
import { sql } from "kysely";
import { guarded } from "../storage/guard.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import { checkedId } from "../storage/user-row.ts";
import type { Clock, UserId } from "../units.ts";
import type { BookOfPersons } from "./book-of-persons.ts";
import { isOlder, sharersOf } from "./marks.ts";

const MARKS_AT_ONCE = 200;
const REVIEWS_AT_ONCE = 10;
/** A break can be lifted, so the marks that it keeps are reviewed this often. */
const REVIEW_EVERY_MS = 3_600_000;

/** @throws CallError or StoreError from every method. What was not done stays due. */
export interface Linker {
  /** Links the user to all who share one of that user's new marks. */
  link(userId: UserId): Promise<void>;
  /** Deletes the marks of an erased user, unless that person is on a break. @returns until when the marks are kept */
  review(userId: UserId): Promise<number | undefined>;
  /** Whether a break of the user's person runs, in a book that links accounts. */
  isOnBreak(userId: UserId): Promise<boolean>;
  /** Does a part of what is due. @returns whether more is due at once */
  catchUp(): Promise<boolean>;
}

/** @param book undefined in a restore drill, which links nobody */
export function createLinker(database: SqlDatabase, book: BookOfPersons | undefined, clock: Clock): Linker {
  const { queries } = database;
  const marks = queries.selectFrom("person_marks").select(["user_id", "mark", "kind"]);
  const untold = marks.where("told_to", "=", "");
  let lastBookId: string | undefined;

  async function tell(bookId: string, due: typeof marks): Promise<number> {
    const rows = await due.execute();
    for (const { user_id: id, mark, kind } of rows) {
      const userId = checkedId(id);
      let linked: readonly string[] = [];
      for (const other of await sharersOf(queries, userId, mark, kind))
        if (!isOlder(other) && !linked.includes(other.userId))
          linked = (await book?.link(userId, other)) ?? [];
      const same = queries.updateTable("person_marks").where((eb) => eb.and({ user_id: id, mark, kind }));
      await same.set({ told_to: bookId }).execute();
    }
    return rows.length;
  }

  async function has(rows: typeof marks): Promise<boolean> {
    return (await rows.limit(sql.lit(1)).execute()).length > 0;
  }

  /** A rule that is off for an hour must not end what an erasure has kept for months. */
  async function keptUntil(id: number): Promise<number | undefined> {
    const own = marks.select("kept_until").where("user_id", "=", id);
    const until = (await own.executeTakeFirst())?.kept_until ?? undefined;
    return until === undefined || book === undefined ? until : await book.breakUntil(checkedId(id));
  }

  /** A restored book may lack links, so it hears of every mark again. */
  async function meet(bookId: string): Promise<void> {
    if (bookId === lastBookId) return;
    const toldToAnother = queries.updateTable("person_marks").where("told_to", "not in", ["", bookId]);
    await toldToAnother.set({ told_to: "" }).execute();
    lastBookId = bookId;
  }

  async function review(userId: UserId): Promise<number | undefined> {
    const id = Number(userId);
    if (!(await has(marks.where("user_id", "=", id)))) return undefined;
    const bookId = await book?.linkingId();
    if (bookId !== undefined) {
      await meet(bookId);
      await tell(bookId, untold.where("user_id", "=", id));
    }
    const until = (bookId === undefined ? await keptUntil(id) : await book?.breakUntil(userId)) ?? 0;
    if (until <= clock()) {
      await queries.deleteFrom("person_marks").where("user_id", "=", id).execute();
      await database.purgeLog?.();
      return undefined;
    }
    const kept = { kept_until: until, review_at: Math.min(until, clock() + REVIEW_EVERY_MS) };
    await queries.updateTable("person_marks").set(kept).where("user_id", "=", id).execute();
    return until;
  }

  return {
    link: (userId) =>
      guarded(database, async () => {
        const due = untold.where("user_id", "=", Number(userId));
        const bookId = (await has(due)) ? await book?.linkingId() : undefined;
        if (bookId !== undefined) await tell(bookId, due);
      }),

    review: (userId) => guarded(database, () => review(userId)),

    isOnBreak: async (userId) =>
      (await book?.linkingId()) !== undefined && ((await book?.breakUntil(userId)) ?? 0) > clock(),

    catchUp: () =>
      guarded(database, async () => {
        if (!(await has(marks))) return false;
        const erased = await marks
          .where("review_at", "<=", clock())
          .limit(sql.lit(REVIEWS_AT_ONCE))
          .execute();
        for (const id of new Set(erased.map((row) => row.user_id))) await review(checkedId(id));
        const bookId = await book?.linkingId();
        if (bookId === undefined) return erased.length > 0;
        await meet(bookId);
        return (await tell(bookId, untold.limit(sql.lit(MARKS_AT_ONCE)))) + erased.length > 0;
      }),
  };
}
