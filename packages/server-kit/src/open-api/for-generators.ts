// The same schemas guard requests and describe answers, and they are strict. A release may add to an answer, though, and a
// generated client believes its description. So the description gets open answers, while its requests stay strict.
import { isJson, mapOperations, mapValues, type OpenApiDocument, schemaRef } from "./with-names.ts";

type Json = Readonly<Record<string, unknown>>;
type Schemas = Readonly<Record<string, Json>>;

const INT32_MAX = 2 ** 31 - 1;

/** @param document has its names. The socket's `ClientMessage` counts as a request, and `ServerMessage` as an answer */
export function forGenerators(document: OpenApiDocument): OpenApiDocument {
  const { schemas, ...components } = document.components as { readonly schemas: Schemas };
  const operations = Object.values(document.paths).flatMap((methods) => Object.values(methods));
  const requests = operations.map(({ requestBody }) => requestBody);
  const answers = operations.map(({ responses }) => responses);
  const sent = namesReached(schemas, [requests, schemaRef("ClientMessage")]);
  const received = namesReached(schemas, [answers, components, schemaRef("ServerMessage")]);

  // A shape that goes both ways keeps one name if a request can close it in a word. Any other gets a twin for answers.
  const differs = (value: unknown): boolean =>
    [value, ...[...namesReached(schemas, value)].map((name) => schemas[name])].some(
      (each) => JSON.stringify(rewritten(each, opened)) !== JSON.stringify(each),
    );
  const both = [...sent].filter((name) => received.has(name) && differs(schemas[name]));
  const flat = new Set(
    both.filter((name) => schemas[name]!["type"] === "object" && !differs(schemas[name]!["properties"])),
  );
  const twins = new Map(both.filter((name) => !flat.has(name)).map((name) => [name, `${name}Answer`]));

  const asRequest = <Value>(value: Value): Value =>
    rewritten(value, (schema) =>
      flat.has(nameIn(schema)) ? { ...schema, unevaluatedProperties: false } : schema,
    );
  const asAnswer = <Value>(value: Value): Value =>
    rewritten(value, (schema) => {
      const twin = twins.get(nameIn(schema));
      return twin === undefined ? opened(schema) : { ...schema, ...schemaRef(twin) };
    });

  const all = mapValues(schemas, (schema, name) =>
    received.has(name) && !twins.has(name) ? asAnswer(schema) : asRequest(schema),
  );
  for (const [name, twin] of twins) {
    if (twin in all) throw new Error(`Two schemas have the name ${twin}.`);
    all[twin] = asAnswer(schemas[name]!);
  }
  const { paths } = mapOperations(document, (operation) => ({
    ...operation,
    ...(operation.requestBody && { requestBody: asRequest(operation.requestBody) }),
    responses: asAnswer(operation.responses ?? {}),
  }));
  const sorted = Object.fromEntries(Object.entries(all).toSorted(([a], [b]) => a.localeCompare(b)));
  return rewritten({ ...document, paths, components: { ...components, schemas: sorted } }, withWidth);
}

/** An object may gain fields, and an open list values. `x-extensible-enum` still tells people the known ones. */
function opened(schema: Json): Json {
  const { additionalProperties, enum: words, ...rest } = schema;
  if (additionalProperties === false) return rest;
  const isOpenList = Array.isArray(words) && /open list/i.test(String(schema["description"]));
  return isOpenList ? { ...rest, type: "string", "x-extensible-enum": words } : schema;
}

/** Without a format, generators for typed languages take 32 bits, which end at 21 474 836.47. */
function withWidth(schema: Json): Json {
  if (![schema["type"]].flat().includes("integer") || "enum" in schema) return schema;
  const { minimum = 0, maximum = Infinity } = schema as { minimum?: number; maximum?: number };
  return Math.max(-minimum, maximum) > INT32_MAX ? { ...schema, format: "int64" } : schema;
}

/** Changes every object in a value, from the inside out. */
function rewritten<Value>(value: Value, change: (schema: Json) => Json): Value {
  if (Array.isArray(value)) return value.map((each: unknown) => rewritten(each, change)) as Value;
  return isJson(value) ? (change(mapValues(value, (each) => rewritten(each, change))) as Value) : value;
}

function nameIn({ $ref }: Json): string {
  return typeof $ref === "string" ? ($ref.split("/schemas/")[1] ?? "") : "";
}

/** The names that a value refers to, also through other names. */
function namesReached(schemas: Schemas, value: unknown): Set<string> {
  const names = new Set<string>();
  const note = (schema: Json): Json => {
    if (nameIn(schema) in schemas) names.add(nameIn(schema));
    return schema;
  };
  rewritten(value, note);
  // The loop also visits the names that it adds.
  for (const name of names) rewritten(schemas[name], note);
  return names;
}
