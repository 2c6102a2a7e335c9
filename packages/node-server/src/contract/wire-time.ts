// A time in a request, or the refusal that names its field.
import { type UnixMillis, unixMillis } from "@quorumbook/betting-core";
import { invalidField } from "./invalid-field.ts";
import { timeFromWire } from "./times.ts";

/** @throws ProblemError `invalid_request` naming the path */
export function wireTime(text: string, path: string): UnixMillis {
  const millis = timeFromWire(text);
  if (millis !== undefined) return unixMillis(millis);
  const isEarly = /^\d{4}-\d\d-\d\dT/i.test(text) && Date.parse(text) < 0;
  throw invalidField(path, isEarly ? "must not be before 1970" : "must be an RFC 3339 date-time");
}
