// `quorumbook rules adopt`: turns on the recommended rules that the book lacks.
import {
  adoptionOf,
  type LackingRule,
  lackingRules,
  RECOMMENDED_RULES,
} from "@quorumbook/betting-core/internal";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { confirm, type Context, type PreviewOptions } from "./desk-command.ts";

/** @param names none stands for all */
export async function adoptRules(
  { desk, output }: Context,
  names: readonly string[],
  options: PreviewOptions,
): Promise<void> {
  const unknown = names.find((typed) => !RECOMMENDED_RULES.some(({ name }) => name === typed));
  if (unknown !== undefined)
    throw new CommandError(
      `"${unknown}" is not a recommended rule. These are: ${namesOf(RECOMMENDED_RULES)}`,
    );
  const rules = await desk.ask((commands) =>
    commands.call("GET /api/rules", { query: { consistency: "linearizable" } }),
  );
  const chosen = lackingRules(rules).filter(({ name }) => names.length === 0 || names.includes(name));
  if (chosen.length === 0) {
    output.answer(rules, "This book has nothing to adopt.");
    return;
  }
  const change = adoptionOf(chosen);
  const words = [
    "These rules would be turned on:",
    ...chosen.map(previewOf),
    ...(chosen.length > 1 ? [`To adopt only some, name them: ${typedCommand("rules adopt NAME NAME")}`] : []),
  ].join("\n");
  if (!(await confirm(output, options, { json: change, words }))) return;
  const adopted = await desk.ask((commands, key) => commands.setRules(change, key));
  output.answer(adopted, `The book has adopted ${namesOf(chosen)}.`);
}

function previewOf({ name, does, caution }: LackingRule): string {
  return `  ${name}: ${does}${caution === undefined ? "" : `\n    Take care: ${caution}`}`;
}

function namesOf(rules: readonly { readonly name: string }[]): string {
  return rules.map(({ name }) => name).join(", ");
}
