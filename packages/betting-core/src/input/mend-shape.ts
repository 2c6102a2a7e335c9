// Visits every part of a value that does not fit its layout, and makes a copy with replacements for them.

import { isRecord } from "../kernel/base/arguments.ts";
import type { Shape, Shaped } from "../kernel/base/bytes/layout.ts";
import { type ShapeFault, shapeFault } from "./shape-fault.ts";

export interface Misfit extends ShapeFault {
  readonly kind: Shape["is"];
  readonly isOptional: boolean;
}

/** @param replace returns what stands in place of a misfit. That may be the misfit's own value. */
export function mendShape(layout: Shaped, whole: unknown, replace: (misfit: Misfit) => unknown): unknown {
  function mend(part: Shaped, value: unknown, path: string, isOptional = false): unknown {
    const [{ shape }, fault] = [part, shapeFault(part, value)];
    if (shape === undefined || fault === undefined) return value;
    if (shape.is === "optional") return mend(shape.of, value, path, true);
    if (shape.is === "list" && Array.isArray(value))
      return Array.from(value, (item, at) => mend(shape.of, item, `${path}[${at}]`));
    if (shape.is === "parts" && isRecord(value))
      return shape.parts.reduce<unknown>((mended, each) => mend(each, mended, path), value);
    if (shape.is !== "fields" || !isRecord(value))
      return replace({ ...fault, path, kind: shape.is, isOptional });
    const copy = { ...value };
    for (const [name, field] of shape.fields) {
      const mended = mend(field, value[name], `${path}.${name}`);
      if (mended === undefined) delete copy[name];
      else copy[name] = mended;
    }
    return copy;
  }
  return mend(layout, whole, "");
}
