// The handlers of the routes in `contract.ts`.
import type { App } from "../../app/app.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { FREEZE_ROUTES } from "./contract.ts";
import { freezeAnswers } from "./freeze-answers.ts";

export function freezeRoutes(app: App, services: Services): void {
  serve(app, services, FREEZE_ROUTES, {
    "GET /api/admin/freezes": () => ({ items: freezeAnswers(services.machine.book) }),
    async "POST /api/admin/freezes/:id/unfreeze"({ params, body }, { submit }) {
      const { changed } = await submit("releaseFreeze", { index: params.id, reason: body.reason });
      return { changed };
    },
  });
}
