import { expect, test } from "vitest";
import { findDate } from "../src/text/find-date.ts";

test.each(["March 22,2025", "Mar 22nd, 2025", "22 March,2025"])("%s is a date", (text) => {
  expect(findDate(text)).toMatchObject({ year: 2025, month: 3, day: 22, rest: "" });
});
