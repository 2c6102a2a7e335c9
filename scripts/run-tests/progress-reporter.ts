// What a plain `npm test` shows: a line for each tenth of the files, and then vitest's own report of the failures.
import { DefaultReporter, type TestModule, type TestSpecification } from "vitest/node";

const LINES = 10;

export default class ProgressReporter extends DefaultReporter {
  #files = 0;
  #ended = 0;

  constructor() {
    super({ summary: false });
  }

  override onTestRunStart(files: readonly TestSpecification[]): void {
    super.onTestRunStart(files);
    this.#files = files.length;
  }

  override printTestModule(file: TestModule): void {
    if (file.state() === "failed") this.log(` failed: ${file.relativeModuleId}`);
    const lineOf = (ended: number): number => Math.floor((ended * LINES) / this.#files);
    if (lineOf(this.#ended++) < lineOf(this.#ended))
      this.log(
        ` ${file.project.name}: ${this.#ended} of ${this.#files} files, after ${Math.round(process.uptime())} s`,
      );
  }
}
