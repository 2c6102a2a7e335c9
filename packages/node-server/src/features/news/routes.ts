// The handler of the route in `contract.ts`.
import { userId } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import type { App } from "../../http/app.ts";
import { logTime } from "../../http/route-steps.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { bulletinOf } from "./bulletin.ts";
import { NEWS_ROUTES } from "./contract.ts";

export function newsRoutes(app: App, services: Services): void {
  serve(app, services, NEWS_ROUTES, {
    "GET /api/admin/bulletin"({ query: { round, ids = "" } }, { reply }) {
      if (ids !== "" && reply.request.identity?.role === "trader")
        throw new ProblemError({ code: "forbidden", detail: "A trader may not read who is on a break." });
      // Until then a restored book looks like the one that was lost.
      if (!services.isNamed())
        throw new ProblemError({
          code: "overloaded",
          detail: "The book is starting. Try again.",
          retryAfter: 1,
        });
      if (services.succession.isSilent)
        throw new ProblemError({
          code: "book_ended",
          detail: "This book was replaced, or it is a trial. It has no news.",
        });
      const userIds = ids.split(",").filter(Boolean).map(userId);
      return bulletinOf(services.machine.book, logTime(services), { round, userIds });
    },
  });
}
