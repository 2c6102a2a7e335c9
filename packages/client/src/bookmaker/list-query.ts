// Reads the options of a list, by the rules of betting-core's `Bookmaker`. A list's method may be used as a callback.
import { isRecord, wrong } from "../check-arguments.ts";
import * as check from "./check-order.ts";
import type { ListQuery, Question, Ticket } from "./plain-values.ts";

export const QUESTION_STATUSES: readonly Question["status"][] = ["open", "closed", "settled", "calledOff"];
export const BET_STATUSES: readonly Ticket["status"][] = ["open", "won", "lost", "void", "cashedOut"];

export const PAGE_CHECKS: Record<"limit" | "after", check.Check> = {
  limit: ["a whole number from 1 on", (value) => Number.isSafeInteger(value) && (value as number) > 0],
  after: ["an item of this list, or its id", (value) => value === null || check.id[1](value)],
};

export function listChecks(statuses: readonly string[]): Record<keyof ListQuery<string>, check.Check> {
  return {
    status: [
      `one of ${statuses.map((status) => `"${status}"`).join(", ")}`,
      (value) => statuses.includes(value as string),
    ],
    ...PAGE_CHECKS,
  };
}

/** @throws TypeError for an unknown option or a wrong value */
export function readListQuery(
  method: string,
  query: unknown,
  statuses: readonly string[],
): ListQuery<string> {
  return readOptions(method, query, listChecks(statuses));
}

/** @throws TypeError for an option that is not among the checks, or a wrong value */
export function readOptions(
  method: string,
  query: unknown,
  checks: Record<string, check.Check>,
): ListQuery<string> {
  // As a callback, the method may get a ticket, a question, an account or a row of a table.
  if (!isRecord(query) || ["id", "balanceCents", "profitCents"].some((field) => field in query)) return {};
  // An instance of a class, such as a request, has fields of its own.
  const isPlain = Object.getPrototypeOf(Object.getPrototypeOf(query) ?? Object.prototype) === null;
  const given = Object.entries(query).filter(
    ([name, value]) => value !== null && (isPlain || name in checks),
  );
  const options = Object.fromEntries(given);
  check.order(method, options, {}, checks);
  return options;
}

/** @throws RangeError if `after` is no item of the list */
export function pageOf<Item extends { readonly id: string; readonly status?: string }>(
  method: string,
  all: readonly Item[],
  { status, limit, after }: ListQuery<string>,
): Item[] {
  const lastId = typeof after === "string" ? after || undefined : after?.id;
  const start = all.findIndex(({ id }) => id === lastId) + 1;
  if (lastId !== undefined && start === 0)
    throw new RangeError(wrong(`${method}: after`, "an item of this list, or its id", lastId).message);
  return all
    .slice(start)
    .filter((item) => item.status === (status ?? item.status))
    .slice(0, limit);
}
