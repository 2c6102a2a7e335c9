// Signs the tokens of a site's users. Those users exist only in the book, so a node asks, once the book has admitted one.
import { Type } from "typebox";
import type { BookGuard } from "../backup/book-guard.ts";
import type { Server } from "../http/fastify-types.ts";
import { ProblemError, UNAUTHENTICATED } from "../http/problem.ts";
import type { Services } from "../services.ts";
import { hashKey, sessionOfKey, SITE_SCOPE } from "../tokens/program-key.ts";

const Request = Type.Object({
  /** The site's key itself, so that reaching this route is not enough for a token. */
  key: Type.String({ maxLength: 64 }),
  userId: Type.String({ minLength: 1, maxLength: 64 }),
});

export function siteTokenRoute(
  app: Server,
  { accessTokens, accounts, programKeys }: Services,
  guard?: BookGuard,
): void {
  app.post("/internal/site-token", { schema: { hide: true, body: Request } }, async ({ body }) => {
    if ((await guard?.refusal("apiKey")) !== undefined)
      throw new ProblemError({ code: "overloaded", detail: "API keys are locked.", retryAfter: 10 });
    const [key] = await programKeys.findValid([hashKey(body.key)], accounts.clock());
    if (key?.scope !== SITE_SCOPE) throw new ProblemError(UNAUTHENTICATED);
    return await accessTokens.issueForSite(body.userId, sessionOfKey(key.id));
  });
}
