// JSON schemas as nested lists of their fields.
import { code, either, prose } from "./markdown.ts";

export interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly format?: string;
  readonly description?: string;
  readonly default?: unknown;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly "x-extensible-enum"?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly items?: Schema | readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly required?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
}

export interface FieldStyle {
  /** Gives the link to a named schema, or its words if it is only a list of words. */
  readonly link: (name: string) => string;
  /** A sender must know the bounds of a value. A receiver need not. */
  readonly withBounds: boolean;
}

/** Larger bounds only keep a number exact. */
const BOUND_MAX = 1e10;

export function nameOf({ $ref }: Schema): string | undefined {
  return $ref?.split("/").at(-1);
}

/** One line a field. The fields of an object without a name stand below it. */
export function fieldsOf(schema: Schema, style: FieldStyle): string[] {
  const forms = objectsIn(schema);
  const lists = forms.map(({ properties = {}, required = [] }) =>
    Object.entries(properties).flatMap(([name, field]) => {
      const meaning = meaningOf(field);
      const label = code(required.includes(name) ? name : `${name}?`);
      const line = `- ${label}: ${typeOf(field, style)}.${meaning && ` ${meaning}`}`;
      return [line, ...indented(fieldsOf(field, style))];
    }),
  );
  if (lists.length < 2) return lists.flat();
  return lists.flatMap((list, at) => [at === 0 ? "- Either:" : "- Or:", ...indented(list)]);
}

export function typeOf(schema: Schema, style: FieldStyle): string {
  const name = nameOf(schema);
  if (name !== undefined) return style.link(name);
  const usual = "default" in schema ? `, by default ${code(JSON.stringify(schema.default))}` : "";
  return either([...new Set(kindsOf(schema, style))]) + usual;
}

function kindsOf(schema: Schema, style: FieldStyle): string[] {
  if (schema.$ref !== undefined) return [typeOf(schema, style)];
  const words =
    schema.enum ?? schema["x-extensible-enum"] ?? ("const" in schema ? [schema.const] : undefined);
  if (words !== undefined) return words.map((word) => code(JSON.stringify(word)));
  const choices = schema.anyOf ?? schema.oneOf;
  if (choices !== undefined) return choices.flatMap((choice) => kindsOf(choice, style));
  if (schema.format === "date-time") return ["time"];
  const { type = "any value", minimum, maximum = Infinity, maxLength, minItems, maxItems } = schema;
  const bounded = (text: string | false): string => (style.withBounds && text) || "";
  if (type === "array") {
    const list = `list${bounded(maxItems !== undefined && ` (${minItems === maxItems ? "exactly" : "at most"} ${maxItems})`)}`;
    const item = itemOf(schema);
    return [item === undefined ? list : `${list} of ${typeOf(item, style)}`];
  }
  if (type === "string")
    return [`string${bounded(maxLength !== undefined && ` (at most ${maxLength} characters)`)}`];
  const range = minimum === undefined ? `at most ${maximum}` : `${minimum} to ${maximum}`;
  return [type].flat().map((kind) => kind + bounded(maximum < BOUND_MAX && ` (${range})`));
}

/** A list or a union without a description has that of its member. The word "time" says what "RFC 3339" would. */
function meaningOf(schema: Schema): string {
  const own = prose(schema.description?.replace(/^RFC 3339$/, ""));
  return own || (membersOf(schema).map(meaningOf).find(Boolean) ?? "");
}

function objectsIn(schema: Schema): Schema[] {
  return Object.keys(schema.properties ?? {}).length > 0 ? [schema] : membersOf(schema).flatMap(objectsIn);
}

function membersOf(schema: Schema): readonly Schema[] {
  const { anyOf, oneOf, additionalProperties } = schema;
  const member = itemOf(schema) ?? additionalProperties;
  return anyOf ?? oneOf ?? (typeof member === "object" ? [member] : []);
}

/** A tuple has no single kind of item. */
function itemOf({ items }: Schema): Schema | undefined {
  return typeof items === "object" && !("length" in items) ? items : undefined;
}

function indented(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}
