// Building a statement takes longer than SQLite needs to run it. So the statements of every visit are built once.
import type { Compilable, CompiledQuery } from "kysely";

/**
 * Returns a function that gives the statement for some values.
 *
 * @param build gets a placeholder for each value, so it can only pass them on. It must use no other parameter
 */
export function prepared<Values extends object, Row>(
  build: (values: Values) => Compilable<Row>,
): (values: Values) => CompiledQuery<Row> {
  let statement: CompiledQuery<Row> | undefined;
  return (values) => {
    statement ??= build(
      Object.fromEntries(Object.keys(values).map((name) => [name, name])) as Values,
    ).compile();
    return { ...statement, parameters: statement.parameters.map((name) => values[name as keyof Values]) };
  };
}
