// A save that names what its author saw undoes no change of somebody else.
import { changedMeanwhile, fieldLabel, type Seen, valueAt } from "@quorumbook/server-kit/text";
import { invalidField, ProblemError } from "./problem.ts";

/** `fields` has the whole of a long text. */
const SHOWN_MAX = 200;

/** @throws ProblemError `changed_meanwhile` */
export function refuseChanged(seen: Seen, current: object, wanted: object): void {
  const unknown = Object.keys(seen).find((path) => !Object.hasOwn(current, path.split(".")[0]!));
  if (unknown !== undefined) throw invalidField(`/ifUnchanged/${unknown}`, "is not a field of this request");
  const fields = changedMeanwhile(seen, current, wanted);
  if (fields.length === 0) return;
  const text = (value: unknown): string =>
    JSON.stringify(value ?? null)
      .slice(0, SHOWN_MAX)
      .toWellFormed();
  const sentences = fields.map(
    ({ path, now }) =>
      `${fieldLabel(path)} is now ${text(now)}, and this request has ${text(valueAt(wanted, path))}.`,
  );
  const detail = `Nothing was saved, because somebody else has made a change meanwhile. ${sentences.join(" ")}`;
  throw new ProblemError({ code: "changed_meanwhile", detail, facts: { fields } });
}
