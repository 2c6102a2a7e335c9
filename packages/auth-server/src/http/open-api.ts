// Completes the OpenAPI document: the true type and the fields of refusals, optional bodies, and names.
import { CHANGED_FACTS } from "@quorumbook/server-kit/edit-schemas";
import {
  exportedSchemas,
  FieldErrors,
  forGenerators,
  mapOperations,
  mapValues,
  type OpenApiDocument,
  type OpenApiOperation,
  problemContent,
  type ProblemFacts,
  problemSchemas,
  withGateway,
  withNames,
  withSharedNames,
} from "@quorumbook/server-kit";
import { Type } from "typebox";
import { PROBLEMS, type ProblemCode } from "./problem.ts";
import * as schemas from "./schemas.ts";

export const PROBLEM_FACTS: ProblemFacts<ProblemCode> = {
  invalid_request: {
    errors: Type.Optional(FieldErrors),
    wrongIban: Type.Optional(
      Type.Literal(true, { description: "A destination has an IBAN that cannot be right" }),
    ),
  },
  not_found: {
    awaitsConfirmation: Type.Optional(
      Type.Literal(true, { description: "Nobody has confirmed a terminal's code yet" }),
    ),
  },
  changed_meanwhile: CHANGED_FACTS,
  second_factor_required: {
    passkey: Type.Object(
      {
        challenge: Type.String(),
        rpId: Type.String(),
        timeout: Type.Integer(),
        allowCredentials: Type.Array(
          Type.Object({ id: Type.String(), type: Type.String(), transports: Type.Array(Type.String()) }),
        ),
        userVerification: Type.String(),
      },
      { description: "What the device must sign: PublicKeyCredentialRequestOptionsJSON of WebAuthn" },
    ),
  },
};

const ON_ANY_ROUTE: readonly ProblemCode[] = [
  "payload_too_large",
  "unsupported_media_type",
  "rate_limited",
  "internal_error",
  "overloaded",
];

/** The shapes that stand in several schemas, each with one of its places. */
const SHARED_SHAPES = {
  NamedUser: "AuditList.items.user",
  Destination: "GetDestinationAnswer.destination",
  CompetitionOffer: "GetCompetitionsAnswer.offers",
  CompetitionOutline: "GetCompetitionsAnswer.outlines",
  AwaitedStart: "GetCompetitionsAnswer.outlines.awaited",
  MailNews: "GetNewsAnswer.mail",
  DeviceNews: "GetNewsAnswer.devices",
  ChatNews: "GetNewsClubAnswer.chat",
  SitePage: "GetSiteAnswer.pages",
  SiteProvider: "GetSiteAnswer.oidc",
  SharedMark: "GetUserPersonAnswer.shared",
  PasskeyProof: "LoginBody.secondFactor.0",
  RecoveryCodeProof: "LoginBody.secondFactor.1",
};

export function completeOpenApi(document: object): object {
  const complete = mapOperations(document as OpenApiDocument, completeOperation);
  const known = { NoBody: schemas.NoBody, ...exportedSchemas(schemas) };
  const named = withNames(complete, "/api/auth", known, problemSchemas(PROBLEMS, PROBLEM_FACTS));
  return withGateway(forGenerators(withSharedNames(named, SHARED_SHAPES)));
}

function completeOperation(operation: OpenApiOperation): OpenApiOperation {
  const { requestBody, responses = {} } = operation;
  // A missing body counts as null.
  const choices = (requestBody?.content["application/json"]?.schema?.["anyOf"] ?? []) as { type?: string }[];
  const required = !choices.some(({ type }) => type === "null");
  return {
    ...operation,
    ...(requestBody && { requestBody: { ...requestBody, required } }),
    responses: {
      ...mapValues(responses, (response, status) =>
        // `serve` lists the codes as the description.
        Number(status) >= 400 ? refusal(String(response["description"]).split(", ")) : response,
      ),
      default: refusal(ON_ANY_ROUTE),
    },
  };
}

function refusal(codes: readonly string[]): Readonly<Record<string, unknown>> {
  const retryAfter = { description: "Seconds after which a retry may help", schema: { type: "integer" } };
  return {
    description: codes.join(", "),
    headers: { "Retry-After": retryAfter },
    content: problemContent(codes),
  };
}
