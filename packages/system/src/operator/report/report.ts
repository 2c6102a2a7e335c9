// What `quorumbook report` asks for, and what it gets from a node or from a copy of the book.
import type { ReportQuery, ReportRow } from "@quorumbook/betting-core/internal";
import type { Shell } from "../shell.ts";
import type { paymentRows } from "./payments.ts";

export type Context = ReturnType<Shell["of"]>;

export interface Options extends Omit<ReportQuery, "by" | "index"> {
  readonly by: ReportQuery["by"] | "payment";
  readonly index?: number;
  readonly locale?: string;
  readonly backup?: string;
  readonly key?: string;
  readonly data?: string;
  readonly archive?: string;
  readonly out?: string;
}

export type Report = {
  readonly index: number;
  readonly currency: { readonly code: string; readonly exponent: number };
  readonly bookTimeZone: string;
  readonly hasPayments: boolean;
  readonly recordsFrom?: string;
} & ({ readonly items: readonly ReportRow[] } | { readonly payments: ReturnType<typeof paymentRows> });
