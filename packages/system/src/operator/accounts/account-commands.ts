import { type Command, Option } from "commander";
import {
  createAdmin,
  readStoreConfig,
  replaceKeysNow,
  ROTATION_LEAD,
  rotateKeys,
  describeRotation,
} from "@quorumbook/auth-server";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";

const WHERE =
  "\nRuns where auth-server runs, with its QUORUMBOOK_AUTH_DATA and DATABASE_URL; the server may run meanwhile.";

export function accountCommands(program: Command, shell: Shell): void {
  shell
    .local(
      program
        .command("create-admin")
        .description("create an admin with a random password, printed once")
        .argument("<name>", "3 to 32 of A-Z a-z 0-9 . _ -")
        .addHelpText("after", `${WHERE} QUORUMBOOK_PASSWORD, where set, is the password.`),
    )
    .action(async (name: string, _, command) => {
      const { output } = shell.of(command);
      const given = shell.env["QUORUMBOOK_PASSWORD"] || undefined;
      const made = await createAdmin(readStoreConfig(shell.env), name, given);
      const words =
        given === undefined ? `made ${made.username}, password ${made.password}` : `made ${made.username}`;
      output.answer(made, words);
    });

  shell
    .local(
      program
        .command("rotate-keys")
        .description("create a new signing key; a running server picks it up automatically")
        .option("--lead <seconds>", "how long it is published before it signs", readCount, ROTATION_LEAD)
        .addOption(
          new Option(
            "--now",
            "after a leak: use the new key at once, and revoke all other keys and their tokens",
          ).conflicts("lead"),
        )
        .addHelpText("after", WHERE),
    )
    .action(async ({ lead, now }: { readonly lead: number; readonly now?: true }, command) => {
      const { output } = shell.of(command);
      const config = readStoreConfig(shell.env);
      const made = now ? await replaceKeysNow(config) : await rotateKeys(config, lead);
      output.answer(made, describeRotation(made));
    });
}
