// `quorumbook invite`: a link that opens accounts.
import type { Command } from "commander";
import { qrCode } from "../../lib/qr-code.ts";
import { readCount } from "../lib/readers.ts";
import type { Context, OnDesk } from "./desk-command.ts";
import { readTime } from "./typed-values.ts";

export function inviteCommand(program: Command, onDesk: OnDesk): void {
  onDesk(
    program
      .command("invite")
      .description("create an invitation, and print its link once")
      .option("--uses <number>", "how many accounts it opens", readCount, 1)
      .option("--expires-at <time>", "default: in 30 days", readTime),
    async ({ desk, output }: Context, { uses, expiresAt }: { uses: number; expiresAt?: string }) => {
      const made = await desk.ask((commands) =>
        commands.doors.invite({ uses, ...(expiresAt && { expiresAt }) }),
      );
      const isPath = made.url.startsWith("/");
      output.progress(isPath ? "Put the book's address in front of this path." : qrCode(made.url).join("\n"));
      output.answer(made, made.url);
    },
  );
}
