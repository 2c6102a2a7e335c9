// A save that names what its author saw undoes no change of somebody else.
import { changedMeanwhile, type Seen } from "@quorumbook/server-kit/text";
import { invalidField, ProblemError } from "./problem.ts";

/** @throws ProblemError `changed_meanwhile` */
export function refuseChanged(seen: Seen, current: object, wanted: object): void {
  const unknown = Object.keys(seen).find((path) => !Object.hasOwn(current, path.split(".")[0]!));
  if (unknown !== undefined) throw invalidField(`/ifUnchanged/${unknown}`, "is not a field of this request");
  const fields = changedMeanwhile(seen, current, wanted);
  if (fields.length === 0) return;
  const detail = `Nothing was saved, because somebody else has changed this meanwhile: ${fields.map(({ path }) => path).join(", ")}.`;
  throw new ProblemError({ code: "changed_meanwhile", detail, facts: { fields } });
}
