import { expect, it } from "vitest";
import { confirm } from "../../src/operator/desk/desk-command.ts";

it("without a terminal, a command shows its preview, and goes on only with --yes", async () => {
  const shown: string[] = [];
  const output = { progress: (words: string) => shown.push(words) } as never;
  const preview = { json: {}, words: "Pays 18 000.00" };
  await expect(confirm(output, {}, preview)).rejects.toThrow(/nothing was changed.*--yes/);
  expect(shown).toEqual([preview.words]);
  expect(await confirm(output, { yes: true }, preview)).toBe(true);
});
