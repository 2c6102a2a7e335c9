// A user's own limits.
import type { Book, UserId } from "@quorumbook/betting-core";
import { LimitsAnswer } from "../../contract/answers.ts";
import { LimitsBody, LimitsQuery, NoQuery } from "../../contract/requests.ts";
import type { Services } from "../../services.ts";
import { limitsAnswer, limitsFromWire } from "../../views/limits-answer.ts";
import type { App } from "../app.ts";
import { accepted, askerOf, readAt } from "../request-hooks.ts";

export function limitRoutes(app: App, services: Services): void {
  const { machine, gateway } = services;

  app.get(
    "/api/limits",
    {
      schema: { summary: "Own limits", querystring: LimitsQuery, response: { 200: LimitsAnswer } },
      config: { access: "user" },
    },
    (request, reply) => {
      readAt(reply, services);
      const { actor } = askerOf(request);
      reply.send({
        ...limitsAnswer(machine.book.limits(actor)),
        ...termsOf(machine.book, actor),
        ...(request.query.remaining === "true" && remainingOf(machine.book, actor)),
      });
    },
  );

  app.put(
    "/api/limits",
    {
      schema: {
        summary: "Replaces the limits: tighter at once, looser after 24 h",
        body: LimitsBody,
        querystring: NoQuery,
        response: { 200: LimitsAnswer },
      },
      config: { access: "user", key: "optional", dear: "limits" },
    },
    async (request, reply) => {
      const limits = limitsFromWire(request.body);
      const applied = await gateway.submit(
        { type: "setLimits", ...askerOf(request), limits },
        request.deadline,
      );
      return reply.send({
        ...limitsAnswer(accepted(reply, applied).limits),
        ...termsOf(machine.book, askerOf(request).actor),
      });
    },
  );
}

/** Absent for a customer without terms. */
function termsOf(book: Book, userId: UserId) {
  const terms = book.terms(userId);
  return Object.keys(terms).length === 0 ? {} : { terms };
}

function remainingOf(book: Book, user: UserId): Pick<LimitsAnswer, "remaining"> {
  const tightest = book.tightestBetLimit(user, Date.now());
  if (tightest === undefined || tightest.limit === "deposit") return {};
  return { remaining: { amount: tightest.remaining, limit: tightest.limit, window: tightest.window } };
}
