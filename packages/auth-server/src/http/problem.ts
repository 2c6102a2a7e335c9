// Every refusal of this server, with its status, cause and advice. docs/reference/errors.md is made from them.
import * as kit from "@quorumbook/server-kit";
import { CHANGED_MEANWHILE } from "@quorumbook/server-kit/edit-schemas";
import type { FastifyReply } from "fastify";

export const PROBLEMS = {
  invalid_request: {
    status: 400,
    title: "The request is malformed",
    cause:
      "The body or a query parameter is invalid, or the new password is a common one. `errors: [{path, message}]` says where.",
    advice: "Correct the request.",
  },
  link_invalid: {
    status: 400,
    title: "The link is used up, expired or unknown",
    cause:
      "The reset link, the link in a mail, or the sign-in from elsewhere is used up, expired, replaced or unknown.",
    advice: "Ask for a new link, or start again.",
  },
  unauthenticated: {
    status: 401,
    title: "A valid access token is required",
    cause:
      "The access token or refresh cookie is missing, malformed, forged, expired, revoked or already used.",
    advice: "Refresh the token, or log in.",
  },
  second_factor_required: {
    status: 401,
    title: "A second factor is required",
    cause:
      "Name and password are right, but the second factor is missing or wrong. `passkey` is what the device must sign.",
    advice: "Send the login again with `secondFactor`.",
  },
  invalid_credentials: {
    status: 401,
    title: "Name or password is wrong",
    cause: "No account has this name and password.",
    advice: "Check both, or register.",
    operator: "If there are many, somebody guesses passwords. Block the addresses at the gateway.",
  },
  forbidden: {
    status: 403,
    title: "The role does not allow this",
    cause:
      "The role may not do this, or only [a command on the server](docs/security/two-admins.md#commands-that-need-server-access) may. Or it would leave no admin who can log in. Or this session lacks its second factor, or registration is closed. `detail` names the cause, which may be another one.",
    advice: "Ask an admin. Log in with a passkey, or add one. Create another admin first.",
  },
  account_disabled: {
    status: 403,
    title: "The account is disabled",
    cause: "The password or the single sign-on was right, but staff have disabled the account.",
    advice: "Ask an admin.",
  },
  wrong_password: {
    status: 403,
    title: "The current password is wrong",
    cause: "The current password is wrong.",
    advice: "Check it.",
  },
  invitation_required: {
    status: 403,
    title: "An invitation is required",
    cause: "The book opens accounts by invitation, and this one is missing, used up, revoked or expired.",
    advice: "Ask an admin for a new one.",
  },
  not_found: {
    status: 404,
    title: "There is nothing here",
    cause: "The address, its method, the user or your session does not exist, or the id is malformed.",
    advice: "Correct the address.",
  },
  username_taken: {
    status: 409,
    title: "The name is taken",
    cause:
      "The name is taken. Upper and lower case count as the same. A login name must not look like somebody's shown name.",
    advice: "Choose another.",
  },
  name_taken: {
    status: 409,
    title: "Another user has a name that looks the same",
    cause: "The [shown name](docs/security/accounts.md#shown-names) looks like a name of another user.",
    advice: "Add an initial, or choose another.",
  },
  changed_meanwhile: CHANGED_MEANWHILE,
  payload_too_large: {
    status: 413,
    title: "The body is too large",
    cause: "The body exceeds 16 KiB, or 200 KB with a logo.",
    advice: "Send less.",
  },
  unsupported_media_type: {
    status: 415,
    title: "The body must be application/json",
    cause: "The body is not `application/json`.",
    advice: "Set the content type.",
  },
  rate_limited: {
    status: 429,
    title: "Too many requests",
    cause:
      "There were too many [wrong logins](docs/security/accounts.md#failed-logins), new accounts, renewals or requests.",
    advice: "Wait.",
  },
  internal_error: {
    status: 500,
    title: "The server failed",
    cause: "The server has a bug.",
    advice: "Report it.",
  },
  overloaded: {
    status: 503,
    title: "The server is overloaded",
    cause:
      "Too many passwords are waiting to be hashed, or the database or the OpenID provider is unreachable.",
    advice: "Retry.",
  },
  book_ended: {
    status: 503,
    title: "Another book has replaced this one",
    cause:
      "A restored book has [replaced this site](docs/operate/disaster-recovery.md#a-fenced-site), so its accounts cannot be changed.",
    advice: "Use the new site.",
  },
} satisfies kit.ProblemTable<string>;

export type ProblemCode = keyof typeof PROBLEMS;

export type Refusal = kit.Refusal<ProblemCode>;

/** Carries a {@link Refusal} out of a hook or a handler. */
export class ProblemError extends kit.ProblemError<ProblemCode> {}

/** One answer for every missing, malformed, forged, expired or revoked token. */
export const UNAUTHENTICATED: Refusal = {
  code: "unauthenticated",
  detail: "Send a valid access token as `Authorization: Bearer …`.",
};

/** Only somebody who has proved to be its owner is told this. */
export const ACCOUNT_DISABLED: Refusal = { code: "account_disabled", detail: "This account is disabled." };

/** One answer for an unknown name and a wrong password. */
export const INVALID_CREDENTIALS: Refusal = {
  code: "invalid_credentials",
  detail: "There is no account with this name and password.",
};

export const LINK_INVALID: Refusal = {
  code: "link_invalid",
  detail: "This link was used, has expired or was replaced. Ask for a new one.",
};

/** The refusal for a full queue. */
export const OVERLOADED: Refusal = {
  code: "overloaded",
  detail: "Too many requests are waiting. Nothing was changed. Try again.",
  retryAfter: 1,
};

export function invalidField(path: string, message: string, facts: object = {}): ProblemError {
  return new ProblemError({
    code: "invalid_request",
    detail: `The field ${path.slice(1)} ${message}.`,
    facts: { errors: [{ path, message }], ...facts },
  });
}

export function sendProblem(reply: FastifyReply, refusal: Refusal): FastifyReply {
  const body = kit.problemBody(PROBLEMS, refusal);
  const headers = kit.problemHeaders(PROBLEMS, refusal, "Bearer");
  for (let at = 0; at < headers.length; at += 2) reply.header(headers[at] ?? "", headers[at + 1]);
  return reply.code(body.status).header("cache-control", "no-store").send(JSON.stringify(body));
}
