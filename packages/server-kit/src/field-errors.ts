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
  readonly schemaPath: string;
  readonly instancePath: string;
  readonly params: object;
  readonly message: string;
}

const TYPE_NAMES: Readonly<Record<string, string>> = {
  string: "text in quotes",
  integer: "a whole number",
  number: "a number",
  boolean: "true or false",
  array: "a list",
  object: "an object",
};

/** @param schema each of its patterns needs a `description` that completes the sentence "It must be …" */
export function fieldErrors(schema: TSchema, raw: readonly RawError[]): readonly FieldError[] {
  const errors = new Map<string, string>();
  for (const error of raw) {
    const { keyword, instancePath } = error;
    if (errors.size >= ERRORS_MAX) break;
    // A refused extra field is reported twice: at its own path as "boolean", and at its parent.
    if (keyword === "additionalProperties" || errors.has(instancePath)) continue;
    // An object with a wrong field also fails the other choices of its union, such as null. Only the field matters.
    const isOtherChoice = ["type", "anyOf", "const", "enum"].includes(keyword);
    if (isOtherChoice && raw.some((other) => other.instancePath.startsWith(`${instancePath}/`))) continue;
    // Likewise, a list of the wrong length is not one of its union's words.
    if (
      keyword === "enum" &&
      raw.some((other) => other.instancePath === instancePath && other.keyword.endsWith("Items"))
    )
      continue;
    errors.set(instancePath, messageOf(schema, error));
  }
  return [...errors].map(([path, message]) => ({ path, message }));
}

/** Replaces the validator's messages that do not say what to write instead. */
function messageOf(schema: TSchema, { keyword, schemaPath, params, message }: RawError): string {
  const { type, format, allowedValues, requiredProperties } = params as {
    type?: string;
    format?: string;
    allowedValues?: unknown[];
    requiredProperties?: string[];
  };
  if (keyword === "boolean") return "is not a known field";
  if (requiredProperties !== undefined) return `lacks ${requiredProperties.join(", ")}`;
  if (format === "date-time") return "must be a time with its zone, such as 2027-08-14T14:00:00Z";
  const expected =
    keyword === "pattern"
      ? descriptionAt(schema, schemaPath)
      : (allowedValues?.join(" or ") ?? TYPE_NAMES[type ?? ""]);
  return expected === undefined ? message : `must be ${expected}`;
}

/** @param path such as `#/properties/name` */
function descriptionAt(schema: TSchema, path: string): string | undefined {
  let found: unknown = schema;
  for (const step of [...path.split("/").slice(1), "description"])
    found = (found as Record<string, unknown> | undefined)?.[step];
  return typeof found === "string" ? found : undefined;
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
