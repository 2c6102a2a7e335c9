// Who has asked for which news. Addresses stay in the accounts' database: none reaches the book's log or an answer.
import { hash } from "node:crypto";
import { knownLanguage, type Language } from "@quorumbook/server-kit";
import { type Selectable, sql } from "kysely";
import type { Attribution } from "../storage/audit-log.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { NewsReceiversTable, SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import { checkedId } from "../storage/user-row.ts";
import type { UnixMillis, UserId } from "../units.ts";

export const TOPICS = ["reminder", "result", "overdue"] as const;
export type Topic = (typeof TOPICS)[number];

/** The mailbox of a user, one of their devices, or the club's chat. */
export interface Receiver {
  /** It stays the same when news is switched off and on again, so that no message comes twice. */
  readonly id: string;
  readonly channel: NewsReceiversTable["channel"];
  /** The chat has none. */
  readonly userId: UserId | undefined;
  /** A device's subscription as JSON, the chat's webhook, or the secret in the link that ends a user's mails. */
  readonly secret: string;
  readonly language: Language;
  readonly topics: readonly Topic[];
  /** Why the last message failed. */
  readonly problem?: string | null;
}

export const CHAT_ID = receiverId("chat");
/** A further device replaces the oldest. */
const DEVICES_MAX = 10;

/** @throws StoreError from every method */
export interface Receivers {
  isEmpty(): Promise<boolean>;
  of(userId: UserId): Promise<readonly Receiver[]>;
  find(id: string): Promise<Receiver | undefined>;
  /** A receiver without topics is removed. A device belongs to the user who asked last. @param by is for the audit log */
  put(receiver: Receiver, at: UnixMillis, by?: Attribution & { readonly actor: UserId }): Promise<void>;
  remove(id: string): Promise<void>;
  noteProblem(id: string, problem: string | null): Promise<void>;
}

/** @param name the endpoint of a device, which the page hashes in the same way; or words that name another receiver */
export function receiverId(name: string): string {
  return hash("sha256", name);
}

export function sqlReceivers(database: SqlDatabase): Receivers {
  const { queries } = database;
  const rows = queries.selectFrom("news_receivers").selectAll();
  return {
    isEmpty: () => guarded(database, async () => (await rows.limit(sql.lit(1)).execute()).length === 0),
    of: (userId) =>
      guarded(database, async () =>
        (await rows.where("user_id", "=", Number(userId)).orderBy("channel").execute()).map(toReceiver),
      ),
    find: (id) =>
      guarded(database, async () => (await rows.where("id", "=", id).execute()).map(toReceiver)[0]),

    put: ({ id, channel, userId, secret, language, topics }, at, by) =>
      inTransaction(database, async (trx) => {
        if (by) await insertAudit(trx, { ...by, userId: by.actor, action: "site_changed", after: channel });
        const user_id = userId === undefined ? null : Number(userId);
        const own = trx.deleteFrom("news_receivers").where("user_id", user_id === null ? "is" : "=", user_id);
        if (topics.length === 0) {
          await own.where("id", "=", id).execute();
          return;
        }
        const row = {
          id,
          channel,
          user_id,
          secret,
          language,
          topics: topics.join(),
          since: at,
          problem: null,
        };
        await trx.replaceInto("news_receivers").values(row).execute();
        if (channel !== "push") return;
        const others = await trx
          .selectFrom("news_receivers")
          .select("id")
          .where((eb) => eb("user_id", "=", user_id).and("channel", "=", channel).and("id", "<>", id))
          .orderBy("since", "desc")
          .execute();
        for (const old of others.slice(DEVICES_MAX - 1)) await own.where("id", "=", old.id).execute();
      }),

    remove: (id) =>
      guarded(
        database,
        async () => void (await queries.deleteFrom("news_receivers").where("id", "=", id).execute()),
      ),
    noteProblem: (id, problem) =>
      guarded(
        database,
        async () =>
          void (await queries.updateTable("news_receivers").set({ problem }).where("id", "=", id).execute()),
      ),
  };
}

export function toReceiver(row: Selectable<NewsReceiversTable>): Receiver {
  return {
    id: row.id,
    channel: row.channel,
    userId: row.user_id === null ? undefined : checkedId(row.user_id),
    secret: row.secret,
    language: knownLanguage(row.language) ?? "en",
    topics: TOPICS.filter((topic) => row.topics.split(",").includes(topic)),
    problem: row.problem,
  };
}
