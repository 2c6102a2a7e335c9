// `quorumbook freezes` and `unfreeze`: see docs/operate/halts.md.
import type { Command } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand, withTypedCommands } from "../../lib/typed-command.ts";
import { readCount } from "../lib/readers.ts";
import { type Context, type OnDesk, withApproval } from "./desk-command.ts";
import { printable } from "./format-report.ts";

export function freezeCommands(program: Command, onDesk: OnDesk): void {
  onDesk(program.command("freezes").description("list what is frozen because a rule failed"), list);
  onDesk(
    withApproval(program.command("unfreeze"))
      .description("release a freeze, after an upgrade has fixed the bug")
      .argument("<freeze>", "its number", readCount)
      .requiredOption("--reason <text>", "kept in the audit log"),
    unfreeze,
  );
}

async function list({ desk, output }: Context): Promise<void> {
  const answer = await desk.ask((commands) => commands.call("GET /api/admin/freezes", { query: {} }));
  const lines = answer.items.map(({ id, at, text }) => withTypedCommands(`${id}  ${at}  ${text}`));
  output.answer(answer, lines.length > 0 ? printable(lines) : "Nothing is frozen.");
}

async function unfreeze(
  { desk, output }: Context,
  id: number,
  { reason }: { reason: string },
): Promise<void> {
  const done = await desk.ask((commands, key) =>
    commands.call("POST /api/admin/freezes/:id/unfreeze", { params: { id }, body: { reason } }, key),
  );
  if (!done.changed)
    throw new CommandError(`there is no freeze ${id}. To list them, run: ${typedCommand("freezes")}`);
  output.answer(done, `Freeze ${id} is released. If it was about a match, check its prices and resume it.`);
}
