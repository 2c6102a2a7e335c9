// Size limits of requests, for both server libraries.

/** A game of 32 outcomes with the longest labels is some 27 KB; only an import, a statement and the summary of either are larger. */
export const BODY_BYTES_MAX = 65_536;
export const IMPORT_BYTES_MAX = 1_048_576;
export const IMPORT_PATH = "/api/fixtures";
/** This limit is generous, because a token has less than 1 KB. */
export const HEADER_BYTES_MAX = 16_384;

const LARGE_PATHS: ReadonlySet<string> = new Set([
  IMPORT_PATH,
  "/api/admin/payments/reconcile",
  "/api/admin/approvals/preview",
]);

export function bodyBytesMax(url: string): number {
  return LARGE_PATHS.has(url.split("?", 1)[0] ?? "") ? IMPORT_BYTES_MAX : BODY_BYTES_MAX;
}
