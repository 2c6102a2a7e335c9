// What this server asks of the book about persons, through the entry point and with a token that it signs for itself.
import { askBook } from "../news/book-reader.ts";
import type { AccessTokens } from "../tokens/access-tokens.ts";
import type { UserId } from "../units.ts";
import type { Sharer } from "./marks.ts";

/** A customer may be waiting for the answer. */
const TIMEOUT_MS = 5_000;
const REASONS = {
  address: "Both accounts have confirmed the same mail address.",
  identity: "Both accounts have used the same outside login.",
  reference: "Both accounts have the same reference.",
} as const;

/** Every call is safe to repeat. @throws CallError from every method */
export interface BookOfPersons {
  /** The id of the book, which a restore changes. It is undefined unless the book has the rule `linkAccounts`. */
  linkingId(): Promise<string | undefined>;
  /** @returns the other accounts that the user's person has afterwards */
  link(userId: UserId, other: Sharer): Promise<readonly string[]>;
  /** The latest end among the breaks of the user's person; 0 without one. */
  breakUntil(userId: UserId): Promise<number>;
}

interface Person {
  readonly accounts: readonly string[];
  readonly breaks: readonly { readonly until: string }[];
}

export function bookOfPersons(bookUrl: string, tokens: Pick<AccessTokens, "issueOwn">): BookOfPersons {
  const ask = async (path: string, body?: object) =>
    await askBook(bookUrl, path, await tokens.issueOwn("support"), { body, timeoutMs: TIMEOUT_MS });

  return {
    async linkingId() {
      const { answer, bookId } = await ask("/api/rules");
      return (answer as { linkAccounts?: boolean }).linkAccounts === true ? (bookId ?? "unnamed") : undefined;
    },
    async link(userId, { userId: otherId, by }) {
      const reason = REASONS[by as keyof typeof REASONS];
      const { answer } = await ask(`/api/admin/users/${userId}/link`, { otherId, by, reason });
      return (answer as Person).accounts;
    },
    async breakUntil(userId) {
      const { answer } = await ask(`/api/admin/users/${userId}/person?consistency=linearizable`);
      return Math.max(0, ...(answer as Person).breaks.map(({ until }) => Date.parse(until)));
    },
  };
}
