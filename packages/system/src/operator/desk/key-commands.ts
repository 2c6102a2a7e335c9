// `quorumbook keys`: long-lived keys for feeds and bots.
import { type Command, Option } from "commander";
import { table } from "../../lib/table.ts";
import { userIdOf } from "./user-id-of.ts";
import type { Context, OnDesk } from "./desk-command.ts";
import { readTime } from "./typed-values.ts";

const SCOPES = ["prices", "results", "bets", "read", "feed", "cashier", "breaks", "games"] as const;

interface KeyOptions {
  readonly scope: (typeof SCOPES)[number];
  readonly expiresAt?: string;
  readonly user?: string;
}

export function keyCommands(program: Command, onDesk: OnDesk): void {
  const keys = program.command("keys").description("create, list and revoke API keys for feeds and bots");
  onDesk(keys.command("list", { isDefault: true }).description("list the API keys and their use"), listKeys);
  onDesk(
    keys
      .command("create")
      .description("create an API key and print it once")
      .argument("<name>", "the program that uses it")
      .addOption(new Option("--scope <scope>", "what it may do").choices(SCOPES).makeOptionMandatory())
      .option("--expires-at <time>", "default: in 90 days", readTime)
      .option("--user <name>", "your own name; a customer creates their keys on their account page"),
    createKey,
  );
  onDesk(
    keys.command("end").description("revoke an API key now").argument("<id>", "as the list shows it"),
    endKey,
  );
}

async function listKeys({ desk, output }: Context): Promise<void> {
  const items = await desk.list((commands, cursor) => commands.keys(cursor));
  const rows = items.map((key) => [
    key.id,
    key.name,
    key.scope,
    key.username,
    `${key.expiresAt}${noteOn(Date.parse(key.expiresAt) - Date.now())}`,
    String(key.uses),
  ]);
  output.answer({ items }, table([["id", "name", "scope", "user", "expires", "uses"], ...rows]));
}

function noteOn(msLeft: number): string {
  if (msLeft <= 0) return " (has ended)";
  return msLeft <= 14 * 86_400_000 ? " (ends soon)" : "";
}

async function createKey(
  { desk, output }: Context,
  name: string,
  { scope, expiresAt, user }: KeyOptions,
): Promise<void> {
  const wanted = {
    name,
    scope,
    ...(expiresAt && { expiresAt }),
    ...(user && { userId: await userIdOf(desk, user) }),
  };
  const created = await desk.ask((commands) => commands.createKey(wanted));
  output.progress(`Key ${created.id} expires at ${created.expiresAt}. Store it now: it is shown only once.`);
  output.answer(created, created.key);
}

async function endKey({ desk, output }: Context, id: string): Promise<void> {
  await desk.ask((commands) => commands.endKey(id));
  output.answer({ id, ended: true }, `Key ${id} is revoked.`);
}
