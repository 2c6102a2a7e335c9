// Reads the book through the entry point, with a token that this server signs for itself.
import { directCaller } from "@quorumbook/server-kit";
import type { AccessTokens } from "../tokens/access-tokens.ts";
import type { Role } from "../contract/user.ts";

/** Longer than the entry point's own timeout, so that its answer arrives. */
const TIMEOUT_MS = 10_000;

/** @throws CallError, as during an election. A repeat is safe. */
export type BookReader = <Answer>(path: string, role: Role) => Promise<Answer>;

export function bookReader(bookUrl: string, tokens: Pick<AccessTokens, "issueOwn">): BookReader {
  return async <Answer>(path: string, role: Role) =>
    (await askBook(bookUrl, path, await tokens.issueOwn(role))).answer as Answer;
}

/** Posts the body, if there is one. @throws CallError */
export async function askBook(
  bookUrl: string,
  path: string,
  token: string | undefined,
  { body, timeoutMs = TIMEOUT_MS }: { readonly body?: object | undefined; readonly timeoutMs?: number } = {},
): Promise<{ answer: unknown; bookId: string | null }> {
  const { answer, headers } = await directCaller.json(bookUrl + path, {
    token,
    body,
    timeoutMs,
    redirect: "error",
  });
  return { answer, bookId: headers.get("book-id") };
}
