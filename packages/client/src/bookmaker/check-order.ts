// Checks the types of an argument's fields before anything is sent. The server checks their ranges.
import { isRecord, shown, wrong } from "../check-arguments.ts";

export type Check = readonly [wanted: string, fits: (value: unknown) => boolean];

const isText = (value: unknown): boolean => typeof value === "string" && value.trim() !== "";
const isList = (value: unknown, fits: Check[1]): boolean =>
  Array.isArray(value) && value.length > 0 && value.every(fits);

export const text: Check = ["a string that is not blank", isText];
export const texts: Check = ['a list, such as ["Yes", "No"]', (value) => isList(value, isText)];
export const answer: Check = [
  "an answer, or a list with at least one",
  (value) => isText(value) || isList(value, isText),
];
export const cents: Check = [
  "a whole number of cents (1250 is 12.50)",
  (value) => Number.isSafeInteger(value) && (value as number) > 0,
];
export const count: Check = ["a whole number from 1 on", cents[1]];
export const odds: Check = ["decimal odds, such as 2.5", (value) => Number.isFinite(value)];
export const tolerance: Check = [
  "a share of the profit from 0 to 1, such as 0.05",
  (value) => typeof value === "number" && value >= 0 && value <= 1,
];
export const pricing: Check = [
  '"pool", "moving", or a list of decimal odds',
  (value) => value === "pool" || value === "moving" || isList(value, Number.isFinite),
];
export const depth: Check = [
  'one of "few", "room", "crowd"',
  (value) => value === "few" || value === "room" || value === "crowd",
];
export const id: Check = [
  "an id, which is a string, or the object that has this id",
  (value) => typeof (isRecord(value) ? value["id"] : value) === "string",
];
export const key: Check = [
  "8 to 64 of A–Z a–z 0–9 . _ ~ -",
  (value) => typeof value === "string" && /^[\w.~-]{8,64}$/.test(value),
];
export const moment: Check = [
  'a valid Date, or a time with its zone, such as "2030-05-01T15:00Z"',
  (value) =>
    value instanceof Date ? !Number.isNaN(value.getTime()) : typeof value === "string" && isTime(value),
];

/** An unknown field is a mistake, because misspelt odds would otherwise count for nothing. @throws TypeError */
export function order(
  method: string,
  given: unknown,
  needed: Record<string, Check>,
  optional: Record<string, Check> = {},
): void {
  const checks = { ...needed, ...optional };
  const names = Object.keys(checks);
  if (!isRecord(given))
    throw wrong(`The argument of ${method}`, `one object, { ${names.join(", ")} }`, given);
  const unknown = Object.keys(given).find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`${method} has no field ${shown(unknown)}. It takes ${names.join(", ") || "none"}.`);
  for (const [name, [wanted, fits]] of Object.entries(checks)) {
    const value = given[name];
    if ((value !== undefined || name in needed) && !fits(value))
      throw wrong(`${method}: ${name}`, wanted, value);
  }
}

function isTime(value: string): boolean {
  const day = /^(\d{4}-\d\d-\d\d)[T ].+(?:Z|[+-]\d\d:\d\d)$/.exec(value)?.[1];
  // The parser would take the 30th of February for a day in March.
  return day !== undefined && !Number.isNaN(Date.parse(value)) && new Date(day).toJSON().startsWith(day);
}
