// Changes to the ways into an account need more than a token.
import type { FastifyRequest } from "fastify";
import { confirmPassword } from "../accounts/confirm-password.ts";
import { type Caller, callerOf } from "../http/authenticate.ts";
import { ProblemError } from "../http/problem.ts";
import type { Services } from "../services.ts";
import { unconfirmed } from "./unconfirmed.ts";

/** @throws ProblemError if the user has a second factor and this session did not use it */
export async function provedCaller({ secondFactors }: Services, request: FastifyRequest): Promise<Caller> {
  const caller = callerOf(request);
  if (caller.isProved || (await secondFactors.repository.passkeys(caller.user.id)).length === 0)
    return caller;
  throw new ProblemError({ code: "forbidden", detail: "Log in with your second factor before you do this." });
}

/** @throws ProblemError as {@link provedCaller}, or if the password is wrong */
export async function confirmedCaller(
  services: Services,
  request: FastifyRequest,
  password: string,
): Promise<Caller> {
  const caller = await provedCaller(services, request);
  const claim = { userId: caller.user.id, password };
  const outcome = await confirmPassword(
    services.accounts,
    services.wrongAttempts,
    claim,
    async () => "right" as const,
  );
  if (outcome !== "right") throw unconfirmed(outcome);
  return caller;
}
