// Checks data from outside against a schema. REST and the WebSocket share this engine.
import { type FieldError, fieldErrors } from "@quorumbook/server-kit";
import type { Static, TSchema } from "typebox";
import { Compile, type Validator } from "typebox/compile";

/** A compiled schema. Returns the errors, or undefined for a valid value. */
export type Check = (value: unknown) => readonly FieldError[] | undefined;

/** Many routes share a schema. */
const compiled = new WeakMap<TSchema, Validator>();

/** The schema is compiled at its first use. Compiling those of all routes would take a tenth of a node's start. */
export function compileCheck(schema: TSchema): Check {
  return (value) => {
    let validator = compiled.get(schema);
    if (validator === undefined) compiled.set(schema, (validator = Compile(schema)));
    return validator.Check(value) ? undefined : fieldErrors(schema, validator.Errors(value));
  };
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
