// @module-tag feature
// A generated client believes its description. A validator stands in for one, with today's description and the previous release's.
import { readFileSync } from "node:fs";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import { Ajv2020 } from "ajv/dist/2020.js";
import { describe, expect, test } from "vitest";
import { LEFT_OUT, recordedExamples } from "../../../scripts/manual/examples.ts";
import { mismatchesWithList } from "../check-breaks.ts";
import { OPEN_LISTS } from "../open-lists.ts";
import { storedText } from "../releases.ts";

const read = (file: string) =>
  JSON.parse(readFileSync(new URL(`../../../packages/${file}`, import.meta.url), "utf8"));
const TODAY = {
  node: read("node-server/description/node-api.json"),
  auth: read("auth-server/description/accounts-api.json"),
};
type Documents = typeof TODAY;
const JSON_SCHEMA = ["content", "application/json", "schema"];
const { routes, received } = recordedExamples();

function validatorOf(documents: Documents) {
  const ajv = new Ajv2020({
    strict: false,
    validateFormats: false,
    validateSchema: false,
    allErrors: true,
    verbose: true,
    inlineRefs: false,
    code: { optimize: false },
  });
  for (const [name, document] of Object.entries(documents)) ajv.addSchema(document, name);
  /** The faults of a value. There are none where the document has no schema, as for a route of a later release. */
  const faultsAt = (server: keyof Documents, place: readonly string[], value: unknown): string[] => {
    let schema = documents[server];
    for (const part of place) schema = schema?.[part];
    if (schema === undefined) return [];
    const pointer =
      schema.$ref ?? `#/${place.map((part) => encodeURIComponent(part.replaceAll("/", "~1"))).join("/")}`;
    if (ajv.validate(server + pointer, value)) return [];
    const errors = ajv.errors!;
    // A recorded text or list may be shortened, which also fails each choice around it.
    const cut = errors.filter(({ data }) => typeof data === "string" && data.endsWith(LEFT_OUT));
    const isAroundCut = (path: string) =>
      cut.some(({ instancePath }) => `${instancePath}/`.startsWith(`${path}/`));
    const isChoice = (path: string) =>
      errors.some((each) => each.keyword.endsWith("Of") && each.instancePath === path);
    return errors
      .filter(
        (each) =>
          !cut.includes(each) &&
          !(isAroundCut(each.instancePath) && (isChoice(each.instancePath) || each.keyword === "minItems")),
      )
      .map(({ instancePath, message }) => `${instancePath} ${message}`);
  };
  const ofRoute = (route: string, place: readonly string[], value: unknown) => {
    const [method = "", path = ""] = route.split(" ");
    const server = path.startsWith("/api/auth/") ? "auth" : "node";
    return faultsAt(server, ["paths", path, method.toLowerCase(), ...place, ...JSON_SCHEMA], value);
  };
  return {
    faultsAt,
    ofRequest: (route: string, body: unknown) => ofRoute(route, ["requestBody"], body),
    ofAnswers: (change: (answer: unknown) => unknown) => [
      ...Object.entries(routes).flatMap(([route, { status, answer }]) =>
        ofRoute(route, ["responses", String(status)], change(answer)).map((fault) => `${route}: ${fault}`),
      ),
      ...Object.entries(received).flatMap(([type, message]) => {
        const name = documents.node.components.schemas.ServerMessage.discriminator.mapping[type]
          ?.split("/")
          .at(-1);
        return faultsAt("node", ["components", "schemas", name ?? "OtherMessage"], change(message)).map(
          (fault) => `${type}: ${fault}`,
        );
      }),
    ],
  };
}

function objectsIn(value: unknown): Record<string, unknown>[] {
  if (typeof value !== "object" || value === null) return [];
  return [
    ...(Array.isArray(value) ? [] : [value as Record<string, unknown>]),
    ...Object.values(value).flatMap(objectsIn),
  ];
}

const today = validatorOf(TODAY);

test("today's recorded answers fit today's description, and the previous release's unless that is declared", () => {
  const released = validatorOf(JSON.parse(storedText(PREVIOUS_RELEASE, "descriptions.json.br")));
  expect(today.ofAnswers((answer) => answer)).toEqual([]);
  expect(
    mismatchesWithList(
      "responses",
      released.ofAnswers((answer) => answer),
    ),
  ).toEqual([]);
  expect(today.ofAnswers((answer) => ({ ...(answer as object), items: 1 })).length).toBeGreaterThan(40);
});

