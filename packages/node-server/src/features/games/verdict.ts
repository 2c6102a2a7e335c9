// A result from a request, as the book takes it.
import type { Verdict } from "@quorumbook/betting-core";
import { invalidField } from "../../contract/invalid-field.ts";
import type { VerdictRequest } from "./schemas.ts";

/** @throws ProblemError `invalid_request` for a body that does not say exactly one of the four */
export function verdict({ winner, winners, push, grades }: VerdictRequest): Verdict {
  const given = [winner, winners, push, grades].filter((each) => each !== undefined);
  if (given.length > 1)
    throw invalidField("/winner", "must be alone: one of winner, winners, push and grades");
  if (winners !== undefined) return { winners };
  if (grades !== undefined) return { grades };
  if (push !== undefined) return { push };
  if (winner === undefined) throw invalidField("/winner", "is required");
  return { winner };
}
