// The handlers of the routes in `contract.ts`.
import { type RequestFate, unixMillis } from "@quorumbook/betting-core";
import { fateOfRequest, SINCE } from "@quorumbook/betting-core/internal";
import { invalidField } from "../../contract/invalid-field.ts";
import type { Route } from "../../contract/route.ts";
import type { App } from "../../http/app-type.ts";
import { keyOf } from "../../http/request-headers.ts";
import { accepted } from "../../http/request-steps.ts";
import { logTime } from "../../http/route-steps.ts";
import { type Call, serve } from "../../http/serve.ts";
import type { BookServices } from "../../services/book-services.ts";
import { REQUEST_ROUTES } from "./contract.ts";
import { kindsOfWrites } from "./kinds-of-writes.ts";

export function requestRoutes(
  app: App,
  services: BookServices,
  routeList: readonly Readonly<Record<string, Route>>[],
): void {
  const { gateway, machine } = services;
  const kindOf = kindsOfWrites(routeList);
  const read = async (key: string, { actor, deadline }: Call): Promise<RequestFate> => {
    // A node that lags would miss the write.
    await gateway.barrier(deadline);
    return fateOfRequest(machine.book, actor, key, logTime(services));
  };
  serve(app, services, REQUEST_ROUTES, {
    async "GET /api/requests/:key"({ params: { key } }, call) {
      const { status, ...rest } = await read(keyOf(key) ?? key, call);
      return { status: status === "filed" || status === "begun" ? ("unknown" as const) : status, ...rest };
    },
    async "POST /api/requests/:key/give-up"({ params, body: { request, ageMs } }, call) {
      const { actor, deadline, reply } = call;
      // A header loses its quotes and the spaces around it. Closing another spelling would deny a write that stands.
      const key = keyOf(params.key.trim());
      if (key === undefined) throw invalidField("key", "must have 8 to 64 URL-safe characters");
      const kind = kindOf(request);
      if (kind === undefined)
        throw invalidField("/request", "must be the method and the path of a write, such as POST /api/bets");
      gateway.requireVersion(SINCE.givingUp);
      // Closing the key would not stop a late copy.
      if (!kind.isReplayed) return await read(key, call);
      // Its sender asks again and again, which must not fill the log.
      if (isPending(fateOfRequest(machine.book, actor, key, logTime(services)))) {
        const fate = await read(key, call);
        if (isPending(fate)) return fate;
      }
      const sentAt = unixMillis(Math.max(0, logTime(services) - ageMs));
      const command = {
        type: "giveUpRequest",
        actor,
        requestKey: key,
        sentAt,
        lastsADay: kind.lastsADay,
      } as const;
      const { request: fate } = accepted(reply, await gateway.submit<"giveUpRequest">(command, deadline));
      return kind.mayGoOn && fate.status === "accepted" ? { status: "begun" as const } : fate;
    },
  });
}

function isPending({ status }: RequestFate): boolean {
  return status === "waiting" || status === "filed";
}
