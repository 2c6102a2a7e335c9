// Turns the id of a site's user into a token. The book decides whether they may have one, and auth-server signs it.
import type { UserId } from "@quorumbook/betting-core";
import { isSiteUserId, SITE_USER_ID_FORM, siteUserOf } from "@quorumbook/betting-core/internal";
import { CallError } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { invalidField } from "../../contract/invalid-field.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import { compileGuard } from "../../contract/validation.ts";
import { bearer } from "../../http/authorize.ts";
import { accepted } from "../../http/request-steps.ts";
import { refused } from "../../http/route-steps.ts";
import type { Call } from "../../http/serve.ts";
import { unauthenticated } from "../../security/identity.ts";
import type { SiteServices } from "../../services/site-services.ts";

const issued = compileGuard(Type.Object({ accessToken: Type.String(), expiresIn: Type.Integer() }));

/** @throws ProblemError `invalid_request` */
export function siteUserId(id: string, path: string): UserId {
  if (isSiteUserId(id)) return id as UserId;
  throw invalidField(path, SITE_USER_ID_FORM);
}

export async function signIn(
  { gateway, machine, postToAuth }: SiteServices,
  { actor, deadline, reply }: Call,
  { userId: id, name }: { readonly userId: string; readonly name?: string },
): Promise<{ accessToken: string; expiresIn: number }> {
  if (reply.request.identity?.scope !== "site")
    throw new ProblemError({ code: "forbidden", detail: "Only the site's key can sign a user in." });
  const userId = siteUserId(id, "/userId");
  // This node may not know of a block or another name yet.
  if (machine.book.hasAccount(userId)) await gateway.barrier(deadline);
  const known = siteUserOf(machine.book, userId);
  if (known?.blocked) throw refused({ code: "user_blocked" });
  // Most requests renew a token, and need no entry in the log.
  if (known === undefined || (name ?? known.name) !== known.name) {
    const command = { type: "setSiteUser", actor, userId, action: "signIn", ...(name && { name }) } as const;
    accepted(reply, await gateway.submit<"setSiteUser">(command, deadline));
  }
  const answer = await postToAuth("site-token", { key: bearer(reply.request), userId }).catch(notSigned);
  return issued.accepts(answer) ? answer : notSigned(new Error("auth-server's response is not a token"));
}

function notSigned(cause: unknown): never {
  // The key was replaced a moment ago.
  if (cause instanceof CallError && cause.status === 401) throw unauthenticated(cause);
  const detail = "The token cannot be signed because auth-server does not respond. Try again.";
  throw new ProblemError({ code: "overloaded", detail, retryAfter: 1 }, { cause });
}
