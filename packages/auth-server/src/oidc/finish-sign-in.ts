// The last step of a sign-in from elsewhere: the second factor of a known user, or the account of a new one.
import type { FastifyReply, FastifyRequest } from "fastify";
import { logAudit, recordFailedLogin } from "../http/audit-events.ts";
import { ACCOUNT_DISABLED, invalidField, ProblemError, type Refusal } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import type { Services } from "../services.ts";
import { linkNow } from "../persons/link-now.ts";
import { notAdmitted, requireAdmission } from "../admission/admission.ts";
import { openSession } from "../admission/open-session.ts";
import { proveSecondFactor } from "../admission/prove-second-factor.ts";
import type { Proof } from "../second-factor/second-factors.ts";
import type { UserId } from "../units.ts";
import { NO_PASSWORD, USERNAME_PATTERN, usernameKey } from "../contract/user.ts";

/** What the callback learned. Its ticket holds it until the sign-in is finished. */
export interface Arrival {
  readonly identity: string;
  readonly name: string;
  readonly invitation?: string | undefined;
}

interface Answers {
  readonly username?: string;
  readonly invitation?: string;
  readonly accepted?: boolean;
  readonly secondFactor?: Proof;
}

const OVER: Refusal = {
  code: "link_invalid",
  detail: "This sign-in was finished or has expired. Start again.",
};

/** A refusal leaves the ticket, so that the page can ask for what is missing and send it. */
export async function finishSignIn(
  services: Services,
  request: FastifyRequest,
  reply: FastifyReply,
  answers: Answers,
) {
  const { tickets, identities, accounts, flows } = services;
  const token = flows.ticketOf(request);
  const ticket = await tickets.find("oidc", token);
  if (ticket === undefined) throw new ProblemError(OVER);
  const arrival = JSON.parse(ticket.content) as Arrival;
  const userId =
    (await identities.ownerOf(arrival.identity)) ?? (await register(services, request, arrival, answers));
  const user = await accounts.users.findCredentialsById(userId);
  if (user === undefined || user.disabled) {
    recordFailedLogin(services, request, "disabled", userId);
    throw new ProblemError(ACCOUNT_DISABLED);
  }
  const isProved = await proveSecondFactor(services, request, userId, answers.secondFactor);
  if ((await tickets.take("oidc", token)) === undefined) throw new ProblemError(OVER);
  if (await services.marks.addIdentity(userId, arrival.identity)) await linkNow(services, request, userId);
  services.metrics.logins.inc({ outcome: "ok" });
  logAudit(request, { action: "logged_in", userId, by: "OpenID Connect" });
  const device = accounts.devices.issue({
    name: usernameKey(user.username),
    passwordHash: user.passwordHash,
  });
  return await openSession(services, { user, device }, request, reply, isProved);
}

async function register(
  services: Services,
  request: FastifyRequest,
  { identity, name, invitation: brought }: Arrival,
  { username = name, invitation = brought, accepted }: Answers,
): Promise<UserId> {
  const admission = await requireAdmission(services, { invitation, accepted });
  if (!new RegExp(USERNAME_PATTERN).test(username))
    throw invalidField("/username", "must be 3 to 32 of A-Z a-z 0-9 . _ -");
  const { users, clock } = services.accounts;
  const account = { username, passwordHash: NO_PASSWORD, createdAt: clock(), origin: originOf(request) };
  const user = await users.admit(account, { ...admission, identity });
  if (user === "identity_taken") throw new ProblemError(OVER);
  if (typeof user === "string") throw notAdmitted(user);
  services.metrics.registrations.inc();
  logAudit(request, { action: "user_created", userId: user.id });
  return user.id;
}
