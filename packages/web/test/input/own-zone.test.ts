import { readSourceFile } from "@quorumbook/sources";
import { expect, test } from "vitest";
import { ownZone } from "../../src/input/own-zone.ts";

test.each([
  ["Etc/Unknown", "15:00"],
  ["Europe/Rome", "13:00"],
])("a browser that reports %s reads a start at 15:00 as %s UTC", async (reported, time) => {
  const file = await readSourceFile("Date,Time,Home,Away\n2030-08-17,15:00,Hill,Vale", {
    zone: ownZone(reported),
  });
  expect(file.matches[0]?.start?.at).toBe(Date.parse(`2030-08-17T${time}Z`));
});
