import { table } from "./table.ts";

/** The lines of a banner that offer commands. The right column has nothing but a command, so that it can be pasted. */
export function commandTable(rows: readonly (readonly [purpose: string, command: string])[]): string[] {
  return table([["To", "type"], ...rows.map(([purpose, command]) => [`  ${purpose}`, `  ${command}`])])
    .split("\n")
    .map((line) => `  ${line}`);
}
