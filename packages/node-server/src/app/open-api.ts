// The OpenAPI 3.1 description: made from the schemas that validate, plus the headers that the hooks read.
import type { SwaggerTransform } from "@fastify/swagger";
import { describeRepeat, type Repeat } from "@quorumbook/server-kit";
import { type TSchema, Type } from "typebox";
import { repeatOf } from "../contract/route.ts";
import { closed, IdempotencyKey, Index } from "../contract/scalars.ts";
import { VERSION } from "../version.ts";

export const openApi = {
  openapi: "3.1.0",
  info: {
    title: "Quorumbook game node",
    description:
      "A real-time bookmaker whose book is replicated by Raft. Refusals are application/problem+json. " +
      "POST /api/auth/login gives a token, and POST /api/auth/keys a key for a program: /api/auth/openapi.json describes both. " +
      "Send either as `Authorization: Bearer …`. /api/docs leads through a first bet. " +
      "The schemas ClientMessage and ServerMessage describe the WebSocket at /ws.",
    version: VERSION,
  },
  // Generators name their classes after these, so they stay. /api/docs groups by each operation's `x-subject`.
  tags: [
    {
      name: "anyone",
      description:
        "No token needed, unless the book is private: it has the rule `membersOnly`, or needs an invitation",
    },
    { name: "bettors", description: "Any valid token" },
    { name: "admins", description: "Staff and their keys. Each route names its roles and scopes" },
    { name: "operators", description: "Role operator or admin" },
  ],
  components: {
    securitySchemes: {
      token: {
        type: "http" as const,
        scheme: "bearer",
        bearerFormat: "JWT",
        description: "The `accessToken` of POST /api/auth/login, or the `key` of POST /api/auth/keys",
      },
    },
  },
};

const TAGS = { anyone: "anyone", user: "bettors", admin: "admins", operator: "operators" } as const;

function keyHeader(need: "optional" | "required", repeat: Repeat): TSchema {
  const description = `${describeRepeat(repeat)} A key has 8 to 64 URL-safe characters`;
  const header = Type.With(IdempotencyKey, { description });
  return need === "required" ? header : Type.Optional(header);
}

const optional = (description: string) => Type.Optional(Type.String({ description }));

/** Adds to a route's description what its configuration says of token, key and index. */
export const withHeaders: SwaggerTransform = ({ schema, url, route }) => {
  const { guard, key, shared } = route.config ?? {};
  const repeat = repeatOf(route.config ?? {});
  const access = guard?.access ?? "anyone";
  const headers = {
    "Book-Min-Index": Type.Optional(
      Type.With(Index, { description: "Read from a book that has applied this log index" }),
    ),
    "Book-Id": optional("The history that the request's ids belong to"),
    "X-Request-Id": optional("Names the request in the logs"),
    ...(key && repeat && { "Idempotency-Key": keyHeader(key, repeat) }),
    ...(key &&
      access === "admin" && { "Book-Approval": optional("The approval of another admin's request") }),
    ...(url.startsWith("/api/cluster") && {
      "Book-Details": optional("With any value, a cluster shows more"),
    }),
    ...(shared && { "If-None-Match": optional("The ETag of the response that you have") }),
  };
  return {
    url,
    schema: {
      ...schema,
      tags: [TAGS[access]],
      headers: closed(headers),
      ...(repeat && { "x-repeat": repeat.is }),
      ...(access !== "anyone" && { security: [{ token: [] }] }),
      // The empty way says that the token is optional. Generated clients then send it, as a private book needs.
      ...(guard?.access === "anyone" &&
        guard.openToStrangers === undefined && { security: [{}, { token: [] }] }),
    },
  };
};
