// Figures as admins type them, with a point or a comma. Each reader returns null for anything else.
import { ODDS_MAX, ODDS_SCALE } from "@quorumbook/betting-core";
import { parseMoney } from "../text/money.ts";

/** `6.5` or `6,5 %` as 650 basis points; at most 100 %. */
export function parsePercent(text: string): number | null {
  const basisPoints = scaled(text.normalize("NFKC").replace(/%\s*$/, ""), 2);
  return basisPoints !== null && basisPoints <= 10_000 ? basisPoints : null;
}

export function editablePercent(basisPoints: number): string {
  return (basisPoints / 100).toLocaleString(undefined, { numberingSystem: "latn" });
}

/** Decimal odds, or a fraction such as `5/6`, which becomes 1.83. */
export function parseOdds(text: string): number | null {
  const [, profit, stake] = /^\s*(\d+)\/(\d+)\s*$/.exec(text) ?? [];
  const units =
    stake === undefined ? scaled(text, 4) : Math.round(100 + (100 * Number(profit)) / Number(stake)) * 100;
  return units !== null && units > ODDS_SCALE && units <= ODDS_MAX ? units / ODDS_SCALE : null;
}

export function parseMoneyOrZero(text: string): number | null {
  return scaled(text, 4) === 0 ? 0 : parseMoney(text);
}

/** `2-1`, `2:1`, `2–1` or `2 1`. */
export function parseScore(text: string): [number, number] | null {
  const found = /^(\d{1,3})\s*[-–—−:.,\s]\s*(\d{1,3})$/.exec(text.normalize("NFKC").trim());
  return found && [Number(found[1]), Number(found[2])];
}

function scaled(text: string, decimals: number): number | null {
  const [, whole = "", fraction = ""] = /^(\d*)(?:[.,](\d*))?$/.exec(text.normalize("NFKC").trim()) ?? [];
  if (whole + fraction === "" || fraction.length > decimals) return null;
  return Number(whole + fraction.padEnd(decimals, "0"));
}
