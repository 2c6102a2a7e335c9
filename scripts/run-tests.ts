// `npm test` and `npm run test:all`: runs the test groups one after another, and says what is left out.
// `--tag=NAME` stands for the files with that tag, and `--budgeted` for the long ones and those with a budget of random cases.
// `--rotation[=N]` stands for a slice of what the gate otherwise leaves out. Other arguments, such as `--changed=REV`, are passed to vitest.
// The last line is "N passed, N failed". It exits with 1 only after failures that a stall could explain.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CommandError, projectRoot, runCommand } from "@quorumbook/system/command";
import { EXIT_NO_SECOND_TRY } from "@quorumbook/test-support";
import { isUwsInstalled } from "@quorumbook/test-support/uws";
import { budgetedFiles } from "./run-tests/budgeted-files.ts";
import { judgeRun, type RunReport, type Verdict } from "./run-tests/judge-run.ts";
import { notePassed, passedEarlier, withoutPassed } from "./run-tests/passed-files.ts";
import { filesOfSlice, sliceOfCommit, SLICES } from "./run-tests/rotation.ts";
import { isLinux, isTag, taggedFiles, TAGS, testFiles } from "./run-tests/tags.ts";
import { isInstalled, optionalTests, type TestGroup, testGroups } from "./run-tests/test-groups.ts";

/** How many skipped tests or errors are listed. A filter skips hundreds. */
const SHOWN = 10;

const PLAIN_OUTPUT = [
  `--reporter=${join(import.meta.dirname, "run-tests/progress-reporter.ts")}`,
  "--silent=passed-only",
];

const path = process.env["PATH"] ?? "";

await runCommand("test", async () => {
  const all = process.argv.includes("--all");
  const passedOn = process.argv
    .slice(2)
    .filter((argument) => argument !== "--all")
    .flatMap(expanded);
  if (all) requirePrograms();
  const results: Verdict[] = [];
  const wanted = groupsToRun(all, passedOn);
  const groups = wanted.filter(({ project }) => project !== "uws" || isUwsInstalled());
  if (groups.length < wanted.length) {
    tell("not checked: uWebSockets.js is not installed; packages/node-server/README.md has the command");
    if (groups.length === 0) return 0;
  }
  for (const group of groups) results.push(await runGroup(group, passedOn, all));
  const passed = sum(results.map((verdict) => verdict.passed));
  const failed = sum(results.map((verdict) => verdict.failed));
  const skipped = results.flatMap((verdict) => verdict.skipped);
  for (const name of skipped.slice(0, SHOWN)) tell(`skipped: ${name}`);
  if (skipped.length > SHOWN) tell(`skipped: ${skipped.length} tests in all`);
  if (!all && passedOn.length === 0)
    tell(
      `left out: ${leftOut()}, the long unit files, the details of features, and most random cases; npm run test:all runs everything`,
    );
  if (!isLinux) tell("left out, because they need Linux: the smoke tests and a few unit files");
  const fatal = results.flatMap((verdict) => verdict.fatal);
  for (const error of fatal.slice(0, SHOWN)) tell(`no second try: ${error}`);
  const others = results.flatMap((verdict) => verdict.firstErrors).filter((error) => !fatal.includes(error));
  for (const error of others.slice(0, SHOWN)) tell(`first error: ${error}`);
  // A complete run fails if it skipped tests. Any run fails if it found none, unless a change has chosen them.
  const isEmpty = passed + failed === 0 && !passedOn.some((one) => one.startsWith("--changed"));
  const incomplete = (all && filtersOf(passedOn).length === 0 && skipped.length > 0) || isEmpty;
  if (incomplete)
    tell(passed + failed === 0 ? "no test was run" : "tests were skipped, so the run has failed");
  const failures = failed + (incomplete ? Math.max(1, skipped.length) : 0);
  tell(`${passed} passed, ${failures} failed`);
  if (fatal.length > 0 || incomplete) return EXIT_NO_SECOND_TRY;
  return failures === 0 ? 0 : 1;
});

