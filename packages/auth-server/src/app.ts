// Builds the HTTP app. Tests can call it without a socket.
import cookie from "@fastify/cookie";
import rateLimit from "@fastify/rate-limit";
import { limitKeyOf, trustedProxies, type Jobs, allowOrigin, OWN_COMPILERS } from "@quorumbook/server-kit";
import fastify, { type FastifyServerOptions, LogController } from "fastify";
import type { AuthConfig } from "./config.ts";
import { PREFIX } from "./contract/route.ts";
import { authenticateCallers } from "./http/authenticate.ts";
import { docsRoute } from "./http/docs-route.ts";
import { errorHandler, notFound } from "./http/error-handler.ts";
import type { Server } from "./http/fastify-types.ts";
import { acceptJsonOnly } from "./http/json-body.ts";
import { ProblemError } from "./http/problem.ts";
import { addSecurityHeaders } from "./http/security-headers.ts";
import { ROUTE_LIST } from "./route-list.ts";
import type { Services } from "./services.ts";
import { compileValidator } from "./http/validation.ts";
import { isNavigation, sendFirstPage, serveWebApp } from "./site/web-app.ts";
import { competitionRoutes, feedsOrdersRoute } from "./competitions/routes.ts";
import { invitationRoutes } from "./invitations/routes.ts";
import { destinationRoutes } from "./destinations/routes.ts";
import { noteRoutes } from "./notes/routes.ts";
import { nameRoutes } from "./names/routes.ts";
import { memberNewsRoutes } from "./news/member-routes.ts";
import { organiserNewsRoutes } from "./news/organiser-routes.ts";
import { oidcRoutes } from "./oidc/routes.ts";
import { personRoutes } from "./persons/routes.ts";
import { waitingQuestionsRoute } from "./persons/waiting-questions.ts";
import { emailRoutes } from "./recovery/email-routes.ts";
import { resetRoutes } from "./recovery/reset-routes.ts";
import { rightsRoutes } from "./rights/routes.ts";
import { internalRoomRoutes, roomRoutes } from "./room/routes.ts";
import { auditRoute } from "./routes/audit.ts";
import { jwksRoute } from "./routes/jwks.ts";
import { keysRoutes } from "./routes/keys.ts";
import { loginRoute } from "./routes/login.ts";
import { logoutRoutes } from "./routes/logout.ts";
import { meRoutes } from "./routes/me.ts";
import { nodeReportRoutes } from "./routes/node-reports.ts";
import { operationsRoutes } from "./routes/operations.ts";
import { passwordRoute } from "./routes/password.ts";
import { refreshRoute } from "./routes/refresh.ts";
import { registerRoute } from "./routes/register.ts";
import { secondFactorsRoutes } from "./routes/second-factors.ts";
import { sessionsRoutes } from "./routes/sessions.ts";
import { usersRoutes } from "./routes/users.ts";
import { siteRoutes } from "./site/routes.ts";
import { terminalRoutes } from "./terminal/routes.ts";
import { type BackupConfig, backupRoutes } from "./backup/backup-route.ts";
import { findingsRoute } from "./check/own-findings.ts";
import type { SqlDatabase } from "./storage/schema.ts";
import type { KeyRing } from "./tokens/key-ring.ts";
import { membersRoute } from "./tokens/members-route.ts";
import { compileSerializer } from "./http/lazy-serializer.ts";
import type { BookGuard } from "./backup/book-guard.ts";
import { siteTokenRoute } from "./site-book/site-tokens.ts";

/** Except for the site, the largest body that anybody has a reason to send is a name and two passwords. */
const BODY_BYTES_MAX = 16_384;
/** Clients that take longer to send a request are disconnected. */
const REQUEST_TIMEOUT_MS = 15_000;
/** Requests to /api/auth per address and minute, unless a route says otherwise. */
const REQUESTS_MAX = 3_000;

export interface AppOptions {
  readonly config: Pick<AuthConfig, "rateLimit" | "registrations" | "webRoot" | "trustedProxies" | "hsts"> &
    Pick<AuthConfig, "apiOrigins" | "misspelt" | "caddyHost"> &
    BackupConfig;
  readonly services: Services;
  /** Without it, the app serves no backups. */
  readonly database?: SqlDatabase;
  readonly guard?: BookGuard;
  readonly keyRing?: KeyRing;
  readonly jobs?: Jobs;
  readonly logger: FastifyServerOptions["logger"];
  /** Called for failures that must end the process. */
  readonly onFatal: (error: Error) => void;
}

