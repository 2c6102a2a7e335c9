// The smallest value that a schema of a request takes, so that a new route is tested without an example of its own.
import { compileCheck } from "../../src/contract/validation.ts";

const TEXTS = ["text", "opt1", "1", "2999-01-01T00:00:00Z", "2999-01-01", "node1", "ab".repeat(32), "EUR"];

interface Schema {
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly object[];
  readonly type?: string;
  readonly required?: readonly string[];
  readonly properties: Readonly<Record<string, object>>;
  readonly items: object | object[];
  readonly minItems?: number;
  readonly minimum?: number;
  readonly maximum?: number;
}

export function leastValueOf(given: object = {}): unknown {
  const schema = given as Schema;
  if ("const" in schema) return schema.const;
  if (schema.enum !== undefined) return schema.enum[0];
  if (schema.anyOf !== undefined) return leastValueOf(schema.anyOf[0]);
  if (schema.type === "object") {
    const required = schema.required ?? [];
    return Object.fromEntries(required.map((name) => [name, leastValueOf(schema.properties[name])]));
  }
  if (schema.type === "array") {
    if (Array.isArray(schema.items)) return schema.items.map(leastValueOf);
    // The texts of a list differ, as outcomes and participants must.
    return Array.from({ length: schema.minItems ?? 0 }, (_, place) => {
      const item = leastValueOf(schema.items);
      return item === "text" ? `text ${place}` : item;
    });
  }
  if (schema.type === "string") return TEXTS.find((text) => compileCheck(schema)(text) === undefined);
  if (schema.type === "boolean") return true;
  return schema.type === "null" ? null : Math.max(schema.minimum ?? 1, Math.min(schema.maximum ?? 2, 2));
}
