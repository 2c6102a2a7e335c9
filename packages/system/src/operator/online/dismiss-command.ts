// `quorumbook dismiss`. Unlike `check`, it needs an admin's login, because it changes what everybody sees.
import type { Command } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import type { Shell } from "../shell.ts";

export function dismissCommand(program: Command, shell: Shell): void {
  shell
    .online(program.command("dismiss").description("hide advice from the health report"), "an admin")
    .argument("<names...>", "as check gives them, such as no-alarm")
    .option("--undo", "show that advice again")
    .action(async (names: readonly string[], { undo }: { readonly undo?: true }, command) => {
      const { api, output } = shell.of(command);
      const check = await api.ask((commands) => commands.call("GET /api/cluster/check", { query: {} }));
      // The dismissals are stored as a whole, so those that a partial list lacks would be forgotten.
      if (check.items.some(({ kind }) => kind === "book-unchecked"))
        throw new CommandError(
          "this node has not caught up, so its list lacks some advice. Try again in a moment",
        );
      const advice = check.items.filter(({ isDismissed }) => isDismissed !== undefined);
      const kinds = advice.map(({ kind }) => kind);
      const unknown = names.find((name) => !kinds.includes(name));
      if (unknown !== undefined)
        throw new CommandError(
          `the list has no advice called "${unknown}". It has ${kinds.join(", ") || "none"}`,
        );
      const dismissedAdvice = advice
        .filter(({ kind, isDismissed }) => (names.includes(kind) ? undo !== true : isDismissed))
        .map(({ id }) => id);
      await api.ask((commands) => commands.call("PUT /api/auth/site", { body: { dismissedAdvice } }));
      output.answer({ dismissedAdvice }, `The list now ${undo ? "shows" : "hides"} ${names.join(", ")}.`);
    });
}
