// A site's book in memory, with a stand-in for the two routes of auth-server that its key needs.
import { hash } from "node:crypto";
import { withKindDefaults } from "@quorumbook/betting-core/internal";
import { SITE_USER_ROLE } from "@quorumbook/server-kit";
import type { MemoryNodeOptions } from "./memory-node.ts";

export const SITE_KEY = `qbk_${"5".repeat(43)}`;

/** @param sign makes the token of a user */
export function siteOptions(sign: (user: string, role: string) => Promise<string>): MemoryNodeOptions {
  const key = { id: 1, name: "The site", scope: "site", keyHash: hash("sha256", SITE_KEY), expiresAt: 9e14 };
  return {
    rules: withKindDefaults({ site: { coins: "gems", stake: 100 } }),
    postToAuth: async (path, body) =>
      path === "site-token"
        ? { accessToken: await sign((body as { userId: string }).userId, SITE_USER_ROLE), expiresIn: 900 }
        : { valid: [{ ...key, userId: "1800000000000", role: "support" }], ended: [], userIds: [] },
  };
}
