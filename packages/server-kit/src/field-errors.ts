// The invalid fields of a request, in the same words on every route.
import type { TSchema } from "typebox";

export interface FieldError {
  /** JSON pointer into the body or the query, empty for the whole. */
  readonly path: string;
  readonly message: string;
}

/** Limits the response, because a hostile body could cause thousands of errors. */
const ERRORS_MAX = 10;

/** An error from a TypeBox validator. */
interface RawError {
  readonly keyword: string;
  readonly instancePath: string;
  readonly message: string;
}

export function fieldErrors(raw: readonly RawError[]): readonly FieldError[] {
  const errors = new Map<string, string>();
  for (const { keyword, instancePath, message } of raw) {
    if (errors.size >= ERRORS_MAX) break;
    // A refused extra field is reported twice: at its own path as "boolean", and at its parent.
    if (keyword === "additionalProperties" || errors.has(instancePath)) continue;
    errors.set(instancePath, keyword === "boolean" ? "is not a known field" : message);
  }
  return [...errors].map(([path, message]) => ({ path, message }));
}

const DIGITS = /^(?:0|[1-9][0-9]{0,15})$/;

/**
 * Converts path and query parameters to numbers where the schema expects an integer. Other text stays as it is, and
 * the validator refuses it.
 */
export function textToTyped(schema: TSchema, text: unknown): unknown {
  if (typeof text !== "object" || text === null) return text;
  const properties = "properties" in schema ? (schema.properties as Record<string, { type?: unknown }>) : {};
  // Not by assignment: a property may be called `__proto__`.
  return Object.fromEntries(
    Object.entries(text).map(([name, value]) => {
      const isInteger = Object.hasOwn(properties, name) && properties[name]?.type === "integer";
      return [name, isInteger && typeof value === "string" && DIGITS.test(value) ? Number(value) : value];
    }),
  );
}
