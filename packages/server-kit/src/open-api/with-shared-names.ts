// Names the shapes that several bodies or answers share. A generator would otherwise make a type of its own for each copy.
import { isJson, keyOf, mapValues, type OpenApiDocument, schemaRef } from "./with-names.ts";

type Json = Readonly<Record<string, unknown>>;

/**
 * @param places for each name, one of the fields that have the shape, such as `Bet.cashOuts`. Lists and `null` are
 *               passed through, and a number chooses among several objects. Renaming a shape renames a type in generated clients
 */
export function withSharedNames(
  document: OpenApiDocument,
  places: Readonly<Record<string, string>>,
): OpenApiDocument {
  const schemas = document.components!["schemas"] as Readonly<Record<string, Json>>;
  const shared = mapValues(places, (place, name) => {
    const [root = "", ...fields] = place.split(".");
    const shape = objectsIn(fields.reduce(fieldOf, schemas[root]))[0];
    if (shape === undefined) throw new Error(`The shape ${name} is not at ${place}.`);
    if (name in schemas) throw new Error(`Two schemas have the name ${name}.`);
    // A description belongs to the field, and not to its shape.
    return Object.fromEntries(Object.entries(shape).filter(([keyword]) => keyword !== "description"));
  });
  const names = new Map(Object.entries(shared).map(([name, shape]) => [keyOf(shape), name]));
  const referring = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(referring);
    if (!isJson(value)) return value;
    const name = value["type"] === "object" ? names.get(keyOf(value)) : undefined;
    if (name === undefined) return mapValues(value, referring);
    return { ...schemaRef(name), ...("description" in value && { description: value["description"] }) };
  };
  const all = mapValues({ ...schemas, ...shared }, (schema) => mapValues(schema, referring));
  return { ...document, components: { ...document.components, schemas: all } };
}

function fieldOf(schema: Json | undefined, field: string): Json | undefined {
  const objects = objectsIn(schema);
  if (/^\d+$/.test(field)) return objects[Number(field)];
  return objects.map(({ properties }) => (properties as Readonly<Record<string, Json>>)[field]).find(Boolean);
}

function objectsIn(schema: Json | undefined): Json[] {
  if (schema === undefined || "properties" in schema) return schema ? [schema] : [];
  return ((schema["anyOf"] ?? [schema["items"]]) as (Json | undefined)[]).flatMap(objectsIn);
}
