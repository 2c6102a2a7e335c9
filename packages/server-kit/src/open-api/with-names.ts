// Names the operations and schemas of an OpenAPI document. Generators take their functions and types from the names.

type Json = Readonly<Record<string, unknown>>;
type Content = Readonly<Record<string, { readonly schema?: Json }>>;

export interface OpenApiOperation {
  readonly security?: readonly object[];
  readonly tags?: readonly string[];
  readonly parameters?: readonly { readonly in: string; readonly name: string }[];
  readonly requestBody?: { readonly required?: boolean; readonly content: Content };
  readonly responses?: Readonly<Record<string, Json>>;
}

export interface OpenApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, OpenApiOperation>>>>;
  readonly components?: Json;
}

/**
 * Gives each operation an `operationId`, and each body and answer a schema in `components`.
 *
 * @param prefix what all paths begin with; names leave it out
 * @param known  wherever the document has one of these schemas, it gets a reference instead. Other bodies and answers
 *               are named after their operation
 * @param added  the document gets these schemas even if no body or answer has them
 */
export function withNames(
  document: OpenApiDocument,
  prefix: string,
  known: Json,
  added: Json,
): OpenApiDocument {
  const schemas = new NamedSchemas({ ...known, ...added });
  for (const name of Object.keys(added)) schemas.use(name);
  const complete = mapOperations(document, (operation, method, path) => {
    const operationId = operationIdOf(method, path.slice(prefix.length));
    const name = pascalCase(operationId);
    const { requestBody, responses = {} } = operation;
    return {
      operationId,
      ...operation,
      ...(requestBody && { requestBody: schemas.inContentOf(requestBody, `${name}Body`) }),
      responses: mapValues(responses, (response, status) =>
        schemas.inContentOf(response, `${name}${status === "202" ? "Waiting" : "Answer"}`),
      ),
    };
  });
  return { ...complete, components: { ...document.components, schemas: schemas.used() } };
}

export function mapOperations(
  document: OpenApiDocument,
  map: (operation: OpenApiOperation, method: string, path: string) => OpenApiOperation,
): OpenApiDocument {
  const paths = mapValues(document.paths, (methods, path) =>
    mapValues(methods, (operation, method) => map(operation, method, path)),
  );
  return { ...document, paths };
}

/**
 * The objects and lists of words that modules export, by their names: `GameAnswer` becomes `Game`, if that is free. Renaming such an
 * export renames a type in generated clients.
 */
export function exportedSchemas(...modules: readonly Json[]): Json {
  const schemas = modules
    .flatMap((module) => Object.entries(module))
    .filter(([name]) => !/(?:Query|Params)$/.test(name))
    .filter(([, value]) => isJson(value) && (value["type"] === "object" || Array.isArray(value["enum"])));
  const names = schemas.map(([name]) => name);
  const twice = names.find((name, at) => names.indexOf(name) !== at);
  if (twice !== undefined) throw new Error(`Two schemas have the name ${twice}.`);
  return Object.fromEntries(
    schemas.map(([name, schema]) => {
      const short = name.replace(/Answer$/, "");
      return [names.includes(short) ? name : short, schema];
    }),
  );
}

export function schemaRef(name: string): { readonly $ref: string } {
  return { $ref: `#/components/schemas/${name}` };
}

export function pascalCase(words: string): string {
  return words.replaceAll(/(?:^|[^a-z0-9]+)([a-z0-9])/gi, (_all, first: string) => first.toUpperCase());
}

/** `GET /games` is `getGames`, and `POST /games/{id}/close` is `postGameClose`. */
function operationIdOf(method: string, path: string): string {
  return method + pascalCase(path.replaceAll(/s\/\{\w+\}/g, "").replaceAll(/\{(\w+)\}/g, "by-$1"));
}

class NamedSchemas {
  readonly #known: Map<string, Json>;
  /** The library that writes the document copies schemas, so they are recognised by their content. */
  readonly #names = new Map<string, string>();
  readonly #used = new Map<string, Json>();

  constructor(known: Json) {
    this.#known = new Map(Object.entries(known).map(([name, schema]) => [name, plain(schema) as Json]));
    for (const [name, schema] of this.#known) {
      if (!this.#names.has(keyOf(schema))) this.#names.set(keyOf(schema), name);
    }
  }

  /** Puts a known schema into the document. @returns the reference to it */
  use(name: string): Json {
    if (!this.#used.has(name)) this.#used.set(name, mapValues(this.#known.get(name) ?? {}, this.#referring));
    return schemaRef(name);
  }

  /** Makes the JSON of a body or response refer to a named schema. A new schema gets the name `fallback`. */
  inContentOf<Part extends { readonly content?: unknown }>(part: Part, fallback: string): Part {
    const content = part.content as Content | undefined;
    const given = content?.["application/json"]?.schema;
    if (given === undefined) return part;
    const schema = plain(given) as Json;
    const name = this.#names.get(keyOf(schema));
    if (name === undefined) this.#known.set(fallback, schema);
    return { ...part, content: { ...content, "application/json": { schema: this.use(name ?? fallback) } } };
  }

  used(): Json {
    return Object.fromEntries([...this.#used].toSorted(([a], [b]) => a.localeCompare(b)));
  }

  readonly #referring = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(this.#referring);
    if (!isJson(value)) return value;
    const name = this.#names.get(keyOf(value));
    if (name === undefined) return mapValues(value, this.#referring);
    const { description } = value;
    return { ...this.use(name), ...(typeof description === "string" && { description }) };
  };
}

/** Writes a schema in the form that OpenAPI 3.1 and its generators know. */
function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(plain);
  if (!isJson(value)) return value;
  const { const: only, patternProperties, additionalItems, ...schema } = mapValues(value, plain);
  if (only !== undefined) return { ...schema, enum: [only] };
  if (isJson(patternProperties))
    return { ...schema, additionalProperties: Object.values(patternProperties)[0] };
  if (additionalItems === undefined) return schema;
  const { items, ...tuple } = schema;
  return { ...tuple, prefixItems: items, maxItems: schema["minItems"] };
}

/** Equal schemas have equal keys, whatever the order of their keywords and the description of the whole. */
export function keyOf({ description: _description, ...schema }: Json): string {
  return JSON.stringify(schema, (_name, value: unknown) =>
    isJson(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}

export function isJson(value: unknown): value is Json {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function mapValues<From, To>(
  of: Readonly<Record<string, From>>,
  map: (value: From, name: string) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(of).map(([name, value]) => [name, map(value, name)]));
}
