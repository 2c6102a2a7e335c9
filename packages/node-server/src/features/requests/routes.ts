import { useOfKey } from "@quorumbook/betting-core/internal";
import type { App } from "../../http/app-type.ts";
import { serve } from "../../http/serve.ts";
import type { BookServices } from "../../services/book-services.ts";
import { REQUEST_ROUTES } from "./contract.ts";

export function requestRoutes(app: App, services: BookServices): void {
  serve(app, services, REQUEST_ROUTES, {
    async "GET /api/requests/:key"({ params: { key } }, { actor, deadline }) {
      // A node that lags would miss the write.
      await services.gateway.barrier(deadline);
      const use = useOfKey(services.machine.book, { actor, key });
      return { status: use?.status ?? ("unknown" as const), ...(use?.code && { code: use.code }) };
    },
  });
}
