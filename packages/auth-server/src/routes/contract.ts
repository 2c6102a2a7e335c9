// The routes by which a user gets in, and looks after their own logins.
import { Type } from "typebox";
import type { Routes } from "../contract/route.ts";
import {
  JwksAnswer,
  LoginBody,
  MeAnswer,
  NoBody,
  OrNull,
  PasswordBody,
  RegisterBody,
  SessionAnswer,
  SessionListAnswer,
  SessionParams,
  TokenAnswer,
} from "../http/schemas.ts";

/** Only the most recently used are listed. Programs that log in often leave many. */
export const SESSIONS_MAX = 100;

const WaysInAnswer = Type.Object({
  hasPassword: Type.Boolean(),
  email: OrNull(Type.String({ description: "the confirmed address" })),
  isLinked: Type.Boolean({ description: "the OpenID provider signs this user in" }),
});

export const REGISTER_ROUTES = {
  "POST /api/auth/register": {
    summary: "Open an account",
    description:
      "Opens a bettor's account, and responds like a login. Where registration is `invited`, it needs a " +
      "good `invitation`, or gets `invitation_required`. Where it is `closed`, it gets `forbidden`. If the " +
      "site has `termsUrl` or `ageMin`, it needs `accepted: true`. The audit log keeps that as " +
      "`terms_accepted`, with the age and the first 64 characters of the link.",
    body: RegisterBody,
    answer: SessionAnswer,
    status: 201,
    refusals: [
      "forbidden",
      "invitation_required",
      "username_taken",
      "name_taken",
      "rate_limited",
      "overloaded",
    ],
    access: "anyone",
    secondPerson: "own",
  },
} as const satisfies Routes;

export const LOGIN_ROUTES = {
  "POST /api/auth/login": {
    summary: "Log in",
    description:
      "Returns the access token, and sets the refresh cookie. The token is a JWT signed with EdDSA, with " +
      "the claims `iss`, `aud`, `sub`, `username`, `role`, `sid`, `iat` and `exp`. Staff who lack a " +
      "required second factor get a bettor's rights and the claim `staff: true`. Staff who have their role by a password " +
      "alone get `unproved: true`, and nodes refuse that token once the book asks for passkeys. A wrong name and a wrong " +
      "password get the same response, after the same work. After many wrong passwords from one address, its " +
      "logins wait for up to six seconds. An account with a passkey gets " +
      "`second_factor_required`. In a browser, pass that refusal's `passkey` through " +
      "`PublicKeyCredential.parseRequestOptionsFromJSON` to `navigator.credentials.get`. Then repeat the " +
      "login with the result's `toJSON()` as `secondFactor.passkey`, or with `secondFactor.recoveryCode`.",
    body: LoginBody,
    answer: SessionAnswer,
    refusals: [
      "invalid_credentials",
      "account_disabled",
      "second_factor_required",
      "rate_limited",
      "overloaded",
    ],
    access: "anyone",
    secondPerson: "own",
    evenIfEnded: true,
  },
} as const satisfies Routes;

export const REFRESH_ROUTES = {
  "POST /api/auth/refresh": {
    summary: "Exchange the refresh cookie for a new access token",
    description:
      "It also renews the cookie, up to 60 times a minute. The server stores only its SHA-256. A cookie " +
      "that is used twice revokes its session. A retry within 30 seconds does not count as reuse: it gets the first " +
      "response's cookie again, unless that one was used. To retry a renewal later than that, send a random " +
      "`Renewal-Id` header of 16 to 64 letters, digits, `-` or `_`, and keep it until a response comes. A copy of the " +
      "cookie is named after the port, which keeps two installations on one host apart.",
    body: NoBody,
    answer: TokenAnswer,
    refusals: ["unauthenticated", "rate_limited"],
    access: "anyone",
    byCookie: true,
    secondPerson: "own",
    evenIfEnded: true,
  },
} as const satisfies Routes;

export const LOGOUT_ROUTES = {
  "POST /api/auth/logout": {
    summary: "Log out of this session",
    description: "Works without a valid token.",
    body: NoBody,
    answer: null,
    access: "anyone",
    secondPerson: "own",
    evenIfEnded: true,
  },
  "POST /api/auth/logout-all": {
    summary: "Revoke every session of this user",
    body: NoBody,
    answer: null,
    access: "user",
    secondPerson: "own",
  },
} as const satisfies Routes;

export const ME_ROUTES = {
  "GET /api/auth/me": { summary: "Who am I?", answer: MeAnswer, access: "user" },
  "GET /api/auth/me/ways-in": {
    summary: "My password, mail address and link to the OpenID provider",
    answer: WaysInAnswer,
    access: "user",
  },
} as const satisfies Routes;

export const PASSWORD_ROUTES = {
  "PUT /api/auth/password": {
    summary: "Change the password; revokes every session",
    body: PasswordBody,
    answer: null,
    refusals: ["wrong_password", "rate_limited", "overloaded"],
    access: "user",
    secondPerson: "own",
  },
} as const satisfies Routes;

export const SESSION_ROUTES = {
  "GET /api/auth/sessions": {
    summary: "My sessions, most recently used first",
    description: `At most ${SESSIONS_MAX}.`,
    answer: SessionListAnswer,
    access: "user",
  },
  "DELETE /api/auth/sessions/:id": {
    summary: "Revoke one of my sessions",
    params: SessionParams,
    answer: null,
    refusals: ["not_found"],
    access: "user",
    secondPerson: "own",
  },
} as const satisfies Routes;

export const JWKS_ROUTES = {
  "GET /api/auth/.well-known/jwks.json": {
    summary: "The keys that verify access tokens",
    answer: JwksAnswer,
    access: "anyone",
  },
} as const satisfies Routes;
