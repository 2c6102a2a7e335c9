// The handlers of the routes in `contract.ts`.
import { Finding, problemOf } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { compileGuard } from "../../contract/validation.ts";
import { wireTime } from "../../contract/wire-time.ts";
import type { App } from "../../http/app.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { clusterNow } from "../cluster/cluster-answer.ts";
import { CHECK_ROUTES } from "./contract.ts";
import { judge } from "./judge.ts";
import { judgeFreezes } from "../freezes/freeze-answers.ts";

const isFindings = compileGuard(Type.Object({ findings: Type.Array(Finding) })).accepts;

const NO_ACCOUNTS = problemOf(
  "accounts",
  "no answer",
  "auth-server does not answer. Nobody can log in, and bets end with their tokens.",
  "Read its log, and start it.",
);

export function checkRoutes(app: App, services: Services): void {
  serve(app, services, CHECK_ROUTES, {
    "GET /api/cluster/check": () => check(services),
    "POST /api/cluster/clock": ({ body }) => check(services, wireTime(body.now, "/now")),
  });
}

async function check(services: Services, confirmedMs?: number) {
  const [machines, ofAccounts] = await Promise.all([services.machines.all(confirmedMs), askAuth(services)]);
  const { book } = services.machine;
  const found = [
    ...judgeFreezes(book, services.moneyFault()),
    ...judge({
      cluster: clusterNow(services),
      machines,
      feeds: book.feeds(),
      now: services.log.now(),
      bookAt: book.at,
      holdsPayouts: book.holdsPayouts,
    }),
    ...ofAccounts,
  ];
  // The servers of one machine have the same settings.
  const findings = found.filter(
    ({ subject, id }, at) => subject !== "settings" || found.findIndex((one) => one.id === id) === at,
  );
  return { isWell: !findings.some(({ isProblem }) => isProblem), findings };
}

async function askAuth({ postToAuth }: Services): Promise<readonly Finding[]> {
  const answer = await postToAuth("check", {}).catch(() => undefined);
  return isFindings(answer) ? answer.findings : [NO_ACCOUNTS];
}
