// A warning means that somebody should act, so a healthy system logs none.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const WARNING = /^\{"level":(?:[456]0|"warn"|"error")/;
/** A test's machine may really be slow. */
const SLOW_MACHINE = [
  /the disk of .* is slow/,
  /is not ready, and the others serve/,
  /snapshot blocked this node/,
];

/** The warnings and errors in a data folder's logs, except the named ones. */
export function warningsIn(dataDir: string, named: readonly RegExp[] = []): string[] {
  const logs = join(dataDir, "logs");
  return (existsSync(logs) ? readdirSync(logs) : []).flatMap((name) =>
    readFileSync(join(logs, name), "utf8")
      .split("\n")
      .filter((line) => WARNING.test(line) && ![...named, ...SLOW_MACHINE].some((one) => one.test(line)))
      .map((line) => `${name}: ${line}`),
  );
}
