// The setup file that ties the kit to vitest. It runs before each test file.
import { afterAll, afterEach, aroundAll, beforeEach, onTestFinished, TestRunner, vi } from "vitest";
import { useFreshConnections } from "./fresh-connections.ts";
import { forgetIndexes } from "./http.ts";
import { runUnder } from "./lifetime.ts";
import { takeViolations } from "./safety.ts";

/** A failure shows what was started first, as a system is, and what was started last. */
const [FIRST_SHOWN, LAST_SHOWN] = [5, 8];

const { file } = TestRunner.getCurrentSuite();
const endsOfFile: (() => unknown)[] = [];
const witnesses: (() => string)[] = [];
let isInTest = false;

useFreshConnections();
runUnder({
  afterTest(end) {
    endsOfFile.push(end);
    if (isInTest) onTestFinished(async () => void (await end()));
  },
  afterFile: (end) => void endsOfFile.push(end),
  showOnFailure: (said) => void witnesses.push(said),
});

function showOutput(): void {
  const shown = witnesses.filter((_, at) => at < FIRST_SHOWN || at >= witnesses.length - LAST_SHOWN);
  if (shown.length > 0) process.stderr.write(shown.map((said) => `--- ${said()}\n`).join(""));
}

beforeEach(() => {
  isInTest = true;
  onTestFinished(({ task }) => {
    isInTest = false;
    const [violation] = takeViolations();
    if (violation === undefined || task.result?.errors?.some(({ name }) => name === violation.name)) return;
    if (task.result?.state !== "fail") showOutput();
    throw violation;
  });
});

// This runs before the test's programs are ended and their logs removed.
afterEach(({ task }) => {
  if (task.result?.state === "fail") showOutput();
});

// Unlike an `afterAll`, this also runs when one of the file's own has failed.
aroundAll(async (runFile) => {
  await runFile();
  const [violation] = takeViolations();
  if (violation !== undefined) throw violation;
});

afterAll(async () => {
  if (hasFailedHook(file)) showOutput();
  // The next file runs in the same process.
  vi.useRealTimers().restoreAllMocks().unstubAllEnvs();
  forgetIndexes();
  for (const end of endsOfFile.toReversed()) await end();
});

interface Task {
  readonly result?: { readonly errors?: readonly unknown[] | undefined } | undefined;
  readonly tasks?: readonly Task[];
}

function hasFailedHook({ tasks, result }: Task): boolean {
  return tasks !== undefined && ((result?.errors?.length ?? 0) > 0 || tasks.some(hasFailedHook));
}
