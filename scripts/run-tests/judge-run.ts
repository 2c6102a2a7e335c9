// Counts the tests of a run, and decides whether CI may repeat its failed files.

export interface Failure {
  /** The file, and the test if there is one. */
  readonly where: string;
  /** The error's type. */
  readonly name: string;
  readonly message: string;
}

export interface FileReport {
  readonly path: string;
  readonly passed: number;
  readonly failed: number;
  readonly skipped: readonly string[];
  /** Those of its tests, of its hooks, and of loading it. */
  readonly failures: readonly Failure[];
}

interface Unhandled extends Failure {
  /** The file that was running. Undefined if the tests' process has died. */
  readonly file: string | undefined;
  readonly stack: string;
}

export interface RunReport {
  readonly files: readonly FileReport[];
  readonly unhandled: readonly Unhandled[];
}

export interface Verdict {
  readonly passed: number;
  /** A failure outside the tests counts as one, so that "0 failed" always means a good end. */
  readonly failed: number;
  /** Tests that were skipped, though nothing failed in their file. */
  readonly skipped: readonly string[];
  readonly passedFiles: readonly string[];
  /** The first error of each failed file, in one line. */
  readonly firstErrors: readonly string[];
  /** The errors that no stall explains. One of them rules out a second try. */
  readonly fatal: readonly string[];
}

/** The client and the launcher's helpers are left out, because tests ask through them. */
const IN_SERVER = /\/packages\/(?!test-support\/|client\/|system\/)[\w-]+\/src\//;

/**
 * @param report undefined if vitest ended before it wrote one
 * @param hasProcesses false for unit tests, which a stall can make late, but never wrong
 */
export function judgeRun(report: RunReport | undefined, exitCode: number, hasProcesses: boolean): Verdict {
  const { files = [], unhandled = [] } = report ?? {};
  const failuresOf = ({ path, failures }: FileReport) => [
    ...failures,
    ...unhandled.filter(({ file }) => file === path),
  ];
  const good = files.filter((file) => failuresOf(file).length === 0);
  const bad = files.filter((file) => !good.includes(file));
  const isFatal = (failure: Failure) =>
    hasProcesses ? failure.name === "SafetyViolation" : !isTimeout(failure);
  const fatal = [
    ...files.flatMap(({ failures }) => failures.filter(isFatal)),
    ...unhandled.filter((error) => isFatal(error) || isCrash(error)),
  ].map(inOneLine);
  if (exitCode !== 0 && bad.length + fatal.length === 0)
    fatal.push(`vitest ended with ${exitCode}, but named no failure`);
  return {
    passed: files.reduce((total, { passed }) => total + passed, 0),
    failed: bad.reduce((total, { failed }) => total + Math.max(1, failed), 0) || fatal.length,
    skipped: good.flatMap(({ path, skipped }) => skipped.map((title) => `${path}: ${title}`)),
    // An unhandled error may stem from any earlier file of the same process.
    passedFiles: unhandled.length > 0 ? [] : good.map(({ path }) => path),
    firstErrors: bad.flatMap((file) => failuresOf(file).slice(0, 1).map(inOneLine)),
    fatal,
  };
}

/** Vitest's own time-outs have no type. */
function isTimeout({ name, message }: Failure): boolean {
  return name === "TimeoutError" || (name === "Error" && /^(?:Test|Hook) timed out in /.test(message));
}

/** Outside a test, an unhandled error in a server's code would have ended that server. */
function isCrash({ file, stack }: Unhandled): boolean {
  return file === undefined || IN_SERVER.test(stack);
}

function inOneLine({ where, name, message }: Failure): string {
  return `${where}: ${name}: ${message.split("\n", 1)[0]}`;
}
