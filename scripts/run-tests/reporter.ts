// A reporter for vitest. Its own JSON lacks the types of errors, those of nested hooks, and those that no test caught.
import { writeFileSync } from "node:fs";
import type { Reporter, SerializedError, TestModule, Vitest } from "vitest/node";
import type { Failure, FileReport, RunReport } from "./judge-run.ts";

export default class RunReporter implements Reporter {
  #outputFile = "";

  onInit({ config }: Vitest): void {
    this.#outputFile = config.outputFile as string;
  }

  onTestRunEnd(files: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const report: RunReport = {
      files: files.map(reportOf),
      unhandled: unhandled.map((error) => {
        const file = files.find(({ moduleId }) => moduleId === error["VITEST_TEST_PATH"]);
        return {
          ...failureOf(`unhandled during ${file?.relativeModuleId ?? "the run"}`, error),
          file: file?.relativeModuleId,
          stack: error.stack ?? "",
        };
      }),
    };
    writeFileSync(this.#outputFile, JSON.stringify(report));
  }
}

function reportOf(file: TestModule): FileReport {
  const path = file.relativeModuleId;
  const tests = [...file.children.allTests()].map((test) => ({ title: test.fullName, ...test.result() }));
  const inState = (...states: string[]) => tests.filter(({ state }) => states.includes(state));
  const ofHooks = [...file.children.allSuites(), file].flatMap((suite) => suite.errors());
  return {
    path,
    passed: inState("passed").length,
    failed: inState("failed").length,
    skipped: inState("skipped", "pending").map(({ title }) => title),
    failures: [
      ...inState("failed").flatMap(({ title, errors = [] }) =>
        errors.map((error) => failureOf(`${path} > ${title}`, error)),
      ),
      ...ofHooks.map((error) => failureOf(path, error)),
    ],
  };
}

function failureOf(where: string, { name = "Error", message }: SerializedError): Failure {
  // A test may throw anything.
  return { where, name, message: message ?? "" };
}
