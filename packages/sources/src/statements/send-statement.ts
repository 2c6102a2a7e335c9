// Brings a statement's file to the book, for the command line and the console.
import type { RouteAnswer, RouteRequest } from "@quorumbook/client";
import { csvText, InputError, refuseOtherStatement } from "@quorumbook/server-kit/text";
import { encodingNotes, isWorkbook } from "../files/file-text.ts";
import { tableAsText } from "../files/table-as-text.ts";

type Body = RouteRequest<"POST /api/admin/payments/reconcile">["body"];
type Compared = RouteAnswer<"POST /api/admin/payments/reconcile">;

/** A request has at most one megabyte. */
const REQUEST_BYTES_MAX = 1_000_000;
/** A longer statement is entered in several requests, to show progress. */
const ROWS_A_REQUEST = 2_000;

/**
 * The request's fields for a CSV file, a workbook, a CAMT.053 file or a ZIP of those.
 *
 * @param onNote gets some sample words, if the named encoding has decided how they are read
 * @throws InputError
 */
export async function statementBody(
  file: Uint8Array,
  encoding?: string,
  onNote?: (note: string) => void,
): Promise<Pick<Body, "statement" | "encoding" | "limit" | "period" | "incomplete">> {
  const zipped = isWorkbook(file) ? await (await import("./camt-zip.ts")).camtFilesIn(file, encoding) : [];
  const read = zipped[0] ?? (await tableAsText(file, encoding));
  const { isCamt, readCamt } = await import("./camt.ts");
  const camt = isCamt(read) ? readCamt(read, ...zipped.slice(1)) : undefined;
  const text = camt ? csvText(camt.rows) : read;
  refuseOtherStatement(text);
  if (!isWorkbook(file) || zipped.length > 0)
    for (const note of encodingNotes(file, text, encoding)) onNote?.(note);
  const limit = text.split("\n", ROWS_A_REQUEST + 1).length > ROWS_A_REQUEST && { limit: ROWS_A_REQUEST };
  const fields = {
    ...limit,
    ...(camt?.period && { period: camt.period }),
    ...(camt?.incomplete && { incomplete: camt.incomplete }),
  };
  if (new Blob([JSON.stringify(text)]).size <= REQUEST_BYTES_MAX) return { statement: text, ...fields };
  const { gzipSync, strFromU8, strToU8 } = await import("fflate");
  // Without a time, a second admin's request has the same bytes as the first one's.
  const statement = btoa(strFromU8(gzipSync(strToU8(text), { mtime: 0 }), true));
  if (statement.length <= REQUEST_BYTES_MAX) return { statement, encoding: "gzip", ...fields };
  throw new InputError(
    "the statement has more than a megabyte even when compressed. Export fewer days or columns",
  );
}

/** Sends the request until no row remains, and joins the responses. Each request judges the whole file. */
export async function enterStatement(
  send: () => Promise<Compared>,
  onProgress: (entered: number, all: number) => void,
): Promise<Compared> {
  const entered = new Map<number, Compared["differences"][number]>();
  const debtors = new Map<string, Compared["debtors"][number]>();
  for (;;) {
    const { remaining, assumed: allAssumed = [], ...last } = await send();
    for (const debtor of last.debtors) debtors.set(debtor.userId, debtor);
    const fresh = last.differences.filter(({ row }) => !entered.has(row));
    if (remaining === undefined) {
      const differences = [...entered.values(), ...fresh].sort((one, other) => one.row - other.row);
      const assumed = allAssumed.filter(({ row }) => !entered.has(row));
      const agreeing = last.agreeing + last.differences.length - differences.length;
      return {
        ...last,
        agreeing,
        differences,
        debtors: [...debtors.values()],
        ...(assumed.length > 0 && { assumed }),
      };
    }
    for (const each of fresh) if (each.verdict !== "conflict") entered.set(each.row, each);
    onProgress(entered.size, entered.size + remaining);
  }
}
