// The public values of a draw as text, and back: what a reader pastes may be anything.
import type { DrawClaim } from "@quorumbook/betting-core";
import type { Draw } from "@quorumbook/client";

/** A draw's values, and its winner if they include one. */
export type DrawValues = DrawClaim & Partial<Pick<Draw, "revealBy" | "winner">>;

const FIELDS: Record<string, (value: unknown) => boolean> = {
  gameId: isCount,
  commitments: (value) => isList(value, isText),
  seeds: (value) => isList(value, (seed) => seed === null || isText(seed)),
  weights: (value) => isList(value, isCount),
  closing: (value) => value === null || isClosing(value),
  winner: (value) => value === undefined || isText(value),
  revealBy: (value) => value === undefined || isText(value),
};

/**
 * Checks the form only, not whether the draw is right.
 *
 * @returns the values, or else the cause: the parser's message, or the names of the wrong fields
 */
export function readDrawValues(text: string): DrawValues | string {
  let value: unknown;
  try {
    // Pasted text can have a byte-order mark or no-break spaces. No value of a draw contains a blank.
    value = JSON.parse(text.replaceAll(/[^\S\n]/g, " "));
  } catch (error) {
    return (error as Error).message;
  }
  const fields = (value ?? {}) as Record<string, unknown>;
  const wrong = Object.entries(FIELDS).flatMap(([name, isValid]) => (isValid(fields[name]) ? [] : [name]));
  return wrong.length === 0 ? (value as DrawValues) : wrong.join(", ");
}

export function drawValuesText(values: DrawValues): string {
  return `${JSON.stringify(values, null, 2)}\n`;
}

function isClosing(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  const { size, root } = value as Record<string, unknown>;
  return isCount(size) && isText(root);
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function isText(value: unknown): value is string {
  return typeof value === "string";
}

function isList(value: unknown, isItem: (item: unknown) => boolean): boolean {
  return Array.isArray(value) && value.every(isItem);
}
