// How long the random tests may look: a short while with `npm test`, longer with `npm run test:all`, long each night.

/** `npm run test:all` sets it. */
const isThorough = process.env["QUORUMBOOK_THOROUGH"] === "1";
/** `QUORUMBOOK_NIGHTLY=1` asks for the large budget, `QUORUMBOOK_NIGHTLY=0.1` for a tenth of it. */
const share = Number(process.env["QUORUMBOOK_NIGHTLY"] ?? "0");

const isNightly = share > 0;

/**
 * How many cases to try.
 *
 * @param nightly with `QUORUMBOOK_NIGHTLY`, of which it asks for a share
 * @param quick without `QUORUMBOOK_THOROUGH`; a test that counts what it met needs all of `daily`
 */
export function budget(daily: number, nightly: number, quick: number = Math.ceil(daily / 4)): number {
  if (isNightly) return Math.max(daily, Math.ceil(nightly * share));
  return isThorough ? daily : quick;
}

/** The step of a walk over every byte or case: `quick` with `npm test`, and otherwise 1. A prime meets all alignments. */
export function stride(quick: number): number {
  return isThorough || isNightly ? 1 : quick;
}

/** Time that a unit test may take, in milliseconds. CI gives them only what other tests leave of the cores. */
export const PATIENCE_MS = isNightly
  ? 3_600_000
  : isThorough || process.env["CI"] === "true"
    ? 900_000
    : 180_000;
