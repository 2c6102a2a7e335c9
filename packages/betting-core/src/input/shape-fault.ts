// Compares a value with the shape of its layout. Ranges are left to the book, which refuses them as values.

import { isRecord } from "../kernel/base/arguments.ts";
import type { Shaped } from "../kernel/base/bytes/layout.ts";

export interface ShapeFault {
  /** Such as `.markets[0].pricing`. */
  readonly path: string;
  /** Continues "… must be". */
  readonly wanted: string;
  readonly value: unknown;
}

export const WHOLE = "a whole number";
export const NOT_NEGATIVE = "0 or more";

/** Returns the first part of the value that the layout cannot write. It allocates nothing for a good value. */
export function shapeFault({ shape }: Shaped, value: unknown): ShapeFault | undefined {
  switch (shape?.is) {
    case undefined:
      return undefined;
    case "whole":
    case "signed":
      if (!Number.isInteger(value)) return { path: "", wanted: WHOLE, value };
      return shape.is === "whole" && (value as number) < 0
        ? { path: "", wanted: NOT_NEGATIVE, value }
        : undefined;
    case "text":
      return typeof value === "string" ? undefined : { path: "", wanted: "a string", value };
    case "flag":
      return typeof value === "boolean" ? undefined : { path: "", wanted: "true or false", value };
    case "word":
      if (shape.words.includes(value as string)) return undefined;
      return { path: "", wanted: `one of ${shape.words.map((word) => `"${word}"`).join(", ")}`, value };
    case "optional":
      return value === undefined ? undefined : shapeFault(shape.of, value);
    case "list":
      if (!Array.isArray(value)) return { path: "", wanted: "a list", value };
      for (let at = 0; at < value.length; at++) {
        const fault = shapeFault(shape.of, value[at]);
        if (fault !== undefined) return { ...fault, path: `[${at}]${fault.path}` };
      }
      return undefined;
    case "fields":
      if (!isRecord(value)) return { path: "", wanted: "an object", value };
      for (const [name, field] of shape.fields) {
        const fault = shapeFault(field, value[name]);
        if (fault !== undefined) return { ...fault, path: `.${name}${fault.path}` };
      }
      return undefined;
    case "parts":
      for (const part of shape.parts) {
        const fault = shapeFault(part, value);
        if (fault !== undefined) return fault;
      }
      return undefined;
    default:
      return shape satisfies never;
  }
}
