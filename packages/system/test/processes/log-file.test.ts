import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { lastLine, LOG_BYTES_MAX, openLog, rotateLog } from "../../src/processes/log-file.ts";

function openedLog() {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-log-"));
  const file = join(folder, "node1.log");
  const child = openLog(file)!;
  onTestFinished(() => {
    closeSync(child);
    rmSync(folder, { recursive: true });
  });
  truncateSync(file, LOG_BYTES_MAX);
  return { file, write: (line: string) => writeSync(child, line) };
}

it("a log is rotated under a child that keeps it open", () => {
  const { file, write } = openedLog();
  rotateLog(file);
  write("\nold\n");
  rotateLog(file);
  write("new\n");
  expect([statSync(`${file}.1`).size, lastLine(`${file}.1`)]).toEqual([LOG_BYTES_MAX + 5, "old"]);
  expect(readFileSync(file, "utf8")).toBe("new\n");
});

it("a log keeps its bound if its copy fails, and a log that cannot be opened stops nothing", () => {
  const { file, write } = openedLog();
  mkdirSync(`${file}.1`);
  write("old\n");
  rotateLog(file);
  expect(statSync(file).size).toBe(0);
  expect([openLog(join(file, "below-a-file")), lastLine(`${file}.1`)]).toEqual([undefined, ""]);
});

it("the last words of a server are its error's code and message, without the JSON around them", () => {
  const { file, write } = openedLog();
  write(
    `\n${JSON.stringify({ level: 60, err: { stack: "x".repeat(600), code: "EIO", message: "the disk fails" } })}\n`,
  );
  expect(lastLine(file)).toBe("EIO: the disk fails");
});
