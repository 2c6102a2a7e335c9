// Tells a caller what they may do, by the same check that refuses them otherwise.
import type { Route, Routes } from "../contract/route.ts";
import { callerOf } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { RIGHTS_ROUTES } from "./contract.ts";
import { serverRoles, whyForbidden } from "../contract/rights.ts";

export function rightsRoutes(app: App, services: Services, all: readonly Routes[]): void {
  const declared = all.flatMap((routes) => Object.entries<Route>(routes));
  serve(app, RIGHTS_ROUTES, {
    "GET /api/auth/me/rights": (request) => {
      const { role } = callerOf(request).user;
      return {
        routes: declared.flatMap(([name, route]) =>
          whyForbidden(route, role, services.guards) === undefined ? [name] : [],
        ),
        serverRoles: serverRoles(services.guards),
        serverScopes: services.guards.paymentsNeedTwo ? ["cashier" as const] : [],
      };
    },
  });
}
