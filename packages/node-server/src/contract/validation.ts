// Checks data from outside against a schema. REST and the WebSocket share this engine.
import { type FieldError, fieldErrors } from "@quorumbook/server-kit";
import type { Static, TSchema } from "typebox";
import { Compile } from "typebox/compile";

/** A compiled schema. Returns the errors, or undefined for a valid value. */
export type Check = (value: unknown) => readonly FieldError[] | undefined;

export function compileCheck(schema: TSchema): Check {
  const validator = Compile(schema);
  return (value) => (validator.Check(value) ? undefined : fieldErrors(schema, validator.Errors(value)));
}

/** Works like {@link compileCheck}, but gives a type guard. */
export function compileGuard<Schema extends TSchema>(schema: Schema) {
  const validator = Compile(schema);
  return {
    schema,
    accepts: (value: unknown): value is Static<Schema> => validator.Check(value),
    errors: (value: unknown): readonly FieldError[] => fieldErrors(schema, validator.Errors(value)),
  };
}
