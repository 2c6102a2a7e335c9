// The route that tells a page what to offer.
import { OPEN_LIST } from "@quorumbook/server-kit";
import { Type } from "typebox";
import type { Routes } from "../contract/route.ts";
import { SCOPES } from "../tokens/program-key.ts";
import { ROLES } from "../contract/user.ts";

export const RIGHTS_ROUTES = {
  "GET /api/auth/me/rights": {
    summary: "The routes of this server that I may call",
    description: "The list holds for the present settings. The web page offers only these routes.",
    answer: Type.Object({
      routes: Type.Array(Type.String({ description: "method and path, such as GET /api/auth/users" })),
      serverRoles: Type.Array(Type.Enum(ROLES, { description: OPEN_LIST }), {
        description: "only a command on the server gives these roles",
      }),
      serverScopes: Type.Array(Type.Enum(SCOPES, { description: OPEN_LIST }), {
        description: "only a command on the server makes keys with these scopes",
      }),
    }),
    access: "user",
  },
} as const satisfies Routes;
