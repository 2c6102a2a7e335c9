// The handlers of the routes in `contract.ts`.
import type { Book } from "@quorumbook/betting-core";
import type { App } from "../../app/app.ts";
import { timeToWire } from "../../contract/times.ts";
import { inSteps, patience } from "../../http/in-steps.ts";
import { logTime } from "../../http/route-steps.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { breakAnswer } from "../persons/routes.ts";
import { CUSTOMER_REPORT_ROUTES, REFUSAL_DAYS_MAX } from "./contract.ts";
import { largeWins } from "./large-wins.ts";

const BREAKS_A_PAGE = 1_000;
const ACCOUNTS_PER_STEP = 1_024;

export function reportRoutes(app: App, services: Services): void {
  const { machine } = services;
  serve(app, services, CUSTOMER_REPORT_ROUTES, {
    "GET /api/admin/reports/breaks": ({ query: { cursor = "0" } }) =>
      inSteps(breaksPage(machine.book, logTime(services), Number(cursor))),
    "GET /api/admin/reports/large-wins": ({ query }) => largeWins(machine.book, query),
    "GET /api/admin/reports/refusals"({ query: { days = REFUSAL_DAYS_MAX } }) {
      const { since, ...counts } = services.refusals.report(days, logTime(services));
      return { since: timeToWire(since), ...counts };
    },
  });
}

/** The cursor is the last account that was searched. A page ends early if its search takes too long. */
function* breaksPage(book: Book, now: number, after: number) {
  const [{ accounts }, isLate] = [book.totals(), patience()];
  const items: ReturnType<typeof breakAnswer>[] = [];
  let last = after;
  while (last < accounts && items.length < BREAKS_A_PAGE) {
    last++;
    for (const each of book.persons.breaks(now, { first: last, last })) items.push(breakAnswer(each));
    if (last % ACCOUNTS_PER_STEP !== 0) continue;
    if (isLate()) break;
    yield undefined;
  }
  return { items, nextCursor: last < accounts ? String(last) : null };
}
