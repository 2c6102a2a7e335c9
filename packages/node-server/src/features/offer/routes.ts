// The handler of the route in `contract.ts`.

import type { App } from "../../app/app.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { OFFER_ROUTES } from "./contract.ts";
import { offerAnswer, readOffer } from "./offer-answer.ts";

export function offerRoutes(app: App, services: Services): void {
  serve(app, services, OFFER_ROUTES, {
    "GET /api/offer": ({ query }) => offerAnswer(readOffer(services.machine.book, query)),
  });
}
