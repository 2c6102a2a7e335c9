// `quorumbook rules`: the book's currency, welcome gift and default pricing.
import { type Command, InvalidArgumentError } from "commander";
import { warnOfZone } from "../lib/warn-of-zone.ts";
import { adoptRules } from "./adopt-rules.ts";
import { type Context, type OnDesk, withApproval } from "./desk-command.ts";

export function rulesCommands(program: Command, onDesk: OnDesk): void {
  const rules = program
    .command("rules")
    .description("show or change the welcome gift and the default pricing");
  onDesk(
    rules.command("show", { isDefault: true }).description("show the rules"),
    async ({ desk, output }) => {
      const shown = await desk.ask((commands) => commands.rules());
      warnOfZone(shown.timeZone, output);
      output.answer(shown, JSON.stringify(shown, undefined, 2));
    },
  );
  onDesk(
    withApproval(rules.command("set"))
      .description("replace the rules that the JSON names, such as welcome, pricing, payments or table")
      .argument("<json>", `amounts in minor units, such as '{"welcome": {"amount": 500}}'`, readObject)
      .requiredOption("--reason <text>", "kept in the audit log"),
    setRules,
  );
  onDesk(
    withApproval(rules.command("adopt"))
      .description("turn on the recommended rules that this book lacks, after a preview")
      .argument("[rules...]", "only these, as check names them")
      .option("--dry-run", "show the preview and change nothing")
      .option("-y, --yes", "do not ask after the preview; a script needs this"),
    adoptRules,
  );
}

function readObject(text: string): object {
  try {
    return { ...(JSON.parse(text) as object) };
  } catch {
    throw new InvalidArgumentError('Must be JSON such as {"shareBp": 2500}.');
  }
}

async function setRules(
  { desk, output }: Context,
  change: object,
  { reason }: { reason: string },
): Promise<void> {
  const rules = await desk.ask((commands, key) => commands.setRules({ ...change, reason }, key));
  output.answer(rules, JSON.stringify(rules, undefined, 2));
}
