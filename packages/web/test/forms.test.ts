// A new form that changes stored settings must be in the table that two admins go through.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { FORMS, NO_FORMS } from "./browser/support/forms.ts";

const SOURCE = join(import.meta.dirname, "../src");
const SAVES =
  /<(?:Edit|Rules)(?:Button|Dialog)\b|\.call\(\s*"(?:PUT|PATCH) |\b(?:setRules|setCustomerTerms|changeSite|changeUser|reschedule|importFixtures|changeMatch|editOf)\(/;

test("each file that saves settings is a form of the table, or says why it is none", () => {
  const saving = globSync("**/*.{ts,tsx}", { cwd: SOURCE })
    .filter((file) => !file.endsWith("edit.ts"))
    .filter((file) => SAVES.test(readFileSync(join(SOURCE, file), "utf8")))
    .map((file) => file.replaceAll("\\", "/"));
  const listed = [...FORMS.map(({ source }) => source), ...Object.keys(NO_FORMS)];
  expect(saving.toSorted()).toEqual(listed.toSorted());
});
