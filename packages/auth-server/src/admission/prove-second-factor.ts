// The second step of a login, for users with a passkey.
import type { FastifyRequest } from "fastify";
import { recordFailedLogin, recordSecondFactorAsked } from "../http/audit-events.ts";
import { ProblemError } from "../http/problem.ts";
import { originOf, pageOf } from "../http/request-origin.ts";
import type { Services } from "../services.ts";
import type { Proof } from "../second-factor/second-factors.ts";
import type { UserId } from "../units.ts";

/**
 * Returns whether a second factor was verified, or false if the user has none.
 *
 * @throws ProblemError `second_factor_required` with a challenge, if the factor is missing or wrong
 */
export async function proveSecondFactor(
  services: Services,
  request: FastifyRequest,
  userId: UserId,
  proof: Proof | undefined,
): Promise<boolean> {
  const { secondFactors, wrongAttempts, metrics } = services;
  const page = pageOf(services, request);
  if (proof !== undefined && (await secondFactors.repository.passkeys(userId)).length > 0) {
    // Signatures and codes cannot be guessed. So a right one always passes, and a thief of the password locks nobody out.
    if (await secondFactors.prove(userId, page, proof, originOf(request))) return true;
    const attempt = wrongAttempts.begin([`account by second factor ${userId}`]);
    if (typeof attempt === "number") {
      const detail = "Too many wrong second factors. A right one still works.";
      throw new ProblemError({ code: "rate_limited", detail, retryAfter: attempt });
    }
    attempt.end("wrong");
    metrics.logins.inc({ outcome: "wrong" });
    recordFailedLogin(services, request, "second factor", userId);
  }
  const passkey = await secondFactors.ask(userId, page);
  if (passkey === undefined) return false;
  if (proof === undefined) recordSecondFactorAsked(services, request, userId);
  throw new ProblemError({
    code: "second_factor_required",
    detail: "Send the login again with a passkey's signature or a recovery code as its secondFactor.",
    facts: { passkey },
  });
}
