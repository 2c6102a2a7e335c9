// The OpenAPI documents that the two servers give. They name the shapes, as a generated client does.
import { generateKeyPairSync } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createAuthServer, readConfig } from "@quorumbook/auth-server";
import { createGameNode, MemoryLog } from "@quorumbook/node-server";
import { nameOf, type Schema } from "./fields.ts";

export interface Content {
  readonly description?: string;
  readonly content?: Readonly<Record<string, { readonly schema?: Schema }>>;
}

export interface Operation {
  readonly parameters?: readonly {
    readonly name: string;
    readonly in: string;
    readonly description?: string;
  }[];
  readonly requestBody?: Content;
  readonly responses: Readonly<Record<string, Content>>;
}

export interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: {
    readonly schemas: Readonly<Record<string, Schema>>;
    readonly headers?: Readonly<Record<string, { readonly description: string }>>;
  };
}

/** @param route such as `GET /api/games/{id}` */
export function operationOf({ paths }: OpenApi, route: string): Operation | undefined {
  const [method = "", path = ""] = route.split(" ");
  return paths[path]?.[method.toLowerCase()];
}

/** The schema itself, if this one only names it. */
export function resolved({ components }: OpenApi, schema: Schema): Schema {
  return components.schemas[nameOf(schema) ?? ""] ?? schema;
}

/** The schemas of the socket's messages in one direction, by their type. */
export function messagesOf(node: OpenApi, union: "ClientMessage" | "ServerMessage"): Map<string, Schema> {
  const known = node.components.schemas[union]!.oneOf!.filter((choice) => nameOf(choice) !== "OtherMessage");
  const schemas = known.map((choice) => resolved(node, choice));
  return new Map(schemas.map((schema) => [String(schema.properties!["type"]!.enum![0]), schema]));
}

/** Asks each server for its document. */
export function openApiDocuments(): Promise<{ readonly node: OpenApi; readonly auth: OpenApi }> {
  return withServers({}, async (node, auth) => ({
    node: (await node.inject("/api/openapi.json")).json<OpenApi>(),
    auth: (await auth.inject("/api/auth/openapi.json")).json<OpenApi>(),
  }));
}

type NodeApp = Awaited<ReturnType<typeof createGameNode>>["app"];
type AuthApp = Awaited<ReturnType<typeof createAuthServer>>["app"];

/** Starts both servers for a moment. @param settings those of auth-server */
export async function withServers<Result>(
  settings: Readonly<Record<string, string>>,
  use: (node: NodeApp, auth: AuthApp) => Promise<Result>,
): Promise<Result> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-reference-"));
  const onFatal = (error: unknown): never => {
    throw error;
  };
  const config = readConfig({ ...settings, QUORUMBOOK_AUTH_DATA: folder, QUORUMBOOK_AUTH_PORT: "0" });
  const auth = await createAuthServer({ config, logger: false, onFatal });
  try {
    const url = await auth.app.listen({ host: "127.0.0.1", port: 0 });
    const node = await createGameNode({
      openLog: async (machine) => new MemoryLog(machine, Date.now),
      peerUrls: new Map(),
      jwksUrl: new URL("/api/auth/.well-known/jwks.json", url),
      revocationsUrl: new URL("/internal/revocations", url),
      issuer: config.issuer,
      audience: config.audience,
      bankroll: 100_000_000,
      clusterId: "reference",
      receiptKey: generateKeyPairSync("ed25519").privateKey,
      rateLimit: 0,
      logger: auth.app.log,
      onFatal,
    });
    try {
      return await use(node.app, auth.app);
    } finally {
      await node.close();
    }
  } finally {
    await auth.close();
    await rm(folder, { recursive: true });
  }
}
