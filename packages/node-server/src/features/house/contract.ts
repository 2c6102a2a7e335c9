// The routes of the house: its rules, its money, and what admins did.

import { PageQuery, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { AuditPage, BankrollBody, BookAnswer, RulesAnswer, RulesBody, StatementPage } from "./schemas.ts";

export const HOUSE_ROUTES = {
  "GET /api/rules": {
    summary: "The rules of the book",
    query: ReadQuery,
    answer: RulesAnswer,
    access: "anyone",
    openToStrangers: "the joining page shows the rules",
    shared: true,
  },
  "PUT /api/admin/rules": {
    summary: "Replaces the named rules, for what comes later",
    description:
      "Each field replaces its rule as a whole. `QUORUMBOOK_RULES` gives a new book the same fields, and " +
      "its `currency`, which cannot change later. By default, the currency is XXX with 2 decimals, " +
      "`shareBp` is 10000, `saleCutBp` 400 and `timeZone` UTC. The `welcome` gift is 10000, with " +
      "`stakeFirst`. The switches are off, and there is no `stakeMin`, `overroundBp` or `allowance`. " +
      "A book with a cashier has other defaults, which it also gets with its first cashier. A book that has had play money " +
      "cannot get a cashier, and one that has had a cashier gets neither `self` nor an `allowance`. " +
      "`holdSaleGains` and `reviewGains` can only be turned off. " +
      "docs/reference/pricing.md has the defaults of `pricing`.",
    body: RulesBody,
    answer: RulesAnswer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "ifRisky",
  },
  "GET /api/admin/book": {
    summary: "The house's money",
    query: ReadQuery,
    answer: BookAnswer,
    access: "admin",
    scopes: ["read", "site"],
    staff: ["trader"],
  },
  "POST /api/admin/bankroll": {
    summary: "Adds house money",
    body: BankrollBody,
    answer: BookAnswer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "bankroll",
  },
  "GET /api/admin/statement": {
    summary: "The house's own ledger, newest first",
    query: PageQuery,
    answer: StatementPage,
    access: "admin",
    scopes: ["read"],
    staff: [],
    exported: "book_exported",
  },
  "GET /api/admin/audit": {
    summary: "What admins and the system did, newest first",
    description: "It lists every override. A forced one has `marginExceededBy` or `allowanceExceededBy`.",
    query: PageQuery,
    answer: AuditPage,
    access: "admin",
    scopes: ["read", "site"],
    staff: [],
    exported: "book_exported",
  },
} as const satisfies Routes;
