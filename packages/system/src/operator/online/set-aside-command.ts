// The operator's decision about an entry that no node can apply, where the nodes cannot make it by themselves.
import type { Command } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import type { Connection } from "./connection.ts";

interface Halt {
  readonly index: number;
  readonly release: string;
  readonly error: string;
  readonly obstacles: readonly string[];
  readonly missing: readonly string[];
}

const HELP = `
If a bug keeps every node from applying an entry, they quarantine it automatically: its request is refused, what it worked on
is frozen, and the cluster resumes. They wait for you if a member is unreachable, if one had the entry before a restart or an
upgrade, after 300 such entries in an hour, and always on NATS.

Without --accept-risk, the command says why they wait and what you risk, and changes nothing. It refuses if any member is
known to have passed the entry. docs/operate/halts.md has the procedure.`;

export function setAsideCommand(program: Command, shell: Shell): void {
  shell
    .repair(
      program
        .command("set-aside")
        .description("quarantine the entry that the nodes cannot apply, so that the cluster resumes")
        .argument("[index]", "the entry, as this command or check names it", readCount)
        .option("--accept-risk", "do it, although writes acknowledged from that entry on may be lost"),
    )
    .addHelpText("after", HELP)
    .action(async (index: number | undefined, options: { readonly acceptRisk?: true }, command) => {
      const { api, output } = shell.of(command);
      if (index !== undefined && options.acceptRisk === true) {
        await api.ask((commands) => commands.call("POST /api/cluster/set-aside", { body: { index } }));
        output.answer(
          { index, setAside: true },
          `Entry ${index} is quarantined, and the cluster resumes. ${typedCommand("check")} says what is frozen.`,
        );
        return;
      }
      const { nodeId, halt } = await api.ask((commands) =>
        commands.call("GET /api/cluster/halt", { query: {} }),
      );
      if (halt === null) {
        await refuseIfOthersWait(api, nodeId);
        output.answer({ halt }, "No entry waits for a decision.");
        return;
      }
      output.answer({ halt }, describe(halt));
      throw new CommandError(
        `nothing was changed. To quarantine it, run ${typedCommand(`set-aside ${halt.index} --accept-risk`)}`,
      );
    });
}

async function refuseIfOthersWait(api: Connection, answering: string): Promise<void> {
  const { nodes } = await api.cluster();
  const other = nodes.find(({ reachable, haltedAt }) => reachable && haltedAt !== undefined);
  if (other?.haltedAt === undefined) return;
  const index = other.haltedAt;
  // A halted node reports no open decision only if its entry stands.
  const stands = nodes.some(
    ({ nodeId, haltedAt, appliedIndex }) =>
      (appliedIndex ?? 0) >= index || (nodeId === answering && haltedAt === index),
  );
  if (stands)
    throw new CommandError(
      `${other.nodeId} is halted at entry ${index}, which has been applied before and cannot be quarantined. ${typedCommand("check")} says which release to install`,
    );
  throw new CommandError(
    `${other.nodeId} waits at entry ${other.haltedAt}, but ${answering} has responded. Retry, or name the address of ${other.nodeId} with --url`,
  );
}

function describe({ index, release, error, obstacles, missing }: Halt): string {
  const absent = missing.join(", ");
  return [
    `Release ${release} cannot apply entry ${index}: ${error}`,
    "",
    ...(obstacles.length === 0
      ? ["The nodes agree, and are about to quarantine it automatically."]
      : ["The nodes do not quarantine it automatically, because", ...obstacles.map((why) => `  - ${why}`)]),
    "",
    "The risk: a node may have applied this entry and later ones, and acknowledged them. If you quarantine the entry, its request",
    "is refused after all, and the later ones may end differently. A customer may then hold a bet that the book does not have.",
    ...(missing.length > 0
      ? [`It is safer to start ${absent} first. If you cannot, make sure that ${absent} takes no requests.`]
      : []),
    "If the entry failed right after an upgrade, install the earlier release again instead. The nodes then resume automatically.",
  ].join("\n");
}
