import { CommandError } from "../lib/command-error.ts";
import { ownCommand, parseOptions } from "../lib/options.ts";
import { fittedTable } from "../lib/table.ts";
import { typedCommand, withTypedCommands } from "../lib/typed-command.ts";
import { chooseTargets, type Target } from "./choose-targets.ts";
import { ControlClient } from "./control-client.ts";
import { type NodeStatus } from "./node-status.ts";
import { readDataDir } from "../config/settings.ts";
import { isClusterFolder } from "../data-folder/data-folder.ts";
import { findBook } from "../data-folder/find-book.ts";
import { shrink } from "./shrink-command.ts";
import { type NodeAction, nodeActions } from "../supervisor/supervisor.ts";
import { shownHelp } from "../lib/help/shown-help.ts";
import { suggestCommand } from "../lib/help/suggest-command.ts";

const command = () =>
  ownCommand("cluster", typedCommand("cluster COMMAND"))
    .description("Shows, breaks and repairs the nodes of the system that runs on this machine.")
    .arguments("[command] [nodes...]")
    .option("--json", "print one JSON document")
    .option("--data <folder>", "the data folder of another book, such as a room or a demo")
    .option("--voter", "for join: the new node votes")
    .option("--backup <place>", "for shrink: a folder, s3://bucket/prefix or none; a terminal asks for it")
    .addHelpText("after", COMMANDS);

const COMMANDS = `
Commands:
  status            a table of the nodes
  kill NODE…        SIGKILL; the node stays down until it is restarted
  pause NODE…       SIGSTOP
  resume NODE…      SIGCONT
  restart NODE…     starts dead and paused nodes together, then restarts running ones one by one
  join              starts one more node: a learner, which serves readers, or a voter
  shrink            removes all nodes but node1, so that the book is one process from its next start on

restart does not check for a quorum. If one of three nodes is down and you restart a second, writes stop until one
of them is back.

NODE is a node's id as status shows it, a NATS server (nats1, …), "leader", or "all" for this machine's game nodes.
For a member on another machine, it only says where to go. A folder's name, such as node1, also works. If that is
another member's id too, a terminal asks, and a script gets this machine's node and a warning.
The system is found by its data folder, QUORUMBOOK_DATA (./data unless set). Where there is no such book, status shows a running room or demo.`;

/** `quorumbook cluster`. Documents go to `out`, everything for people to `tell`. */
export async function clusterCommand(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  out: (text: string) => void,
  tell: (text: string) => void,
): Promise<number> {
  const parser = command();
  const options = parseOptions(parser, argv, out);
  if (options === undefined) return 0;
  const [verb, ...targets] = parser.args;
  if (verb === undefined) throw new CommandError(`a command is missing\n${shownHelp(COMMANDS)}`);
  const action = nodeActions.find((one) => one === verb);
  const verbs = ["status", "join", "shrink", ...nodeActions];
  if (!verbs.includes(verb))
    throw new CommandError(`unknown command "${verb}"; see --help ${suggestCommand(verb, verbs)}`.trim());
  if (action === undefined && targets.length > 0) {
    throw new CommandError(`too many arguments: ${parser.args.join(" ")}; see --help`);
  }

  const named = options.get("data");
  if (verb === "shrink" && named !== undefined)
    throw new CommandError(
      "shrink changes the settings of the book in this folder, so it does not take --data",
    );
  const request = { named, words: ["cluster", ...argv].join(" "), onlyReads: verb === "status" };
  const say = (line: string): void => tell(`${withTypedCommands(line)}\n`);
  const hints: string[] = [];
  const dataDir = verb === "shrink" ? readDataDir(env) : findBook(request, env, (line) => hints.push(line));
  const control = ControlClient.find(dataDir);
  if (control === undefined) {
    const advice = hints.length > 0 ? `. ${hints.join("\n")}` : `; start one with ${typedCommand("start")}`;
    throw new CommandError(`no system runs on the data folder ${dataDir}${advice}`);
  }
  for (const hint of hints) tell(`${hint}\n`);
  if (verb === "join" || verb === "shrink") {
    const message = await (verb === "join"
      ? control.join(options.has("voter"))
      : shrink(control, options.get("backup"), env, tell));
    if (options.has("json")) out(`${JSON.stringify({ message })}\n`);
    else tell(`${message}\n`);
    return 0;
  }
  if (action === undefined) {
    const statuses = await control.statuses();
    if (options.has("json")) out(`${JSON.stringify(statuses)}\n`);
    else {
      out(statusTable(statuses));
      if (isClusterFolder(dataDir))
        say("This is only this machine's node. To see all members, run: quorumbook status");
    }
    return 0;
  }
  if (targets.length === 0) throw new CommandError(`${verb} which node? Give its id, "leader" or "all"`);
  const chosen = await chooseTargets(control, { dataDir, action, targets });
  const message = withTypedCommands((await actOn(control, action, chosen)).join("\n"));
  if (options.has("json")) {
    const nodeIds = chosen.map(({ name, nodeId = name }) => nodeId);
    out(`${JSON.stringify({ message, nodeIds })}\n`);
  } else tell(`${message}\n`);
  return 0;
}

/** Returns one sentence for each server. */
async function actOn(
  control: ControlClient,
  action: NodeAction,
  chosen: readonly Target[],
): Promise<string[]> {
  // Dead nodes need each other for a majority. Running nodes keep it only if they restart one by one.
  const oneByOne = action === "restart" ? chosen.filter(({ state }) => state === "up") : [];
  const together = chosen.filter((server) => !oneByOne.includes(server));
  const messages = await Promise.all(together.map(({ name }) => control.act(action, name)));
  for (const { name } of oneByOne) messages.push(await control.act(action, name));
  return messages;
}

/** The rows as a table for people. */
export function statusTable(statuses: readonly NodeStatus[]): string {
  const rows = statuses.map((one) => [
    one.nodeId,
    one.pid === null ? "down" : String(one.pid),
    one.role,
    String(one.term ?? "–"),
    String(one.commitIndex ?? "–"),
    String(one.appliedIndex ?? "–"),
    one.digest === null ? "–" : `${one.digest.index}:${one.digest.value.slice(0, 12)}`,
    `http://127.0.0.1:${one.httpPort}`,
  ]);
  return `${fittedTable([["node", "process", "role", "term", "commit", "applied", "digest", "address"], ...rows])}\n`;
}