export async function buildApp(options: AppOptions): Promise<Server> {
  const { config, services, database, logger, onFatal, guard, keyRing } = options;
  const { webRoot } = config;
  const onError = errorHandler(onFatal);
  const isProxy = trustedProxies(config.trustedProxies);
  const app: Server = fastify({
    logger: logger ?? false,
    // One line a request says less than the histogram, and costs more.
    logController: new LogController({ disableRequestLogging: true }),
    bodyLimit: BODY_BYTES_MAX,
    requestTimeout: REQUEST_TIMEOUT_MS,
    // Trust only the direct peer: use the last element of X-Forwarded-For, which that proxy wrote.
    trustProxy: (address, hop) => hop === 0 && isProxy(address),
    frameworkErrors: (error, request, reply) => void onError(error, request, reply),
    return503OnClosing: false,
    schemaController: OWN_COMPILERS,
    routerOptions: { ignoreTrailingSlash: false },
  });
  app.setValidatorCompiler(compileValidator);
  app.setSerializerCompiler(compileSerializer);
  app.setErrorHandler(onError);
  acceptJsonOnly(app);

  app.addHook("onResponse", async (request, reply) => {
    const route = request.routeOptions.url ?? "none";
    const labels = { method: request.method, route, status: String(reply.statusCode) };
    services.metrics.requests.observe(labels, reply.elapsedTime / 1000);
  });
  await addSecurityHeaders(app, config.hsts);
  app.addHook("onRequest", (request, reply, proceed) => {
    // A browser runs the tag's modules only in a page whose origin is allowed.
    const isForOthers = request.url.startsWith(`${PREFIX}/`) || request.url.startsWith("/embed/");
    const isPreflight = isForOthers && allowOrigin(request, reply, config.apiOrigins);
    if (isPreflight) void reply.code(204).send();
    else proceed();
  });
  await app.register(cookie);
  app.setNotFoundHandler((request, reply) =>
    webRoot !== undefined && isNavigation(request)
      ? sendFirstPage(reply, webRoot, services)
      : notFound(reply),
  );
  guard?.addTo(app);
  operationsRoutes(app, services, options.jobs);
  nodeReportRoutes(app, services, guard);
  siteTokenRoute(app, services, guard);
  internalRoomRoutes(app, services);
  waitingQuestionsRoute(app, services.waitingQuestions);
  feedsOrdersRoute(app, services);
  findingsRoute(app, services, config, options.jobs);
  if (database !== undefined) backupRoutes(app, config, database, guard);
  membersRoute(app, keyRing);
  await app.register(async (api) => addApi(api as Server, config, services, guard), { prefix: PREFIX });
  if (webRoot !== undefined) await serveWebApp(app, webRoot, services);
  app.addHook("onClose", async () => services.outbox?.close());
  await app.ready();
  return app;
}

async function addApi(
  api: Server,
  { rateLimit: factor, registrations }: AppOptions["config"],
  services: Services,
  guard: BookGuard | undefined,
): Promise<void> {
  if (factor > 0) await addRateLimit(api, factor);
  api.addHook("onRequest", async (_request, reply) => {
    // Tokens and personal data must not be cached. The route of the public keys overrides this.
    reply.header("cache-control", "no-store");
    // Browsers must download an answer, never render it as a page of this origin.
    reply.header("content-disposition", 'attachment; filename="api.json"');
  });
  if (guard !== undefined) api.addHook("onRequest", (request) => guard.admit(request));
  authenticateCallers(api, services);
  docsRoute(api);
  registerRoute(api, services, registrations);
  loginRoute(api, services);
  refreshRoute(api, services);
  logoutRoutes(api, services);
  meRoutes(api, services);
  rightsRoutes(api, services, ROUTE_LIST);
  passwordRoute(api, services);
  sessionsRoutes(api, services);
  secondFactorsRoutes(api, services);
  jwksRoute(api, services);
  usersRoutes(api, services);
  keysRoutes(api, services);
  auditRoute(api, services);
  invitationRoutes(api, services);
  roomRoutes(api, services);
  resetRoutes(api, services);
  emailRoutes(api, services);
  siteRoutes(api, services);
  competitionRoutes(api, services);
  nameRoutes(api, services);
  noteRoutes(api, services);
  destinationRoutes(api, services);
  memberNewsRoutes(api, services);
  organiserNewsRoutes(api, services);
  terminalRoutes(api, services);
  personRoutes(api, services);
  if (services.provider !== undefined) oidcRoutes(api, services, services.provider);
}

async function addRateLimit(api: Server, factor: number): Promise<void> {
  api.addHook("onRoute", ({ config }) => {
    const limit = config?.rateLimit;
    if (typeof limit === "object" && typeof limit.max === "number") limit.max = Math.ceil(limit.max * factor);
  });
  await api.register(rateLimit, {
    max: Math.ceil(REQUESTS_MAX * factor),
    timeWindow: 60_000,
    keyGenerator: ({ ip }) => limitKeyOf(ip),
    addHeadersOnExceeding: {
      "x-ratelimit-limit": false,
      "x-ratelimit-remaining": false,
      "x-ratelimit-reset": false,
    },
    addHeaders: {
      "x-ratelimit-limit": false,
      "x-ratelimit-remaining": false,
      "x-ratelimit-reset": false,
      "retry-after": false,
    },
    errorResponseBuilder: (_request, { ttl }) =>
      new ProblemError({
        code: "rate_limited",
        detail: "Too many requests from this address.",
        retryAfter: Math.max(1, Math.ceil(ttl / 1000)),
      }),
  });
}
