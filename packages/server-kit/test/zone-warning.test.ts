import { expect, test } from "vitest";
import { zoneWarning } from "../src/text/zone-warning.ts";

test("an ambiguous name gets a warning with the zone that is used", () => {
  expect(zoneWarning("BST")).toContain("is read as Asia/Dhaka");
  expect(zoneWarning("est")).toContain("is read as America/Panama");
});

test.each(["UTC", "GMT", "CET", "Europe/London", "+01:00", "XYT", undefined])("%s gets none", (name) => {
  expect(zoneWarning(name)).toBeUndefined();
});
