// The routes of a sign-in at the OpenID provider. They exist only while one is set.
import { Type } from "typebox";
import { CONFIRMATION_REFUSALS, type Routes } from "../contract/route.ts";
import { closed, ConfirmBody, RegisterBody, SecondFactor, SessionAnswer } from "../http/schemas.ts";

/** Each callback asks the provider, so one address gets this many a minute. */
const CALLBACKS_MAX = 120;

const { invitation, accepted } = RegisterBody.properties;
const StartBody = Type.Object({ invitation }, closed);
const FinishBody = Type.Object(
  {
    username: Type.Optional(Type.String({ maxLength: 256, description: "ignored for a known user" })),
    invitation,
    accepted,
    secondFactor: Type.Optional(SecondFactor),
  },
  closed,
);
const UrlAnswer = Type.Object({ url: Type.String({ description: "where the browser signs in" }) });

const ofOwner = {
  body: ConfirmBody,
  refusals: CONFIRMATION_REFUSALS,
  access: "user",
  secondPerson: "own",
} as const;

export const OIDC_ROUTES = {
  "POST /api/auth/oidc/start": {
    summary: "Start a sign-in at the OpenID provider",
    description:
      "The flow is the authorization code with PKCE, `state` and `nonce`, which a sealed cookie keeps for " +
      "ten minutes.",
    body: StartBody,
    answer: UrlAnswer,
    refusals: ["overloaded"],
    access: "anyone",
    secondPerson: "own",
    evenIfEnded: true,
  },
  "GET /api/auth/oidc/callback": {
    summary: "The redirect URI that the provider must know",
    redirect: "To the page, which finishes the sign-in",
    answer: null,
    access: "anyone",
    perMinute: CALLBACKS_MAX,
  },
  "POST /api/auth/oidc/finish": {
    summary: "Finish the sign-in, with what an earlier refusal asked for",
    description:
      "It responds like a login. A user is the pair of issuer and subject. A newcomer becomes a bettor " +
      "under the rules of registration, and sends another `username` if that name is taken.",
    body: FinishBody,
    answer: SessionAnswer,
    refusals: [
      "link_invalid",
      "account_disabled",
      "second_factor_required",
      "forbidden",
      "invitation_required",
      "username_taken",
      "rate_limited",
    ],
    access: "anyone",
    secondPerson: "own",
    evenIfEnded: true,
  },
  "POST /api/auth/oidc/link": {
    ...ofOwner,
    summary: "Start a sign-in at the provider that links my account",
    answer: UrlAnswer,
  },
  "POST /api/auth/oidc/unlink": { ...ofOwner, summary: "Remove the link to the provider", answer: null },
} as const satisfies Routes;
