// The handlers of the routes in `contract.ts`.
import { CallError } from "@quorumbook/server-kit";
import { logAudit } from "../http/audit-events.ts";
import { byCaller } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { invalidField, ProblemError, type Refusal } from "../http/problem.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { parseUserId, type UserId } from "../units.ts";
import { PERSON_ROUTES } from "./contract.ts";
import { latestLogins } from "./latest-logins.ts";
import { referenceOf } from "./same-text.ts";

/** A placeholder such as "n/a" or "none" would link strangers. */
const REFERENCE_LENGTH_MIN = 5;
const NO_SUCH_USER: Refusal = { code: "not_found", detail: "There is no such user." };
const REFERENCE_STAYS: Refusal = {
  code: "forbidden",
  detail: "This customer is excluded, so their reference cannot be removed until the exclusion ends.",
};

export function personRoutes(app: App, services: Services): void {
  const { accounts, marks, linker, recovery } = services;
  const answerFor = async (userId: UserId | undefined) => {
    const found = userId && (await marks.of(userId));
    if (found === undefined) throw new ProblemError(NO_SUCH_USER);
    const { hasReference, shared, keptUntil } = found;
    const kept = keptUntil !== undefined && { keptUntil: new Date(keptUntil).toISOString() };
    return { hasReference, shared: [...shared], ...kept };
  };

  serve(app, PERSON_ROUTES, {
    "GET /api/auth/users/:id/person": async ({ params }) => {
      const userId = parseUserId(params.id);
      if (userId === undefined) throw new ProblemError(NO_SUCH_USER);
      return {
        ...(await answerFor(userId)),
        email: await recovery.addressOf(userId),
        logins: await latestLogins(services, userId),
      };
    },

    "PUT /api/auth/users/:id/reference": async (request) => {
      const { reference } = request.body;
      if (reference !== null && referenceOf(reference).length < REFERENCE_LENGTH_MIN)
        throw invalidField("/reference", `must have at least ${REFERENCE_LENGTH_MIN} letters or digits`);
      const userId = parseUserId(request.params.id);
      if (userId === undefined || (await accounts.users.findCredentialsById(userId)) === undefined)
        throw new ProblemError(NO_SUCH_USER);
      const by = { ...byCaller(request, accounts.clock), userId };
      // Without the customer's reference, a new account with the same papers would not meet the break.
      const mustStay =
        (await marks.of(userId))?.hasReference === true &&
        (await linker.isOnBreak(userId).catch(bookIsAway("The reference is unchanged.")));
      if (!mustStay) await marks.setReference(reference, by);
      else if (reference !== null) await marks.addReference(reference, by);
      else throw new ProblemError(REFERENCE_STAYS);
      logAudit(request, { action: "reference_changed", userId });
      await linker.link(userId).catch(bookIsAway("The reference is stored, but no account is linked yet."));
      return await answerFor(userId);
    },
  });
}

/** Turns a book without an answer into a refusal. @param state what has been done so far */
export function bookIsAway(state: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof CallError)) throw error;
    const detail = `The book does not respond. ${state} Send the request again.`;
    throw new ProblemError({ code: "overloaded", detail, retryAfter: 1 }, { cause: error });
  };
}
