// Gives every `Text` of a request one spelling, so that names that look the same are the same.
import { cleanText } from "@quorumbook/server-kit";
import { invalidField } from "./invalid-field.ts";
import { TEXT_LENGTH_MAX, TEXT_PATTERN } from "./scalars.ts";

interface Schema {
  readonly pattern?: string;
  readonly maxLength?: number;
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
}

/**
 * @param value one that the schema accepts
 * @throws ProblemError `invalid_request` for a text that is broken, or has only invisible characters
 */
export function cleanTexts(schema: Schema, value: unknown, path = ""): unknown {
  const { pattern, maxLength = 0, items, properties } = schema;
  if (pattern === TEXT_PATTERN) return cleanOne(value as string, path, Math.max(maxLength, TEXT_LENGTH_MAX));
  if (items !== undefined && hasText(items))
    return (value as unknown[]).map((item, at) => cleanTexts(items, item, `${path}/${at}`));
  if (properties === undefined) return value;
  return Object.fromEntries(
    Object.entries(value as object).map(([name, field]) => [
      name,
      cleanTexts(properties[name] ?? {}, field, `${path}/${name}`),
    ]),
  );
}

/** Long lists without texts, such as the markets of a season, are not copied. */
export function hasText({ pattern, items, properties = {} }: Schema): boolean {
  return (
    pattern === TEXT_PATTERN || (items === undefined ? Object.values(properties) : [items]).some(hasText)
  );
}

function cleanOne(text: string, path: string, lengthMax: number): string {
  if (!text.isWellFormed()) throw invalidField(path, "must be valid Unicode, without half a surrogate pair");
  const clean = cleanText(text);
  // Unicode composition makes a few characters longer, so the length is checked again.
  if (clean === "" || Array.from(clean).length > lengthMax) {
    throw invalidField(path, `must have 1 to ${lengthMax} visible characters`);
  }
  return clean;
}
