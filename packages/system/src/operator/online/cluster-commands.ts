import type { Cluster } from "@quorumbook/client";
import type { Command } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import { readCount, readUrl } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { adviceOnRules } from "./advice-on-rules.ts";
import { formatAfterTransfer, formatCluster } from "./format-cluster.ts";
import { memberAddresses } from "./member-addresses.ts";
import { takeSnapshot } from "./take-snapshot.ts";
import { waitUntilReady } from "./wait-until-ready.ts";

/** The default wait for a snapshot: enough for 38 GB at a node's 64 MiB/s. */
export const SNAPSHOT_S = 600;

export function clusterCommands(program: Command, shell: Shell): void {
  shell
    .repair(
      program.command("status").description("show the leader, each node's progress, and how many may fail"),
    )
    .action(async (_, command) => {
      const { api, output } = shell.of(command);
      const view = await api.cluster();
      output.answer(view, formatCluster(view, await memberAddresses(view, shell.env)));
      // For scripts and probes: nothing can be written without a leader.
      if (view.leader === null) throw new CommandError("there is no leader");
      if ((view.stream?.state ?? "available") !== "available")
        throw new CommandError("the NATS servers take no writes");
      if (view.nodes.some(({ reachable, ended }) => reachable && ended !== undefined))
        throw new CommandError("the book is fenced");
    });

  shell
    .local(
      program
        .command("ready")
        .description("wait until a node has caught up and can serve")
        .argument("<address>", "the node's own address, not the gateway's", readUrl)
        .option("--wait <seconds>", "the longest wait", readCount, 120),
    )
    .action(async (address: URL, options: { readonly wait: number }, command) => {
      const { output } = shell.of(command);
      const waitedMs = await waitUntilReady(address, options.wait * 1000);
      output.answer({ ready: true, waitedMs }, `${address.host} is ready`);
    });

  shell
    .repair(
      program
        .command("leader")
        .description("change the leader")
        .command("transfer")
        .description("hand leadership to another voter, without an election time-out")
        .argument("[node]", "the new leader (default: the voter with the longest log)"),
    )
    .action(async (node: string | undefined, _, command) => {
      const { api, output } = shell.of(command);
      const successor = node ?? successorIn(await api.cluster());
      const view = await api.ask((commands) =>
        commands.call("POST /api/cluster/leader", { body: { nodeId: successor } }),
      );
      output.answer(view, `${successor} has been asked to lead\n\n${formatAfterTransfer(view)}`);
    });

  shell
    .repair(
      program
        .command("raise-version")
        .description("upgrade the book's version now, and give up the week to go back")
        .argument(
          "[version]",
          "it cannot be lowered again (default: the newest that a member knows)",
          readCount,
        ),
    )
    .action(async (given: number | undefined, _, command) => {
      const { api, output } = shell.of(command);
      const version = given ?? newestVersionIn(await api.cluster());
      const view = await api.ask((commands) =>
        commands.call("POST /api/cluster/version", { body: { version } }),
      );
      output.answer(
        view,
        `the book is at version ${version} at least\n\n${formatCluster(view)}${await adviceOnRules(api)}`,
      );
    });

  shell
    .repair(
      program
        .command("snapshot")
        .description("take a snapshot on a node, which shortens its log")
        .option("--wait <seconds>", "the longest wait for the snapshot", readCount, SNAPSHOT_S),
    )
    .action(async (options: { readonly wait: number }, command) => {
      const { api, output } = shell.of(command);
      const taken = await takeSnapshot(api, options.wait * 1000, output.progress);
      output.answer(taken, `${taken.nodeId} has a snapshot up to entry ${taken.index}`);
    });
}

function newestVersionIn({ nodes }: Cluster): number {
  const known = nodes.flatMap(({ bookVersionMax }) => bookVersionMax ?? []);
  if (known.length === 0) throw new CommandError("no member says which versions it knows: name the version");
  return Math.max(...known);
}

function successorIn({ leader, nodes }: Cluster): string {
  const candidates = nodes
    .filter(({ nodeId, role, reachable }) => nodeId !== leader && role !== "learner" && reachable)
    .toSorted((a, b) => (b.lastIndex ?? 0) - (a.lastIndex ?? 0));
  const [best] = candidates;
  if (best === undefined) throw new CommandError("no other voter is reachable");
  return best.nodeId;
}
