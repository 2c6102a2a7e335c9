// The rules of the book: currency, welcome gift and defaults.
import { rulesChange } from "../../commands/rules-change.ts";
import { RulesAnswer } from "../../contract/market-answers.ts";
import { RulesBody } from "../../contract/market-requests.ts";
import { NoQuery, ReadQuery } from "../../contract/requests.ts";
import type { Services } from "../../services.ts";
import type { App } from "../app.ts";
import { askerOf, readAt } from "../request-hooks.ts";
import { ADMIN_WRITE, write } from "../route-steps.ts";

export function ruleRoutes(app: App, services: Services): void {
  app.get(
    "/api/rules",
    { schema: { summary: "The rules of the book", querystring: ReadQuery, response: { 200: RulesAnswer } } },
    (_request, reply) => {
      readAt(reply, services);
      reply.send(services.machine.book.rules());
    },
  );

  app.put(
    "/api/admin/rules",
    {
      schema: {
        summary: "Replaces the named rules, for what comes later",
        body: RulesBody,
        querystring: NoQuery,
        response: { 200: RulesAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const { reason, ...change } = request.body;
      const { rules } = await write(services, reply, {
        type: "setRules",
        ...askerOf(request),
        ...rulesChange(change),
        reason,
      });
      return reply.send(rules);
    },
  );
}
