import { expect, it } from "vitest";
import { mailJudge } from "../../src/check/mail-findings.ts";

it("tries a working mail server every quarter of an hour, and a failing one every minute", async () => {
  const verdicts = [undefined, "Invalid login", undefined];
  let minute = 0;
  const judge = mailJudge({ verify: async () => verdicts.shift() }, () => (minute * 60_000) as never);
  const problemsAt = async (at: number) => ((minute = at), (await judge()).map(({ text }) => text));
  expect(await problemsAt(0)).toEqual([]);
  expect(await problemsAt(14)).toEqual([]);
  expect(await problemsAt(15)).toEqual([expect.stringContaining("Invalid login")]);
  expect(await problemsAt(15.5)).toHaveLength(1);
  expect(await problemsAt(16)).toEqual([]);
});
