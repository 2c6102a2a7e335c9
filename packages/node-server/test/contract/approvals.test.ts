// The client limits what a link can make an admin send. Its pattern must take the guarded routes, and no others.
import { readApproval } from "@quorumbook/client";
import { expect, it } from "vitest";
import type { RouteConfig } from "../../src/contract/route.ts";
import { ROUTE_LIST } from "../../src/features/route-list.ts";

it.each(ROUTE_LIST.flatMap((routes) => Object.entries<object>(routes)))(
  "the client reads an approval only if the route can need one: %s",
  (name, route) => {
    const { secondPerson = null } = route as RouteConfig;
    const [method, pattern = ""] = name.split(" ");
    const path = pattern.replaceAll(/:\w+/g, "7");
    const proposal = { by: "1", method, path, body: {}, expiresAt: "2999-01-01T00:00:00Z" };
    const approval = `${Buffer.from(JSON.stringify(proposal)).toString("base64url")}.signature`;
    expect(readApproval(approval) !== null).toBe(secondPerson !== null && secondPerson !== "noStaff");
  },
);
