import { CommandError } from "../lib/command-error.ts";
import { ownCommand, parseOptions } from "../lib/options.ts";
import { fittedTable } from "../lib/table.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { until } from "../lib/until.ts";
import { ControlClient } from "./control-client.ts";
import { leaderOf, type NodeStatus } from "./node-status.ts";
import { readDataDir } from "../config/settings.ts";
import { commandFor, findBook } from "../data-folder/find-book.ts";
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

NODE is a node id (node1, node2, …), a NATS server (nats1, …), "leader", or "all" for all game nodes.
The system is found by its data folder, QUORUMBOOK_DATA (./data unless set). Where there is no such book, status shows a running room or demo.`;

/** How long to wait for an election when the target is `leader`. */
const LEADER_MS = 15_000;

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
  const dataDir = verb === "shrink" ? readDataDir(env) : findBook(request, env, (line) => tell(`${line}\n`));
  const control = ControlClient.find(dataDir);
  if (control === undefined) {
    throw new CommandError(
      `no system runs on the data folder ${dataDir}; start one with ${typedCommand("start")}`,
    );
  }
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
    else out(statusTable(statuses));
    return 0;
  }
  if (targets.length === 0) throw new CommandError(`${verb} which node? Give its id, "leader" or "all"`);
  const said = (await actOn(control, action, targets)).join("\n");
  // The advice on how to restart a node must lead to the same book.
  const message =
    named === undefined
      ? said
      : said.replaceAll(/(?<= with: ).* (restart \S+)$/gm, (_, rest: string) =>
          commandFor(dataDir, `cluster ${rest}`),
        );
  if (options.has("json")) out(`${JSON.stringify({ message })}\n`);
  else tell(`${message}\n`);
  return 0;
}

/** Checks all names before it touches a node. Returns one sentence for each node. */
async function actOn(
  control: ControlClient,
  action: NodeAction,
  targets: readonly string[],
): Promise<string[]> {
  const { nodes, processes } = await control.report();
  const leader = targets.includes("leader") ? await findLeader(control) : "";
  const groups = new Map([
    ["all", nodes.map(({ name }) => name)],
    ["leader", [leader]],
  ]);
  const servers = [...nodes, ...processes.filter(({ name }) => name.startsWith("nats"))];
  const chosen = [...new Set(targets.flatMap((target) => groups.get(target) ?? [target]))].map((target) => {
    const server =
      servers.find(({ name }) => name === target) ?? nodes.find(({ nodeId }) => nodeId === target);
    if (server !== undefined) return server;
    throw new CommandError(
      `there is no node ${target}; there are ${servers.map(({ name }) => name).join(", ")}`,
    );
  });
  // Dead nodes need each other for a majority. Running nodes keep it only if they restart one by one.
  const oneByOne = action === "restart" ? chosen.filter(({ state }) => state === "up") : [];
  const together = chosen.filter((server) => !oneByOne.includes(server));
  const messages = await Promise.all(together.map(({ name }) => control.act(action, name)));
  for (const { name } of oneByOne) messages.push(await control.act(action, name));
  return messages;
}

/** The current leader's id; waits out an election. */
export async function findLeader(control: ControlClient): Promise<string> {
  const leader = await until(async () => leaderOf(await control.statuses())?.nodeId, LEADER_MS);
  if (leader === undefined) throw new CommandError(`there was no leader within ${LEADER_MS / 1000} s`);
  return leader;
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
