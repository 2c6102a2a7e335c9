import { lackingRules } from "@quorumbook/betting-core/internal";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import type { Connection } from "./connection.ts";

/** The last paragraph of `raise-version`. The raise has succeeded by then, so a failure here is no error. */
export async function adviceOnRules(api: Connection): Promise<string> {
  try {
    const lacking = lackingRules(await api.ask((commands) => commands.rules()));
    if (lacking.length === 0) return "";
    return [
      "\n\nThis book lacks these recommended rules:",
      ...lacking.map(({ name, prevents }) => `  ${name} ${prevents}`),
      `None turns on by itself. To preview and adopt them, run: ${typedCommand("rules adopt")}`,
    ].join("\n");
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return `\n\nThe rules could not be read. ${typedCommand("check")} names the recommended ones that the book lacks.`;
  }
}
