// The routes of proofs: checkpoints of the history, that one begins with another, and a bettor's receipts.

import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import {
  CheckpointAnswer,
  ConsistencyAnswer,
  ConsistencyQuery,
  ReceiptAnswer,
  ReceiptKeyAnswer,
} from "./schemas.ts";

export const RECEIPT_ROUTES = {
  "GET /api/receipt-key": {
    summary: "The public key that checkpoints are signed with",
    query: ReadQuery,
    answer: ReceiptKeyAnswer,
    access: "anyone",
  },
  "GET /api/checkpoint": {
    summary: "Size and root of the history, signed",
    query: ReadQuery,
    answer: CheckpointAnswer,
    access: "anyone",
  },
  "GET /api/checkpoint/consistency": {
    summary: "Proof that the history of one size begins with that of another",
    query: ConsistencyQuery,
    answer: ConsistencyAnswer,
    access: "anyone",
    expensive: "proofs",
  },
  "GET /api/bets/:id/receipt": {
    summary: "Proof that your bet is in the history",
    params: IdParams,
    query: ReadQuery,
    answer: ReceiptAnswer,
    access: "user",
    scopes: ["bets", "read"],
    expensive: "proofs",
  },
  "GET /api/admin/bets/:id/receipt": {
    summary: "The receipt of any customer's bet",
    params: IdParams,
    query: ReadQuery,
    answer: ReceiptAnswer,
    access: "admin",
    scopes: ["read"],
    staff: ["support"],
    expensive: "proofs",
  },
} as const satisfies Routes;
