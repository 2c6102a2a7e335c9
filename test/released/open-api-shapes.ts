// Describes an OpenAPI document as shapes: what each route takes and answers, and each named schema.

import { type Interface, type Limits, type Ref, type Shape, Shapes, type Slot, type Word } from "./shape.ts";

interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly description?: string;
  readonly enum?: readonly Word[];
  readonly "x-extensible-enum"?: readonly Word[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly items?: Schema;
  readonly prefixItems?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: Schema | boolean;
}

interface Payload {
  readonly $ref?: string;
  readonly required?: boolean;
  readonly headers?: object;
  readonly content?: Readonly<Record<string, { readonly schema?: Schema }>>;
}

interface Operation {
  readonly operationId: string;
  readonly parameters?: readonly { in: string; name: string; required?: boolean; schema: Schema }[];
  readonly requestBody?: Payload;
  readonly responses: Readonly<Record<string, Payload>>;
}

export interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: {
    readonly schemas: Readonly<Record<string, Schema>>;
    readonly responses?: Readonly<Record<string, Payload>>;
  };
}

const LIMITS = /^(?:min|max|exclusive|pattern$|format$|multipleOf$)/;
/** These stand for what a later release adds to a choice, so they are not among its members. */
const FOR_LATER = /\/Other(?:Problem|Message)$/;
/** A client sends these schemas, and no route names them. */
const SENT = /^ClientMessage$/;

export function openApiShapes({ paths, components }: OpenApi): Interface {
  const shapes = new Shapes<Schema>();
  const nameIn = ($ref: string): string => $ref.slice($ref.lastIndexOf("/") + 1);
  const objectOf = (fields: readonly (readonly [string, Slot])[]): Ref =>
    shapes.add({ is: "object", fields: Object.fromEntries(fields) });
  const slot = (ref: Ref, isRequired = false): Slot => (isRequired ? { ref } : { ref, isOptional: true });

  function refOf(schema: Schema): Ref {
    if (schema.$ref !== undefined) return refOf(components.schemas[nameIn(schema.$ref)]!);
    return shapes.refOf(schema, () => describe(schema));
  }

  function describe(schema: Schema): Shape {
    const { type, description, properties = {}, required = [], additionalProperties: rest } = schema;
    const union = (of: Ref[]): Shape => ({ is: "union", of, ...(description && { description }) });
    const alternatives = (schema.anyOf ?? schema.oneOf)?.filter(({ $ref = "" }) => !FOR_LATER.test($ref));
    const words = schema.enum ?? schema["x-extensible-enum"];
    if (words !== undefined) return union(words.map((word) => shapes.add({ is: "word", word })));
    if (alternatives !== undefined && schema.properties === undefined) return union(alternatives.map(refOf));
    if (schema.allOf !== undefined) return { is: "plain", name: "allOf", of: schema.allOf.map(refOf) };
    if (typeof type === "object") return union(type.map((each) => refOf({ ...schema, type: each })));
    if (schema.prefixItems !== undefined)
      return { is: "plain", name: "tuple", of: schema.prefixItems.map(refOf) };
    const limits: Limits = Object.fromEntries(
      Object.entries(schema).filter(([name, value]) => LIMITS.test(name) && value !== "int64"),
    );
    if (type === "array") return { is: "list", of: refOf(schema.items ?? {}), limits };
    if (type !== "object") return { is: "plain", name: type ?? "unknown", limits };
    const fields = Object.entries(properties).map(([name, field]) => [
      name,
      slot(refOf(field), required.includes(name)),
    ]);
    return {
      is: "object",
      fields: Object.fromEntries(fields),
      ...(typeof rest === "object" && { rest: refOf(rest) }),
    };
  }

  function requestOf({ parameters = [], requestBody }: Operation): Ref {
    const { content = {}, required } = requestBody ?? {};
    return objectOf([
      ...parameters.map((one) => [`${one.in} ${one.name}`, slot(refOf(one.schema), one.required)] as const),
      // A body in one form is enough, so only the usual form can be required.
      ...Object.entries(content).map(
        ([form, { schema = {} }]) =>
          [form, slot(refOf(schema), required && form === "application/json")] as const,
      ),
    ]);
  }

  function payloadOf(given: Payload): [string, Slot][] {
    const { content = {}, headers = {} } = given.$ref ? components.responses![nameIn(given.$ref)]! : given;
    return [
      ...Object.entries(content).map(([form, { schema = {} }]): [string, Slot] => [
        form,
        { ref: refOf(schema) },
      ]),
      ...Object.keys(headers).map((name): [string, Slot] => [`header ${name}`, { ref: refOf({}) }]),
    ];
  }

  /** The statuses of success are a closed list. A route may gain a status of refusal. */
  function answerOf({ operationId, responses }: Operation): Ref {
    const word = (value: string): Ref => shapes.add({ is: "word", word: value });
    const successes = Object.keys(responses).filter((status) => Number(status) < 400);
    return objectOf([
      ["operationId", { ref: word(operationId) }],
      ["success", { ref: shapes.add({ is: "union", of: successes.map(word) }) }],
      ...Object.entries(responses).map(
        ([status, one]) => [status, { ref: objectOf(payloadOf(one)) }] as const,
      ),
    ]);
  }

  const names: Record<string, Interface["names"][string]> = {};
  for (const [name, schema] of Object.entries(components.schemas))
    names[name] = { ref: refOf(schema), side: SENT.test(name) ? "in" : "named" };
  for (const [path, methods] of Object.entries(paths)) {
    for (const [method, operation] of Object.entries(methods)) {
      names[`${method.toUpperCase()} ${path} request`] = { ref: requestOf(operation), side: "in" };
      names[`${method.toUpperCase()} ${path} answer`] = { ref: answerOf(operation), side: "out" };
    }
  }
  return { names, shapes: shapes.all };
}