describe("the description allows what a release may add:", () => {
  test("a field in every object of an answer or a message", () => {
    const withField = (answer: unknown) => {
      const copy = structuredClone(answer);
      for (const object of objectsIn(copy)) object["addedLater"] = Object.values(object)[0] ?? 0;
      return copy;
    };
    expect(today.ofAnswers(withField).filter((fault) => !fault.includes("/addedLater"))).toEqual([]);
  });

  test("a value of an open list", () => {
    const words = OPEN_LISTS.flatMap(({ knownBy }) => knownBy.flat());
    const fields = /^(?:role|scope|cause|action|sport|period)$/;
    let changed = 0;
    const withValue = (answer: unknown) =>
      JSON.parse(JSON.stringify(answer ?? null), (name, value) =>
        fields.test(name) && words.includes(value) && ++changed ? "addedLater" : value,
      );
    expect(today.ofAnswers(withValue)).toEqual([]);
    expect(changed).toBeGreaterThan(10);
  });

  test("a refusal and a message, but no known one that lacks its fields", () => {
    const refusal = (code: string) =>
      today.faultsAt(
        "node",
        ["components", "responses", "Refusal409", "content", "application/problem+json", "schema"],
        { type: "", title: "", status: 409, detail: "", code },
      );
    const message = (type: string) =>
      today.faultsAt("node", ["components", "schemas", "ServerMessage"], { type });
    expect([refusal("added_later"), refusal("taken_over"), message("addedLater")]).toEqual([[], [], []]);
    expect(refusal("odds_changed")).not.toEqual([]);
    expect(message("oddsChanged")).not.toEqual([]);
  });
});

test("requests take no other field in any object, and no other value of an open list", () => {
  const bodies = Object.entries(routes).filter(
    ([route, { body }]) =>
      typeof body === "object" && !JSON.stringify(body).includes(LEFT_OUT) && !route.includes("/api/auth/"),
  );
  expect(bodies.length).toBeGreaterThan(50);
  for (const [route, { body }] of bodies) {
    expect(today.ofRequest(route, body), route).toEqual([]);
    for (const [at, object] of objectsIn(body).entries()) {
      // The request that is summarised is checked by the schema of its own route.
      if (route === "POST /api/admin/approvals/preview" && object !== body) continue;
      const copy = structuredClone(body);
      objectsIn(copy)[at]!["addedLater"] = [];
      expect(today.ofRequest(route, copy), `${route} ${JSON.stringify(copy)}`).not.toEqual([]);
    }
  }
  expect(today.ofRequest("POST /api/auth/keys", { name: "Feed", scope: "addedLater" })).not.toEqual([]);
  expect(TODAY.node.components.schemas.Sport.enum).toContain("football");
});

describe.each(Object.entries(TODAY))("the description of %s", (_name, document) => {
  test("says int64 wherever an integer may exceed 32 bits", () => {
    const large = objectsIn(document).filter(
      (schema) =>
        schema["type"] === "integer" && !("enum" in schema) && !(Number(schema["maximum"]) < 2 ** 31),
    );
    expect(large.length).toBeGreaterThan(5);
    expect(large.filter(({ format }) => format !== "int64")).toEqual([]);
  });

  test("has a name for each shape that stands in several places: see SHARED_SHAPES", () => {
    const schemas = Object.entries<object>(document.components.schemas).filter(
      ([name]) =>
        !(name.replace(/Answer$/, "") !== name && name.replace(/Answer$/, "") in document.components.schemas),
    );
    const nameless = schemas.flatMap(([name, schema]) =>
      objectsIn(Object.values(schema))
        .filter(
          ({ type, properties = {} }) => type === "object" && Object.keys(properties as object).length > 0,
        )
        .map(({ properties, required }) => ({
          name,
          fields: Object.keys(properties as object),
          key: JSON.stringify([properties, required]),
        })),
    );
    const shared = [...Map.groupBy(nameless, ({ key }) => key).values()].filter(
      (places) => places.length > 1,
    );
    expect(
      shared.map((places) => `{${places[0]!.fields.join()}} in ${places.map(({ name }) => name).join()}`),
    ).toEqual([]);
  });
});
