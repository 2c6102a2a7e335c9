import type { Command } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import { readCount, readUrl } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import type { ClusterView } from "./api.ts";
import { backupOf } from "./backup-of.ts";
import { clusterWords } from "./cluster-words.ts";
import { takeSnapshot } from "./take-snapshot.ts";
import { waitUntilReady } from "./wait-until-ready.ts";
import { writeBackup } from "./write-backup.ts";

/** How long a snapshot may take to be written before it is given up, in seconds: 38 GB, at the 64 MiB/s of a node. */
const SNAPSHOT_S = 600;

export function clusterCommands(program: Command, shell: Shell): void {
  shell
    .online(program.command("status").description("who leads, who has what, and how much may fail"))
    .action(async (_, command) => {
      const { api, output } = shell.of(command);
      const view = await api.cluster();
      output.answer(view, clusterWords(view));
      // For scripts and probes: nothing can be written without a leader.
      if (view.leader === null) throw new CommandError("there is no leader");
    });

  shell
    .local(
      program
        .command("ready")
        .description("wait until a node can serve: it has what was committed, and hears from a leader")
        .argument("<address>", "of the node itself: the entry point does not say", readUrl)
        .option("--wait <seconds>", "how long at most", readCount, 120),
    )
    .action(async (address: URL, options: { readonly wait: number }, command) => {
      const { output } = shell.of(command);
      const waitedMs = await waitUntilReady(address, options.wait * 1000);
      output.answer({ ready: true, waitedMs }, `${address.host} is ready`);
    });

  shell
    .online(
      program
        .command("leader")
        .description("who leads")
        .command("transfer")
        .description("hand leadership to another voter, without an election time-out")
        .argument("[node]", "whom; without it, the voter that has the most of the log"),
    )
    .action(async (node: string | undefined, _, command) => {
      const { api, output } = shell.of(command);
      const successor = node ?? successorIn(await api.cluster());
      const view = await api.transferLeadership(successor);
      output.answer(view, `${successor} has been asked to lead\n\n${clusterWords(view)}`);
    });

  shell
    .online(
      program
        .command("raise-version")
        .description("make the book another version on every node, once the programs of all know it")
        .argument("<version>", "of the book; there is no way back", readCount),
    )
    .action(async (version: number, _, command) => {
      const { api, output } = shell.of(command);
      const view = await api.raiseVersion(version);
      output.answer(view, `the book is of version ${version} at least\n\n${clusterWords(view)}`);
    });

  shell
    .online(
      program
        .command("snapshot")
        .description("have a node take a snapshot, which shortens its log")
        .option("--wait <seconds>", "how long it may take to be written", readCount, SNAPSHOT_S),
    )
    .action(async (options: { readonly wait: number }, command) => {
      const { api, output } = shell.of(command);
      const taken = await takeSnapshot(api, options.wait * 1000, output.progress);
      output.answer(taken, `${taken.nodeId} has a snapshot up to entry ${taken.index}`);
    });

  shell
    .online(
      program
        .command("backup")
        .description("keep a snapshot of the running cluster in a file")
        .argument("<file>", "appears under this name once it is whole, checked and durable", shell.readPath)
        .option("--latest", "what a node has by now, rather than a new snapshot")
        .option("--wait <seconds>", "how long the snapshot may take to be written", readCount, SNAPSHOT_S),
    )
    .action(
      async (file: string, options: { readonly latest?: true; readonly wait: number }, command: Command) => {
        const { api, output } = shell.of(command);
        const { index, data } =
          options.latest === true
            ? await api.backup(0)
            : await backupOf(api, await takeSnapshot(api, options.wait * 1000, output.progress));
        const { bytes, stateBytes } = await writeBackup(data, file);
        output.answer(
          { file, index, bytes, stateBytes },
          `${file}: everything up to entry ${index}, ${bytes} bytes`,
        );
      },
    );
}

function successorIn({ leader, nodes }: ClusterView): string {
  const candidates = nodes
    .filter(({ nodeId, role, reachable }) => nodeId !== leader && role !== "learner" && reachable)
    .toSorted((a, b) => (b.lastIndex ?? 0) - (a.lastIndex ?? 0));
  const [best] = candidates;
  if (best === undefined) throw new CommandError("there is no other voter in reach");
  return best.nodeId;
}
