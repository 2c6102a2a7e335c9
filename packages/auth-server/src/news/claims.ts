// A message goes out at most once, because its sender first stores a claim, and the primary key gives each claim out
// once. That holds for any number of servers. A server that dies between claim and send loses that message.
import { hash } from "node:crypto";
import { sql } from "kysely";
import { guarded } from "../storage/guard.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import type { Clock } from "../units.ts";
import { type Receiver, type Topic, toReceiver } from "./receivers.ts";

/** Longer than a season, so that a postponed round finds its claims. */
const KEPT_MS = 400 * 86_400_000;
export const RETRY_MS = 300_000;
const PAGE_ROWS = 50;

/** Something that receivers are told once, such as the end of one round. */
export interface Occasion {
  readonly topic: Topic | "decision";
  readonly id: string;
  /** Those who asked for news after this time are not told. */
  readonly askedBy?: number;
  /** By default, both members and the chat are told. */
  readonly only?: "members" | "chat";
}

export interface Waiting extends Receiver {
  /** The user's confirmed address. */
  readonly email: string | null;
}

/** @throws StoreError from every method */
export interface Claims {
  /** A page of those who asked for the topic and have no claim. Users must be active, and admins for `overdue`. */
  waiting(occasion: Occasion, afterId: string): Promise<readonly Waiting[]>;
  /** Returns true for one caller. */
  take(occasion: Occasion, receiverId: string): Promise<boolean>;
  /** Lets the claim be taken again in five minutes. Call it only if the message has surely not arrived. */
  giveBack(occasion: Occasion, receiverId: string): Promise<void>;
  forgetOld(): Promise<void>;
}

export function sqlClaims(database: SqlDatabase, clock: Clock): Claims {
  const { queries } = database;
  const keyOf = ({ topic, id }: Occasion) => hash("sha256", `${topic} ${id}`, "base64url");
  const claim = (occasion: Occasion, id: string) =>
    queries.updateTable("news_claims").where("occasion", "=", keyOf(occasion)).where("receiver_id", "=", id);
  return {
    waiting: (occasion, afterId) =>
      guarded(database, async () => {
        const rows = await queries
          .selectFrom("news_receivers as receiver")
          .leftJoin("users", "users.id", "receiver.user_id")
          .leftJoin("news_claims as claim", (join) =>
            join.onRef("claim.receiver_id", "=", "receiver.id").on("claim.occasion", "=", keyOf(occasion)),
          )
          .selectAll("receiver")
          .select("users.email")
          .where("receiver.id", ">", afterId)
          .where("receiver.topics", "like", `%${occasion.topic}%`)
          .where("receiver.since", "<=", occasion.askedBy ?? clock())
          .where((eb) => eb("claim.occasion", "is", null).or("claim.retry_at", "<=", clock()))
          .where((eb) => eb("receiver.user_id", "is", null).or("users.disabled", "=", 0))
          .$if(occasion.topic === "overdue", (query) => query.where("users.role", "=", "admin"))
          .$if(occasion.only !== undefined, (query) =>
            query.where("receiver.user_id", occasion.only === "chat" ? "is" : "is not", null),
          )
          .orderBy("receiver.id")
          .limit(sql.lit(PAGE_ROWS))
          .execute();
        return rows.map((row) => ({ ...toReceiver(row), email: row.email }));
      }),

    take: (occasion, id) =>
      guarded(database, async () => {
        try {
          await queries
            .insertInto("news_claims")
            .values({ occasion: keyOf(occasion), receiver_id: id, at: clock(), retry_at: null })
            .execute();
          return true;
        } catch (error) {
          if (!database.isUniqueViolation(error)) throw error;
          const again = claim(occasion, id).where("retry_at", "<=", clock()).set({ retry_at: null });
          return (await again.executeTakeFirstOrThrow()).numUpdatedRows === 1n;
        }
      }),

    giveBack: (occasion, id) =>
      guarded(
        database,
        async () =>
          void (await claim(occasion, id)
            .set({ retry_at: clock() + RETRY_MS })
            .execute()),
      ),
    forgetOld: () =>
      guarded(
        database,
        async () =>
          void (await queries
            .deleteFrom("news_claims")
            .where("at", "<", clock() - KEPT_MS)
            .execute()),
      ),
  };
}
