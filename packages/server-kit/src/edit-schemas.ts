// The condition of a saved form, and its refusal, as both servers declare them. text/edits.ts compares the values.
import { Type } from "typebox";

export const IfUnchanged = Type.Optional(
  Type.Record(Type.String({ pattern: "^[a-zA-Z]+(?:\\.[\\w-]{1,64})?$" }), Type.Unknown(), {
    maxProperties: 64,
    additionalProperties: false,
    description:
      "The fields that you change, each with the value that you saw, or null if it had none. A field in a group has a path, " +
      "such as `risk.dayMax`. All other settings then stay as they are, and a named one that has changed gets `changed_meanwhile`",
  }),
);

export const CHANGED_FACTS = {
  fields: Type.Array(
    Type.Object({ path: Type.String(), now: Type.Unknown({ description: "Its present value, or null" }) }),
  ),
};

export const CHANGED_MEANWHILE = {
  status: 409,
  title: "Somebody else has changed this",
  cause:
    "A field in `ifUnchanged` has another value by now, so nothing was saved. `fields` has the present values.",
  advice:
    "Look at them. To replace them, send the request again with them in `ifUnchanged`, and with a new key.",
} as const;
