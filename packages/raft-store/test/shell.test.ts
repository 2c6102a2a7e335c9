import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { shellWord, withVariables } from "../src/platform/shell.ts";

test.each(["data", "my book", "it's", '$HOME `id` "x" \\ ! ~ *', ""])(
  "a POSIX shell reads %j back",
  (text) => {
    const command = withVariables(
      { VALUE: text },
      `sh -c 'printf "%s|%s" "$VALUE" "$1"' sh ${shellWord(text, "linux")}`,
      "linux",
    );
    expect(execFileSync("sh", ["-c", command], { encoding: "utf8" })).toBe(`${text}|${text}`);
  },
);

test("Windows gets PowerShell's form", () => {
  expect(withVariables({ PORT: "9000", QUORUMBOOK_DATA: "C:\\Sam's $book" }, "npm start", "win32")).toBe(
    "$env:PORT='9000'; $env:QUORUMBOOK_DATA='C:\\Sam''s $book'; npm start",
  );
  expect(["C:\\books\\data", "my book"].map((text) => shellWord(text, "win32"))).toEqual([
    "C:\\books\\data",
    "'my book'",
  ]);
});
