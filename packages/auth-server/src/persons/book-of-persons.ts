// What this server asks of the book about persons.
import type { PersonAnswer, PersonQuestion } from "@quorumbook/server-kit";
import { askBook } from "../news/book-reader.ts";
import type { AccessTokens } from "../tokens/access-tokens.ts";
import type { UserId } from "../units.ts";
import type { Sharer } from "./marks.ts";

/** A customer may be waiting for the answer. */
export const TIMEOUT_MS = 5_000;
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

/** @throws CallError */
export type AskAboutPersons = (question: PersonQuestion) => Promise<PersonAnswer>;

export function bookOfPersons(ask: AskAboutPersons): BookOfPersons {
  return {
    linkingId: async () => (await ask({ type: "rule" })).linkingId,
    async link(userId, { userId: otherId, by }) {
      const proof = by as keyof typeof REASONS;
      const { accounts = [] } = await ask({
        type: "link",
        userId,
        otherId,
        by: proof,
        reason: REASONS[proof],
      });
      return accounts;
    },
    async breakUntil(userId) {
      const { breaks = [] } = await ask({ type: "person", userId });
      return Math.max(0, ...breaks.map(({ until }) => Date.parse(until)));
    },
  };
}

/** Asks through the entry point, with a token that this server signs for itself. */
export function askAtGateway(bookUrl: string, tokens: Pick<AccessTokens, "issueOwn">): AskAboutPersons {
  const ask = async (path: string, body?: object) =>
    await askBook(bookUrl, path, await tokens.issueOwn("support"), { body, timeoutMs: TIMEOUT_MS });

  return async (question) => {
    if (question.type === "rule") {
      const { answer, bookId } = await ask("/api/rules");
      return (answer as { linkAccounts?: boolean }).linkAccounts === true
        ? { linkingId: bookId ?? "unnamed" }
        : {};
    }
    const { type, userId, ...link } = question;
    const { answer } = await (type === "link"
      ? ask(`/api/admin/users/${userId}/link`, link)
      : ask(`/api/admin/users/${userId}/person?consistency=linearizable`));
    return answer as PersonAnswer;
  };
}
