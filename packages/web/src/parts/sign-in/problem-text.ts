import type { Problem } from "@quorumbook/client";
import { doors } from "../../strings/doors.ts";
import { problemText } from "../../strings/strings.ts";

/** Says why a way in was refused. */
export function doorProblemText(problem: Problem | string | null): string {
  if (problem === null || typeof problem === "string") return problem ?? "";
  if (problem.code === "invitation_required") return doors.invitationBad;
  if (problem.code === "link_invalid") return doors.link_invalid;
  if (problem.code === "name_taken") return doors.nameTaken;
  if (JSON.stringify(problem.facts["errors"] ?? []).includes('"/shownName"')) return doors.nameBad;
  return problemText(problem);
}

export function isAboutUsername({ code, facts }: Problem): boolean {
  return code === "username_taken" || JSON.stringify(facts["errors"] ?? []).includes('"/username"');
}
