// `quorumbook login` and `logout`. The page confirms a login, so it works with a passkey.
import { randomBytes } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { terminalCode } from "@quorumbook/auth-server";
import type { Command } from "commander";
import { parseDomain } from "../../config/domain.ts";
import { CommandError } from "../../lib/command-error.ts";
import { readUrl } from "../lib/readers.ts";
import { DEFAULT_URL, entryPointFrom } from "../online/entry-point.ts";
import { SavedLogin, loginFolderFrom } from "../online/saved-login.ts";
import type { Shell } from "../shell.ts";

const WAIT_MINUTES = 10;
const ASK_EVERY_MS = 1_000;

export function loginCommands(program: Command, shell: Shell): void {
  const { env } = shell;
  const add = (name: string, description: string) =>
    shell
      .local(program.command(name).description(description))
      .option("--url <address>", `the gateway (default: ${DEFAULT_URL})`, readUrl);
  const loginAt = (url: URL): SavedLogin => {
    const folder = loginFolderFrom(env);
    if (folder === undefined)
      throw new CommandError("there is no folder for the login. Set HOME or XDG_CONFIG_HOME");
    return new SavedLogin(url, folder);
  };

  add("login", "sign in for up to a day, by a code that you confirm on the page").action(
    async ({ url = entryPointFrom(env) }: { readonly url?: URL }, command) => {
      const { output } = shell.of(command);
      const login = loginAt(url);
      const secret = randomBytes(32).toString("base64url");
      let user = await login.claim(secret);
      output.progress(`Open ${pageOf(url, env)}/login/terminal and enter the code ${terminalCode(secret)}`);
      for (
        const last = Date.now() + WAIT_MINUTES * 60_000;
        user === undefined;
        user = await login.claim(secret)
      ) {
        if (Date.now() > last)
          throw new CommandError(`nobody confirmed the code within ${WAIT_MINUTES} minutes`);
        await pause(ASK_EVERY_MS);
      }
      const hint =
        user.role === "bettor" ? " Where staff need a passkey, add one on the page, and log in again." : "";
      const lasts = "for up to a day. With real money, an idle session ends sooner.";
      output.answer(user, `Signed in as ${user.username} (${user.role}) ${lasts}${hint}`);
    },
  );

  add("logout", "end that login").action(
    async ({ url = entryPointFrom(env) }: { readonly url?: URL }, command) => {
      await loginAt(url).end();
      shell.of(command).output.answer({ url: url.origin }, `Nobody is signed in to ${url.origin} here.`);
    },
  );
}

/** Passkeys work only under the book's own name, and never under an IP address. */
function pageOf(url: URL, env: Shell["env"]): string {
  if (url.hostname !== "127.0.0.1") return url.origin;
  const own = parseDomain(env["QUORUMBOOK_DOMAIN"] ?? "")?.origin ?? env["QUORUMBOOK_ORIGIN"];
  return own || url.origin.replace("127.0.0.1", "localhost");
}
