import type { Command } from "commander";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { formatCluster } from "./format-cluster.ts";
import { memberAddresses } from "./member-addresses.ts";
import { removeDeadFirst } from "./remove-dead-first.ts";
import { removeWhenCopied } from "./remove-when-copied.ts";
import { promoteWhenCaughtUp } from "./wait-until-caught-up.ts";
import { CommandError } from "../../lib/command-error.ts";

/** The default wait for a learner to catch up, and for copies of the archive. */
const CATCH_UP_S = "600";

const AFTER_REMOVAL = `
A cluster that was made with join now replaces its secrets.
quorumbook check names the passwords that only you can change.
If the machine was stolen or compromised, follow docs/security/secrets.md.`;

export function membersCommands(program: Command, shell: Shell): void {
  const members = program.command("members").description("list and change the members of the cluster");

  shell.repair(members.command("list").description("the members (as status)")).action(async (_, command) => {
    const { api, output } = shell.of(command);
    const view = await api.cluster();
    output.answer(view, formatCluster(view, await memberAddresses(view, shell.env)));
  });

  shell
    .repair(
      members
        .command("add")
        .description("add a node as a learner, which copies the log and does not vote")
        .argument("<node>", "its id")
        .argument("<address>", "its Raft address, host:port")
        .addHelpText(
          "after",
          "\nStart its process first, with QUORUMBOOK_JOIN=1, an empty directory and an id that was never used.",
        ),
    )
    .action(async (nodeId: string, address: string, _, command) => {
      const { api, output } = shell.of(command);
      const view = await api.ask((commands) => commands.addLearner(nodeId, address));
      output.answer(view, `${nodeId} is a learner now\n\n${formatCluster(view)}`);
    });

  shell
    .repair(
      members
        .command("promote")
        .description("make a learner a voter when it has caught up")
        .argument("<node>", "its id")
        .option("--wait <seconds>", "how long it may take to catch up", readCount, Number(CATCH_UP_S)),
    )
    .action(async (nodeId: string, options: { readonly wait: number }, command) => {
      const { api, output } = shell.of(command);
      const view = await promoteWhenCaughtUp(api, nodeId, options.wait * 1000, output.progress);
      output.answer(view, `${nodeId} has a vote now\n\n${formatCluster(view)}`);
    });

  shell
    .repair(
      members
        .command("remove")
        .description("remove a member, even the leader; stop its process afterwards")
        .argument("<node>", "its id")
        .option(
          "--wait <seconds>",
          "how long the others may take to copy the archive",
          readCount,
          Number(CATCH_UP_S),
        ),
    )
    .action(async (nodeId: string, options: { readonly wait: number }, command) => {
      const { api, output } = shell.of(command);
      const view = await removeWhenCopied(api, nodeId, options.wait * 1000, output.progress);
      output.answer(
        view,
        `${nodeId} was removed: stop its process\n\n${formatCluster(view)}\n${AFTER_REMOVAL}`,
      );
    });

  shell
    .repair(
      members
        .command("replace")
        .description("replace a member by a new one, once that has applied the log")
        .argument("<old>", "the member to remove, running or not")
        .argument("<new>", "the new member's id; start it with QUORUMBOOK_JOIN=1")
        .argument("<address>", "its Raft address, host:port")
        .option(
          "--wait <seconds>",
          "how long it may take to catch up, and then to copy the archive",
          readCount,
          Number(CATCH_UP_S),
        ),
    )
    .action(
      async (
        old: string,
        nodeId: string,
        address: string,
        options: { readonly wait: number },
        command: Command,
      ) => {
        const { api, output } = shell.of(command);
        // A second run continues an interrupted one.
        const { nodes } = await api.cluster();
        const present = nodes.find((node) => node.nodeId === nodeId);
        let hasOld = nodes.some((node) => node.nodeId === old);
        if (present === undefined) {
          if (!hasOld) {
            const ids = nodes.map((node) => node.nodeId).join(", ");
            throw new CommandError(`${old} is not a member, so nothing was changed. The members are ${ids}`);
          }
          await api.ask((commands) => commands.addLearner(nodeId, address));
          output.progress(`${nodeId} is a learner`);
        }
        if (present === undefined || present.role === "learner" || present.role === "unknown") {
          if (await removeDeadFirst(api, { old, learner: nodeId }, options.wait * 1000, output.progress)) {
            hasOld = false;
            output.progress(`${old} was down, and is removed`);
          }
          await promoteWhenCaughtUp(api, nodeId, options.wait * 1000, output.progress);
          output.progress(`${nodeId} has a vote`);
        }
        const view = hasOld
          ? await removeWhenCopied(api, old, options.wait * 1000, output.progress)
          : await api.cluster();
        output.answer(view, `${nodeId} has replaced ${old}: stop ${old}'s process\n\n${formatCluster(view)}`);
      },
    );
}