/** Replaces an option that selects files with their paths. */
function expanded(argument: string): string[] {
  const [option, value] = argument.split("=");
  if (option === "--budgeted")
    return [...new Set([...budgetedFiles(projectRoot), ...taggedFiles(projectRoot, "long")])];
  if (option === "--tag") {
    if (value !== undefined && isTag(value)) return taggedFiles(projectRoot, value);
    throw new CommandError(`write --tag=NAME, with one of ${Object.keys(TAGS).join(", ")}`);
  }
  if (option !== "--rotation") return [argument];
  const slice = value === undefined ? sliceOfCommit(projectRoot) : Number(value);
  const files = filesOfSlice(testFiles(projectRoot), slice);
  if (files.length === 0) throw new CommandError(`--rotation takes a slice from 0 to ${SLICES - 1}`);
  tell(`--rotation=${slice}: ${files.join(" ")}`);
  return files;
}

function groupsToRun(all: boolean, passedOn: readonly string[]): readonly TestGroup[] {
  const wanted = passedOn.flatMap((argument, at) => {
    if (argument === "--project") return passedOn[at + 1] ?? [];
    return argument.startsWith("--project=") ? argument.slice("--project=".length) : [];
  });
  if (wanted.length > 0) return testGroups.filter(({ project }) => wanted.includes(project));
  return testGroups.filter(({ isQuick, isPure }) => all || (isQuick && (isLinux || isPure)));
}

/** The arguments other than --project: file names and title filters. */
function filtersOf(passedOn: readonly string[]): string[] {
  return passedOn.filter((one, at) => !one.startsWith("--project") && passedOn[at - 1] !== "--project");
}

/** Each group has its own vitest run, so that it does not slow the others. */
async function runGroup(
  { project, isPure }: TestGroup,
  passedOn: readonly string[],
  thorough: boolean,
): Promise<Verdict> {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-tests-"));
  try {
    const reportFile = join(folder, "report.json");
    const isPlain = !thorough && passedOn.length === 0;
    const child = spawn(
      process.execPath,
      [
        join(projectRoot, "node_modules/vitest/vitest.mjs"),
        "run",
        `--project=${project}`,
        ...(isPlain ? PLAIN_OUTPUT : ["--reporter=default"]),
        `--reporter=${join(import.meta.dirname, "run-tests/reporter.ts")}`,
        `--outputFile=${reportFile}`,
        "--passWithNoTests",
        ...withoutPassed(filtersOf(passedOn), passedEarlier(project)),
      ],
      {
        cwd: projectRoot,
        stdio: "inherit",
        env: {
          ...process.env,
          PASSED_FILES: undefined,
          ...(thorough && { QUORUMBOOK_THOROUGH: "1" }),
          ...(isPlain && { WITHOUT_LONG_FILES: "1" }),
        },
      },
    );
    const end = (signal: NodeJS.Signals) => {
      child.kill(signal);
    };
    for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, end);
    const [code, signal] = (await once(child, "exit")) as [number | null, NodeJS.Signals | null];
    for (const one of ["SIGINT", "SIGTERM"] as const) process.off(one, end);
    if (signal !== null)
      throw new CommandError(`the ${project} tests were ended by ${signal}`, EXIT_NO_SECOND_TRY);
    const report = existsSync(reportFile)
      ? (JSON.parse(readFileSync(reportFile, "utf8")) as RunReport)
      : undefined;
    const verdict = judgeRun(report, code ?? 1, !isPure);
    notePassed(project, verdict.passedFiles);
    return verdict;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function requirePrograms(): void {
  if (!isLinux) throw new CommandError("the tests with real processes need Linux. Here, run npm test");
  const missing = [...testGroups, ...optionalTests].filter(
    ({ needs }) => needs && !isInstalled(needs.programs, path),
  );
  if (missing.length === 0) return;
  const names = missing.map(({ needs, what }) => `${needs?.name} (for ${what})`).join(", ");
  throw new CommandError(`with --all nothing may be left out, but this machine lacks ${names}`);
}

function leftOut(): string {
  return testGroups
    .filter(({ isQuick }) => !isQuick)
    .map(({ project, what }) => `${project} tests (${what})`)
    .join(", ");
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

function tell(line: string): void {
  process.stdout.write(`${line}\n`);
}
