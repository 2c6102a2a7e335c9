// Adds declared routes to the app. The compiler asks for one handler a route, and checks its answer against the schema.
import type { FastifyReply, FastifyRequest, FastifySchema } from "fastify";
import { Type } from "typebox";
import type { AnswerOf, RequestOf } from "../contract/index.ts";
import { PREFIX, repeatOf, type Route } from "../contract/route.ts";
import { rolesOf } from "../contract/rights.ts";
import type { App } from "./fastify-types.ts";
import { PROBLEMS, type ProblemCode } from "./problem.ts";
import { NoContent, NoQuery } from "./schemas.ts";

type PartOf<Declared, Part> = Part extends keyof RequestOf<Declared> ? RequestOf<Declared>[Part] : unknown;
type Returned<Declared> = Declared extends { readonly answer: null } ? unknown : AnswerOf<Declared>;

/** A handler returns its answer. It sets headers and cookies on the reply. */
type Handlers<Declared> = {
  readonly [Name in keyof Declared]: (
    request: FastifyRequest<{
      Params: PartOf<Declared[Name], "params">;
      Querystring: PartOf<Declared[Name], "query">;
      Body: PartOf<Declared[Name], "body">;
    }>,
    reply: FastifyReply,
  ) => Returned<Declared[Name]> | Promise<Returned<Declared[Name]>>;
};

/** @param settings what the server's settings say for all of these routes */
export function serve<Declared extends Record<string, Route>>(
  app: App,
  routes: Declared,
  handlers: Handlers<Declared>,
  settings: Pick<Route, "perMinute"> = {},
): void {
  for (const [name, declared] of Object.entries(routes)) {
    const route = { ...declared, ...settings };
    const { perMinute, bodyBytesMax, redirect, status = 200 } = route;
    const [method = "", path = ""] = name.split(" ");
    const handle = handlers[name] as (request: object, reply: FastifyReply) => unknown;
    app.route({
      method,
      url: path.slice(PREFIX.length),
      schema: schemaOf(route),
      config: { declared: route, ...(perMinute !== undefined && { rateLimit: { max: perMinute } }) },
      ...(bodyBytesMax !== undefined && { bodyLimit: bodyBytesMax }),
      // Link checkers send HEAD, which must not use a sign-in up.
      ...(redirect !== undefined && { exposeHeadRoute: false }),
      async handler(request, reply) {
        const answer = await handle(request, reply);
        if (answer !== undefined) return await reply.code(status).send(answer);
        return await reply.code(redirect === undefined ? 204 : 303).send();
      },
    });
  }
}

function schemaOf(route: Route): FastifySchema {
  const { summary, description, params, query, body, answer, status = 200, mayBeEmpty, redirect } = route;
  const repeat = repeatOf(route);
  const named = {
    summary,
    ...(description !== undefined && { description }),
    ...(repeat && { "x-repeat": repeat.is }),
  };
  if (redirect !== undefined)
    return {
      ...named,
      ...(query && { querystring: query }),
      response: { 303: Type.Null({ description: redirect }) },
    };
  return {
    ...named,
    ...(route.access === "anyone"
      ? route.byCookie && { security: [{ refreshCookie: [] }] }
      : { security: [{ accessToken: [] }] }),
    ...(params && { params }),
    querystring: query ?? NoQuery,
    ...(body && { body }),
    response: {
      ...(answer && { [status]: answer }),
      ...((answer === null || mayBeEmpty) && { 204: NoContent }),
      ...refusalsOf(route),
    },
  };
}

/** One entry a status, which names its codes. Refusals are sent as text, and open-api.ts describes their fields. */
function refusalsOf(route: Route): Record<number, object> {
  const codes = new Set<ProblemCode>(["invalid_request"]);
  if (route.access !== "anyone") codes.add("unauthenticated");
  if (rolesOf(route) !== undefined) codes.add("forbidden");
  for (const code of route.refusals ?? []) codes.add(code);
  if (route.perMinute !== undefined) codes.add("rate_limited");
  return Object.fromEntries(
    [...Map.groupBy(codes, (code) => PROBLEMS[code].status)].map(([status, names]) => [
      status,
      Type.Object({ code: Type.String() }, { description: names.join(", ") }),
    ]),
  );
}
