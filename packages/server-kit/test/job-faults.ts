// How a package tells test/integration/jobs.test.ts to break its jobs.
import { renameSync, rmSync, existsSync, writeFileSync } from "node:fs";

/** Breaks something that a job needs. Spies are restored afterwards, and any other fault returns its repair. */
type Fault<Parts> = (parts: Parts) => unknown;

/** For each source file that declares jobs, this has the fault of each job by its name. */
export type JobFaults<Parts> = Readonly<Record<string, Readonly<Record<string, Fault<Parts>>>>>;

export function broken(): never {
  throw new Error("broken by the test");
}

/** Puts a damaged file in the place of a file or folder. */
export function damage(path: string): { repair: () => void } {
  const isThere = existsSync(path);
  if (isThere) renameSync(path, `${path}.away`);
  writeFileSync(path, "{");
  return {
    repair() {
      rmSync(path);
      if (isThere) renameSync(`${path}.away`, path);
    },
  };
}
