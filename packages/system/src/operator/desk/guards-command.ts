// `quorumbook guards`: see docs/operate/settings.md.
import { setTimeout as sleep } from "node:timers/promises";
import type { Guards } from "@quorumbook/betting-core";
import { changedGuards, weakerGuards } from "@quorumbook/betting-core/internal";
import { GUARDED_ACTIONS, type GuardedAction, GUARDS_PATH } from "@quorumbook/node-server/operations";
import { type Command, InvalidArgumentError, Option } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { askHere } from "./ask-here.ts";
import { contextOf, withApproval } from "./desk-command.ts";

interface Options {
  readonly secondAdmin?: GuardedAction[];
  readonly passkeys?: "on" | "off";
  readonly cashOutGains?: number | "default";
  readonly reason?: string;
  readonly here?: true;
}

type Change = ReturnType<typeof changeOf>;
/** Makes the change, if there is one, and returns the guards. */
type Ask = (body?: Change & { readonly reason: string }) => Promise<Guards>;

/** Within this time, a machine with stricter settings has tightened a guard again. */
const OTHERS_MS = 1_000;

export function guardsCommand(program: Command, shell: Shell): void {
  const command = withApproval(program.command("guards"))
    .description("show or change what protects the book from its own staff, on all machines")
    .option("--second-admin <actions>", `all, none, or any of ${GUARDED_ACTIONS.join()}`, readActions)
    .addOption(new Option("--passkeys <state>", "whether staff need a passkey").choices(["on", "off"]))
    .option(
      "--cash-out-gains <amount>",
      "what all cash-outs may gain before their results, in minor units; or default",
      (text) => (text === "default" ? text : readCount(text)),
    )
    .option("--reason <text>", "kept in the audit log")
    .option("--here", "through a node on this machine, without an account or a second admin");
  shell.online(command, "an admin").action(async (options: Options) => {
    const { reason, here } = options;
    const change = changeOf(options);
    const isChange = Object.keys(change).length > 0;
    if (isChange && reason === undefined) throw new CommandError("a change needs --reason");
    const ask: Ask = here
      ? (body) => askHere(shell.env, GUARDS_PATH, body, "the guards are not known")
      : await askAsAdmin(shell, command);
    const guards = isChange && reason !== undefined ? await apply(ask, change, reason) : await ask();
    shell.of(command).output.answer(guards, describe(guards));
    if (weakerGuards(changedGuards(guards, change), guards).length > 0)
      throw new CommandError(
        "the settings of another server keep a guard stricter. The audit log names it. Remove the variable there, restart it, and retry",
      );
  });
}

async function askAsAdmin(shell: Shell, command: Command): Promise<Ask> {
  const { desk } = await contextOf(shell, command);
  return (body) =>
    desk.ask((commands, key) =>
      body === undefined
        ? commands.call("GET /api/admin/guards", { query: { consistency: "linearizable" } })
        : commands.call("PUT /api/admin/guards", { body }, key),
    );
}

async function apply(ask: Ask, change: Change, reason: string): Promise<Guards> {
  const before = await ask();
  const after = await ask({ ...change, reason });
  // Turning passkeys on may have ended the caller's own rights.
  const mayAskAgain = before.staffPasskeys || !after.staffPasskeys;
  if (weakerGuards(after, before).length === 0 || !mayAskAgain) return after;
  await sleep(OTHERS_MS);
  return await ask();
}

function changeOf({ secondAdmin, passkeys, cashOutGains }: Options) {
  return {
    ...(secondAdmin && { secondPerson: secondAdmin }),
    ...(passkeys && { staffPasskeys: passkeys === "on" }),
    ...(cashOutGains !== undefined && { saleGainMax: cashOutGains === "default" ? null : cashOutGains }),
  };
}

function readActions(text: string): GuardedAction[] {
  if (text === "none") return [];
  if (text === "all") return [...GUARDED_ACTIONS];
  const words = new Set(text.split(",").map((word) => word.trim()));
  const actions = GUARDED_ACTIONS.filter((action) => words.has(action));
  if (actions.length === words.size) return actions;
  throw new InvalidArgumentError(`Must be all, none, or any of ${GUARDED_ACTIONS.join()}.`);
}

function describe({ secondPerson, staffPasskeys, saleGainMax }: Guards): string {
  return [
    `second admin:    ${secondPerson.join() || "none"}`,
    `passkeys:        ${staffPasskeys ? "on" : "off"}`,
    `cash-out gains:  ${saleGainMax ?? "default"}`,
  ].join("\n");
}
