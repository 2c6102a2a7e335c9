// Reads the book through the entry point, with a token that this server signs for itself.
import { messageOf } from "../errors.ts";
import type { AccessTokens } from "../tokens/access-tokens.ts";
import type { Role } from "../contract/user.ts";

/** Longer than the entry point's own timeout, so that its answer arrives. */
const TIMEOUT_MS = 10_000;

/** The book gave no answer, as during an election. A repeat is safe. */
export class BookUnread extends Error {}

/** @throws BookUnread unless the answer has the status 200 */
export type BookReader = <Answer>(path: string, role: Role) => Promise<Answer>;

export function bookReader(bookUrl: string, tokens: Pick<AccessTokens, "issueOwn">): BookReader {
  return async <Answer>(path: string, role: Role) =>
    (await askBook(bookUrl, path, await tokens.issueOwn(role))).answer as Answer;
}

/** Posts the body, if there is one. @throws BookUnread unless the answer has the status 200 */
export async function askBook(
  bookUrl: string,
  path: string,
  token: string | undefined,
  { body, timeoutMs = TIMEOUT_MS }: { readonly body?: object | undefined; readonly timeoutMs?: number } = {},
): Promise<{ answer: unknown; bookId: string | null }> {
  try {
    const response = await fetch(bookUrl + path, {
      headers: {
        ...(token && { authorization: `Bearer ${token}` }),
        ...(body && { "content-type": "application/json" }),
      },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
      redirect: "error",
      signal: AbortSignal.timeout(timeoutMs),
    });
    const text = await response.text();
    if (response.status !== 200) throw new Error(`status ${response.status}: ${text.slice(0, 300)}`);
    return { answer: JSON.parse(text), bookId: response.headers.get("book-id") };
  } catch (error) {
    throw new BookUnread(`${bookUrl} gave no answer: ${messageOf(error)}`, { cause: error });
  }
}
