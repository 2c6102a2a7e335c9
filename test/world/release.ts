import { builtPackage, type SourceChange } from "@quorumbook/test-support/programs";
import { really } from "./runtime/world.ts";

const PLUGIN = { file: "test/world/build/plugin.ts", folders: ["test/world/build", "examples/cashier"] };

/** Builds the product for the world, unless that is done already. A story can give the result to `Machine.release`. */
export function releaseWith(changes: readonly SourceChange[]): string {
  return really(() => builtPackage(changes, PLUGIN));
}
