// Random values of a JSON schema, with its edges. Fields with familiar names mostly get values that make sense.
import type { Random } from "../../../betting-core/test/support/random.ts";

export interface Schema {
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema | readonly Schema[];
  readonly prefixItems?: readonly Schema[];
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly maxLength?: number;
  readonly format?: string;
}

/** Gives a value for a field's name, or undefined. */
export type Sense = (name: string, schema: Schema) => unknown;

const NUMBERS = [0, -1, 1.0001, 999.75, 10_000, 2 ** 32 + 1, 1e11, 2 ** 53 - 1, 1e308];
const TEXTS = ["", " ", "A", "1", "1/99", "__proto__", "\u0000", "\ud800", "2026-02-30", "ab".repeat(32)];
const TIMES = ["1970-01-01T00:00:00Z", "0001-01-01T00:00:00Z", "9999-12-31T23:59:59-23:59"];

export function randomValue(random: Random, schema: Schema, sense: Sense, name = ""): unknown {
  const choices = schema.anyOf ?? schema.oneOf;
  if (choices !== undefined) return randomValue(random, random.pick(choices), sense, name);
  if (schema.const !== undefined) return schema.const;
  if (schema.enum !== undefined) return random.pick(schema.enum);
  const sensible = random.below(10) === 0 ? undefined : sense(name, schema);
  if (sensible !== undefined) return sensible;
  const { minimum = 0, maximum, minItems = 0, maxItems = 33, maxLength = 200 } = schema;
  const isEdge = random.below(5) === 0;
  switch (random.pick([schema.type ?? "string"].flat())) {
    case "object": {
      const share = random.pick([0, 0.2, 0.7]);
      const fields = Object.entries(schema.properties ?? {}).filter(
        ([field]) => schema.required?.includes(field) === true || random.fraction() < share,
      );
      return Object.fromEntries(
        fields.map(([field, inner]) => [field, randomValue(random, inner, sense, field)]),
      );
    }
    case "array": {
      const items = schema.prefixItems ?? [schema.items ?? {}].flat();
      const length = Math.min(
        maxItems,
        isEdge ? random.pick([minItems, 33]) : Math.max(minItems, 1 + random.below(2)),
      );
      return Array.from({ length }, (_, at) => randomValue(random, items[at % items.length]!, sense));
    }
    case "integer":
    case "number":
      return isEdge
        ? random.pick([maximum ?? random.pick(NUMBERS), random.pick(NUMBERS)])
        : Math.max(minimum, 0) + random.below(3);
    case "boolean":
      return random.below(2) === 0;
    case "null":
      return null;
    default:
      if (schema.format === "date-time") return random.pick(TIMES);
      return isEdge
        ? random.pick([...TEXTS, "💶".repeat(Math.min(maxLength, 500))])
        : `text-${random.below(9)}`;
  }
}
