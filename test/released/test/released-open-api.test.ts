// @module-tag compatibility
// @module-tag long
// Clients that were generated from the previous release's OpenAPI documents keep working.
import { readFileSync } from "node:fs";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import { describe, expect, test } from "vitest";
import { testServer } from "../../../packages/auth-server/test/fixtures.ts";
import { startMemoryNode } from "../../../packages/node-server/test/support/memory-node.ts";
import { breaksBetween } from "../breaks.ts";
import { mismatchesWithList } from "../check-breaks.ts";
import { type OpenApi, openApiShapes } from "../open-api-shapes.ts";
import { OPEN_LISTS, openListAt } from "../open-lists.ts";
import { breaksOfRelease, storedText } from "../releases.ts";
import { type Interface, type Ref, wordsOf } from "../shape.ts";

async function ofGameNode(): Promise<OpenApi> {
  const node = await startMemoryNode();
  const { body } = await node.get("/api/openapi.json");
  await node.close();
  return body as unknown as OpenApi;
}

async function ofAuthServer(): Promise<OpenApi> {
  return (await (await testServer()).get("/api/auth/openapi.json")).json();
}

/** All shapes that some answer or message can have. */
function answered({ names, shapes }: Interface): Set<Ref> {
  const roots = Object.entries(names).filter(
    ([name, { side }]) => side === "out" || name === "ServerMessage",
  );
  const reached = new Set(roots.map(([, { ref }]) => ref));
  for (const ref of reached) {
    const shape = shapes[ref]!;
    if (shape.is === "object") for (const slot of Object.values(shape.fields)) reached.add(slot.ref);
    else if (shape.is !== "word") for (const part of [shape.of ?? []].flat()) reached.add(part);
  }
  return reached;
}

interface Guarded {
  readonly tags?: readonly string[];
  readonly security?: readonly object[];
}

/** What each route asks of its caller: the kind of token, and on a node the role, which its tag names. */
function needsOf({ paths }: OpenApi): Map<string, string[]> {
  const all = new Map<string, string[]>();
  for (const [path, methods] of Object.entries(paths)) {
    for (const [method, operation] of Object.entries(methods)) {
      const { tags = [], security = [] } = operation as Guarded;
      const isPublic = security.length === 0 || security.some((way) => Object.keys(way).length === 0);
      const needs = [...security.flatMap(Object.keys), ...tags.filter((tag) => tag !== "bettors")];
      all.set(`${method} ${path}`, isPublic ? [] : needs);
    }
  }
  return all;
}

describe.each([
  { part: "game-node", server: "node", document: ofGameNode },
  { part: "auth-server", server: "auth", document: ofAuthServer },
] as const)("the OpenAPI document of the $part", ({ part, server, document }) => {
  let served: Promise<OpenApi> | undefined;
  let described: Interface | undefined;
  const today = (): Promise<OpenApi> => (served ??= document());
  const present = async (): Promise<Interface> => (described ??= openApiShapes(await today()));

  test("keeps each released route and schema, and asks no more of its caller, unless that is declared", async () => {
    const now = needsOf(await today());
    const before = needsOf(JSON.parse(storedText(PREVIOUS_RELEASE, "descriptions.json.br"))[server]);
    const stricter = [...before].flatMap(([route, needs]) =>
      (now.get(route) ?? []).filter((need) => !needs.includes(need)).map((need) => `${route} needs ${need}`),
    );
    expect(mismatchesWithList(part, [...stricter, ...breaksOfRelease(part, await present())])).toEqual([]);
  });

  test("says of each open list in an answer that it is open", async () => {
    const { shapes } = await present();
    const open = [...answered(await present())].flatMap((ref) => {
      const shape = shapes[ref]!;
      // A list that may be null stands in a union of its own.
      const isList = shape.is === "union" && shape.of.every((member) => shapes[member]!.is !== "union");
      return isList && openListAt(shapes, ref) ? { words: wordsOf(shapes, ref).join(), ...shape } : [];
    });
    expect(open.length).toBeGreaterThan(2);
    expect(
      open.filter(({ description = "" }) => !/open list/i.test(description)).map(({ words }) => words),
    ).toEqual([]);
  });
});

test("the manual names the open lists, and no other", () => {
  const page = readFileSync(new URL("../../../docs/reference/compatibility.md", import.meta.url), "utf8");
  const table = page.split("## Open lists")[1]!.split("\n## ")[0]!;
  const named = [...table.matchAll(/^\| (?!list |---)([^|]+) \|/gm)].map(([, name]) => name);
  expect(named).toEqual(OPEN_LISTS.map(({ name }) => name));
});

describe("the comparison of two documents", () => {
  const BET = {
    stake: { type: "integer", maximum: 100 },
    status: { enum: ["open", "won"] },
    role: { enum: ["bettor", "admin"] },
  };
  const json = (properties: object, required: readonly string[]) => ({
    content: { "application/json": { schema: { type: "object", properties, required } } },
  });

  function breaksWith({ body = {}, required = ["stake"], answer = {}, statuses = {} }): string[] {
    const document = (requestBody: object, responses: object) =>
      openApiShapes({
        paths: { "/bets": { post: { operationId: "postBets", requestBody, responses } } },
        components: { schemas: {} },
      } as OpenApi);
    const released = document(json(BET, ["stake"]), { 201: json(BET, ["stake"]) });
    const present = document(json({ ...BET, ...body }, required), {
      201: json({ ...BET, ...answer }, ["stake"]),
      ...statuses,
    });
    return breaksBetween(released, present).map((line) =>
      line.replace(/^POST \/bets |\.application\/json/g, ""),
    );
  }

  test.each([
    { body: { note: { type: "string" } } },
    { body: { stake: { type: "integer", maximum: 200 }, status: { enum: ["open", "won", "void"] } } },
    { answer: { odds: { type: "number" }, role: { enum: ["bettor", "admin", "trader"] } } },
    { statuses: { 409: {} } },
  ])("allows %j", (change) => {
    expect(breaksWith(change)).toEqual([]);
  });

  test.each([
    [{ required: ["stake", "role"] }, "request.role has become required"],
    [{ body: { stake: { type: "integer", maximum: 50 } } }, "request.stake has the maximum 50, not 100"],
    [{ answer: { stake: { type: "integer" } } }, "answer.201.stake has the maximum none, not 100"],
    [{ answer: { stake: { anyOf: [BET.stake, { type: "null" }] } } }, "answer.201.stake has gained null"],
    [{ answer: { status: { enum: ["open", "won", "held"] } } }, 'answer.201.status has gained "held"'],
    [{ answer: { role: { enum: ["admin"] } } }, 'answer.201.role has lost "bettor"'],
    [{ statuses: { 202: {} } }, 'answer.success has gained "202"'],
  ])("refuses %j", (change, sentence) => {
    expect(breaksWith(change)).toEqual([sentence]);
  });
});
