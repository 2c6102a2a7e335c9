// The old and new values of settings, each with its unit. The name of a field says which unit it has.
import { isGroup } from "@quorumbook/server-kit/text";
import type { Scene, Value } from "./guarded.ts";

const MONEY = /(?:Max|Min|Stake)$|^(?:amount|margin|bankroll)$/;

/** Any other field is named by its words. */
const NAMES: Readonly<Record<string, string>> = {
  "reviewProfit.personMax": "Profit that one person may withdraw between two reviews",
  "reviewProfit.weekMax": "Profit that all customers may withdraw in a week without a review",
  reviewProfit: "Review of profit",
  "risk.matchMax": "Most that the house loses on one match",
  "risk.personMax": "Most that one person wins on one match",
  "risk.dayMax": "Most that one person wins in a day",
  "risk.smallStake": "Stake that is taken at old prices",
  risk: "Risk limits",
  "pricing.margin": "Reserve of a market",
  "pricing.marginMax": "Liability limit of a market",
  "multiples.payoutMax": "Largest payout of an accumulator",
  "inPlay.feedLagMs": "Assumed delay of a feed",
  "inPlay.handLagMs": "Assumed delay of a trader",
  "welcome.amount": "Welcome gift",
  secondPerson: "Needs a second admin",
  saleGainMax: "Most that cash-outs may gain before their results",
  saleCutBp: "Cut of a cash-out",
  shareBp: "Share of a market's cap that one bet may take",
  stakeMax: "Largest stake",
  stakeMin: "Smallest stake",
  marginMax: "Liability limit",
  startsAt: "Start",
  closesAt: "Close of betting",
};

/** A null in `after` turns its setting off. */
export function changedValues(scene: Scene, after: object, before: object = {}, path = ""): Value[] {
  return Object.entries(after).flatMap(([field, value]): Value[] => {
    const old = (before as Record<string, unknown>)[field] ?? null;
    const name = `${path}${field}`;
    if (isGroup(value) && Object.keys(value).length > 0)
      return changedValues(scene, value, isGroup(old) ? old : {}, `${name}.`);
    return [[nameOf(name), textOf(scene, field, value), textOf(scene, field, old)]];
  });
}

export function nameOf(path: string): string {
  return NAMES[path] ?? capitalised(wordsOf(path));
}

export function textOf(scene: Scene, field: string, value: unknown): string {
  if (value === null || value === undefined) return "not set";
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (Array.isArray(value)) return value.map((item) => textOf(scene, field, item)).join(", ") || "none";
  if (isGroup(value)) {
    const parts = Object.entries(value).map(
      ([name, part]) => `${wordsOf(name)} ${textOf(scene, name, part)}`,
    );
    return parts.join(", ") || "the defaults";
  }
  if (typeof value === "string" && field.endsWith("At")) return scene.time(value);
  if (typeof value !== "number")
    return field === "confirmResults" ? wordsOf(value as string) : (value as string);
  if (field.endsWith("Bp")) return `${value / 100} %`;
  if (field.endsWith("Ms")) return `${value / 1_000} s`;
  return MONEY.test(field) ? scene.money(value) : `${value}`;
}

function wordsOf(name: string): string {
  return name
    .replace(/(?:Bp|Ms)$/, "")
    .replaceAll(".", ": ")
    .replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

function capitalised(text: string): string {
  return text.replace(/^./, (first) => first.toUpperCase());
}
