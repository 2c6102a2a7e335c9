// Holds the list of declared breaks against what a comparison has found, and against the changelog.

import { type Comparison, DECLARED_BREAKS, type DeclaredBreak } from "./declared-breaks.ts";

/** A shorter quotation could match another step by chance. */
const STEP_WORDS_MIN = 4;

/** @returns each difference that the list lacks, and each one in the list that the comparison does not find */
export function mismatchesWithList(
  comparison: Comparison,
  found: readonly string[],
  list: readonly DeclaredBreak[] = DECLARED_BREAKS,
): string[] {
  const declared = list.flatMap(({ differences }) => differences[comparison] ?? []);
  return [
    ...found.filter((line) => !declared.includes(line)).map((line) => `not declared: ${line}`),
    ...declared.filter((line) => !found.includes(line)).map((line) => `stale in declared-breaks.ts: ${line}`),
  ];
}

/** @returns what is wrong with the entries, given the text of CHANGELOG.md */
export function faultsOfList(changelog: string, list: readonly DeclaredBreak[] = DECLARED_BREAKS): string[] {
  const newest = changelog.split(/^## /m)[1] ?? "";
  const steps = newest.split(/^### /m).find((part) => part.startsWith("You must")) ?? "";
  return list.flatMap(({ step, differences }) => {
    if (Object.values(differences).flat().length === 0) return `names no difference: ${step}`;
    if (step.trim().split(/\s+/).length < STEP_WORDS_MIN) return `quotes too little of its step: ${step}`;
    return steps.includes(step) ? [] : `is not under "You must" in the newest section: ${step}`;
  });
}

/** Today's value may have more fields than the released one. @returns one line for each other difference */
export function differencesAt(path: string, before: unknown, now: unknown): string[] {
  const isNested = (value: unknown): value is object => typeof value === "object" && value !== null;
  if (!isNested(before) || !isNested(now) || Array.isArray(before) !== Array.isArray(now))
    return before === now ? [] : [`${path} was ${JSON.stringify(before)}, is ${JSON.stringify(now)}`];
  if (Array.isArray(before) && Array.isArray(now) && before.length !== now.length)
    return [`${path} had ${before.length} items, has ${now.length}`];
  return Object.entries(before).flatMap(([name, value]) =>
    differencesAt(`${path}.${name}`, value, Reflect.get(now, name)),
  );
}
