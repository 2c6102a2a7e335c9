// A choice among named objects to which a release may add, such as the refusals of a route.
import { schemaRef } from "./with-names.ts";

/** The description of a list that a release may lengthen. */
export const OPEN_LIST = "This is an open list: a release may add to it";

/**
 * @param tag the field that tells the objects apart
 * @param names the name of the schema for each known value of that field
 * @param other the schema that takes every other value
 */
export function openChoice(tag: string, names: Readonly<Record<string, string>>, other: string): object {
  const known = Object.entries(names).map(([word, name]) => [word, schemaRef(name)] as const);
  const unknown = { ...schemaRef(other), properties: { [tag]: { not: { enum: Object.keys(names) } } } };
  return {
    description: OPEN_LIST,
    oneOf: [...known.map(([, ref]) => ref), unknown],
    discriminator: {
      propertyName: tag,
      mapping: Object.fromEntries(known.map(([word, { $ref }]) => [word, $ref])),
    },
  };
}
