import { globSync } from "node:fs";
import { projectRoot } from "@quorumbook/system/command";
import { builtPackage, type SourceChange } from "@quorumbook/test-support/programs";
import { PLANTS } from "./planted.ts";

const PLUGIN = { file: "test/world/build/plugin.ts", folders: ["test/world/build", "examples/cashier"] };

/** Builds the product for the world, unless that is done already. Each world says which of these faults are switched on. */
export function releaseWith(plants: readonly string[]): string {
  return builtPackage(plants.flatMap(changesOf), PLUGIN);
}

function changesOf(name: string): SourceChange[] {
  return PLANTS[name]!.changes.map(([file, pattern, replacement]) => ({
    file: globSync(`packages/${file}.ts`, { cwd: projectRoot })[0] ?? `packages/${file}.ts`,
    pattern: pattern.source,
    replacement: replacement.replaceAll("PLANTED", `simulated.planted("${name}")`),
  }));
}
