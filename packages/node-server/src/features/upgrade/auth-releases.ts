// Whether this node's auth servers run this release.
import { BOOK_VERSION } from "@quorumbook/betting-core";
import { CallError } from "@quorumbook/server-kit";
import type { PostToAuth } from "../../security/auth-link.ts";

export type AuthRelease = "current" | "older" | "unknown";

/** @param servers one link for each auth server */
export async function releaseOfAuth(servers: readonly PostToAuth[]): Promise<AuthRelease> {
  const releases = await Promise.all(servers.map(releaseOf));
  return (["older", "unknown"] as const).find((release) => releases.includes(release)) ?? "current";
}

async function releaseOf(post: PostToAuth): Promise<AuthRelease> {
  try {
    const { bookVersionMax = 0 } = (await post("release", {})) as { readonly bookVersionMax?: number };
    return bookVersionMax < BOOK_VERSION ? "older" : "current";
  } catch (error) {
    // Releases up to 1.1.0 lack the route.
    return error instanceof CallError && error.status === 404 ? "older" : "unknown";
  }
}
