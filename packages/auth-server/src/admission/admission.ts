// Who may open an account, by a password or from elsewhere.
import { invalidField, ProblemError } from "../http/problem.ts";
import type { Services } from "../services.ts";
import type { Admission } from "../users/user-repository.ts";

interface Application {
  readonly invitation?: string | undefined;
  readonly accepted?: boolean | undefined;
}

const REFUSALS = {
  invitation_required: "You need an invitation that is not used up or expired. Ask for a new one.",
  username_taken: "This name is taken. Choose another.",
  name_taken: "Another user has a name that looks the same. Add an initial, or choose another.",
} as const;

/**
 * Runs before the name is looked up, so that a stranger without an invitation learns no names.
 *
 * @throws ProblemError if registration is closed, or the invitation or the acceptance is missing
 */
export async function requireAdmission(
  services: Services,
  { invitation = "", accepted }: Application,
): Promise<Admission> {
  await requireInvitation(services, invitation);
  const { termsUrl, ageMin } = await services.site.read();
  const hasTerms = termsUrl !== null || ageMin !== null;
  if (hasTerms && accepted !== true)
    throw invalidField("/accepted", "must be true: accept the terms and the minimum age");
  return {
    invitation: services.registration === "invited" ? invitation : undefined,
    accepted: hasTerms
      ? { before: ageMin === null ? undefined : `age ${ageMin}`, after: termsUrl ?? undefined }
      : undefined,
  };
}

/** @throws ProblemError if registration is closed, or needs a better invitation than this */
export async function requireInvitation(
  { registration, invitations, accounts }: Services,
  invitation: string,
): Promise<void> {
  if (registration === "closed") {
    throw new ProblemError({ code: "forbidden", detail: "This book opens no new accounts." });
  }
  if (registration === "invited" && !(await invitations.isGood(invitation, accounts.clock())))
    throw notAdmitted("invitation_required");
}

export function notAdmitted(code: keyof typeof REFUSALS): ProblemError {
  return new ProblemError({ code, detail: REFUSALS[code] });
}
