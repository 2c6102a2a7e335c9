// The routes that the bench leaves out. Any other route that it has not timed fails it.
import { ROUTES, type Session } from "./routes.ts";

/** By what they need, and these books lack. */
const UNTIMED = {
  "a second node": ["POST /api/cluster/members/{id}/promote"],
  "an entry that the book cannot apply": [
    "POST /api/cluster/set-aside",
    "POST /api/admin/freezes/{id}/unfreeze",
  ],
  "an archive": ["GET /api/cluster/archive/{id}"],
  "two admins": ["DELETE /api/admin/inbox/{id}"],
  "a device": [
    "POST /api/auth/passkeys",
    "DELETE /api/auth/passkeys/{id}",
    "POST /api/auth/recovery-codes",
    "PUT /api/auth/news/push",
  ],
  "a mail server": ["POST /api/auth/email/confirm", "POST /api/auth/news/stop"],
  "a chat": ["POST /api/auth/news/chat/test"],
  "a feed": ["POST /api/auth/competitions/preview"],
  "an OpenID provider": [
    "POST /api/auth/oidc/start",
    "GET /api/auth/oidc/callback",
    "POST /api/auth/oidc/finish",
    "POST /api/auth/oidc/link",
    "POST /api/auth/oidc/unlink",
  ],
};

/** Each other route that no book has answered, with its refusal. */
export function untimedRoutes(sessions: readonly Session[]): string[] {
  const routeOf = (call: string): string => call.replace(/\?.*/, "");
  const timed = sessions.flatMap(({ samples }) =>
    [...samples.calls.keys()].flatMap((call) => [call, routeOf(call)]),
  );
  const refusals = new Map(sessions.toReversed().flatMap((session) => [...session.refusals]));
  // A label after "?" names a variant of its route, which needs its own time.
  const variants = [...refusals.keys()].filter((call) => call.includes("?"));
  const all = new Set([...ROUTES.keys(), ...variants]);
  const left = all.difference(new Set([...timed, ...Object.values(UNTIMED).flat()]));
  return Array.from(left, (route) => `${route}: ${refusals.get(route) ?? "not called"}`);
}
