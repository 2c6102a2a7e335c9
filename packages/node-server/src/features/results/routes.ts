// The handlers of the routes in `contract.ts`.

import { invalidField } from "../../contract/invalid-field.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import { timeToWire } from "../../contract/times.ts";
import type { App } from "../../http/app.ts";
import { logTime, refused } from "../../http/route-steps.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { RESULT_ROUTES, WEEKS_MAX } from "./contract.ts";

const DAY_MS = 86_400_000;
/** Day 4, counted from 1970-01-01, was a Monday. */
const FIRST_MONDAY = 4;

export function resultRoutes(app: App, services: Services): void {
  const { machine, gateway } = services;
  const today = (): number => Math.floor(logTime(services) / DAY_MS);
  serve(app, services, RESULT_ROUTES, {
    "GET /api/results"({ query: { weeks = WEEKS_MAX } }, { actor }) {
      gateway.requireVersion(3);
      const to = today() + 7 - ((today() - FIRST_MONDAY) % 7);
      const from = to - 7 * weeks;
      const sums = machine.book.results.ofUser(actor, from, to, 7);
      return {
        items: sums.map((tally, week) => ({ week: dayToWire(from + 7 * week), ...tally })).toReversed(),
      };
    },
    "GET /api/admin/results"({ query }) {
      gateway.requireVersion(3);
      const asked = spanOf(query);
      const to = asked.to ?? Math.max(today(), asked.from ?? 0) + 1;
      const from = asked.from ?? to - 1;
      if (to - from > 7 * WEEKS_MAX)
        throw invalidField("/to", `must be at most ${WEEKS_MAX} weeks after from`);
      const days = machine.book.results.ofHouse(from, to);
      const total = (field: "result" | "staked" | "bets"): number =>
        days.reduce((sum, day) => sum + day[field], 0);
      const items = days.map((each) => ({ ...each, day: dayToWire(each.day), matches: [...each.matches] }));
      return { result: total("result"), staked: total("staked"), bets: total("bets"), items };
    },
    "GET /api/table"({ query }, { actor }) {
      if (machine.book.rules().table !== true)
        throw new ProblemError({ code: "not_found", detail: "This book has no table." });
      const { from, to } = spanOf(query);
      const rows = machine.book.results.table(from, to);
      const first = Number(query.cursor ?? 0);
      const end = first + (query.limit ?? 50);
      return {
        items: rows.slice(first, end),
        nextCursor: end < rows.length ? String(end) : null,
        own: rows.find(({ userId }) => userId === actor) ?? {
          rank: null,
          userId: actor,
          result: 0,
          staked: 0,
          bets: 0,
        },
      };
    },
    "GET /api/allowance"(_request, { actor }) {
      const offer = machine.book.allowance(actor, logTime(services));
      if (offer === undefined) throw refused({ code: "no_allowance" });
      return { ...offer, dueAt: offer.dueAt === null ? null : timeToWire(offer.dueAt) };
    },
    async "POST /api/allowance"(_request, { submit }) {
      if (machine.version < 3) throw refused({ code: "no_allowance" });
      const { amount, balance, seq } = await submit("claimAllowance", {});
      return { amount, balance, seq };
    },
  });
}

function spanOf(query: { readonly from?: string; readonly to?: string }): {
  from: number | undefined;
  to: number | undefined;
} {
  const from = query.from === undefined ? undefined : Math.floor(wireDay(query.from, "/from"));
  const to = query.to === undefined ? undefined : Math.ceil(wireDay(query.to, "/to"));
  if (from !== undefined && to !== undefined && to < from)
    throw invalidField("/to", "must not be before from");
  return { from, to };
}

/** Days since 1970. A time of day counts as a fraction, so that a span takes in the whole day. */
function wireDay(text: string, path: string): number {
  const date = /^(\d{4}-\d\d-\d\d)(T[\d:.]+(Z|[+-]\d\d:\d\d))?$/.exec(text)?.[1] ?? "";
  const isReal =
    Date.parse(text) >= 0 && Date.parse(date) >= 0 && dayToWire(Date.parse(date) / DAY_MS) === date;
  if (!isReal) throw invalidField(path, "must be a date such as 2027-08-14");
  return Date.parse(text) / DAY_MS;
}

function dayToWire(day: number): string {
  return new Date(day * DAY_MS).toISOString().slice(0, 10);
}
