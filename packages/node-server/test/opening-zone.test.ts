import { expect, test } from "vitest";
import { readOpening } from "../src/features/house/opening.ts";

test("a new book does not open with an ambiguous zone", () => {
  const faultOf = (timeZone: string) =>
    readOpening(
      { QUORUMBOOK_RULES: JSON.stringify({ timeZone }) },
      { secondPerson: [], staffPasskeys: false },
    ).openingFault;
  expect(faultOf("BST")?.message).toContain("must name a place");
  expect(faultOf("Singapore")).toBeUndefined();
});
