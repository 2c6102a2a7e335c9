// The handlers of the routes in `contract.ts`.
import { wireTime } from "../../contract/wire-time.ts";
import type { App } from "../../app/app.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { clusterNow } from "../cluster/cluster-answer.ts";
import { judgeRecords } from "../cluster-settings/judge-records.ts";
import { CHECK_ROUTES } from "./contract.ts";
import { merged, withAddresses } from "./by-machine.ts";
import { judge } from "./judge.ts";
import { judgeFreezes } from "../freezes/freeze-answers.ts";
import { judgeGuards } from "../guards/judge-guards.ts";

export function checkRoutes(app: App, services: Services): void {
  serve(app, services, CHECK_ROUTES, {
    "GET /api/cluster/check": () => check(services),
    "POST /api/cluster/clock": ({ body }) => check(services, wireTime(body.now, "/now")),
  });
}

async function check(services: Services, confirmedMs?: number) {
  const machines = await services.machines.all(confirmedMs);
  const ofAccounts = merged(await services.machines.findingsAt([...machines.keys()]));
  const { book } = services.machine;
  const found = [
    ...judgeRecords(book.clusterRecords(), services.clusterId),
    ...judgeFreezes(book, services.moneyFault()),
    ...judgeGuards(services),
    ...judge({
      cluster: clusterNow(services),
      halt: services.log.status().halt,
      machines,
      feeds: book.feeds(),
      now: services.log.now(),
      bookAt: book.at,
      holdsPayouts: book.holdsPayouts,
    }),
    ...ofAccounts,
  ];
  // The servers of one machine have the same settings.
  const findings = withAddresses(found, services.log.status().members).filter(
    ({ subject, id }, at) => subject !== "settings" || found.findIndex((one) => one.id === id) === at,
  );
  return { isWell: !findings.some(({ isProblem }) => isProblem), findings };
}
