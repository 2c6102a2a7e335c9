// This folder has all that a node does only for a book of version 9, in the week in which an operator can go back to
// release 2.0.0. Such a book has no stops with owners, so the node watches commands and adds its own. The release after
// this one deletes the folder, and each line that imports from it.
import type { Applied, Command, CommandOf, CommandType } from "@quorumbook/betting-core";
import type { CommandGateway } from "../replication/book/command-gateway.ts";
import type { Deadline } from "../replication/log/deadline.ts";
import { withoutNewerFields } from "./newer-fields.ts";

/** Takes part in each submit. It returns a promise only if it has work to do, because most commands are bets. */
export interface SubmitWatcher {
  /** @throws ProblemError to keep the command out of the log */
  before(command: Command, deadline: Deadline): Promise<void> | undefined;
  after(command: Command, applied: Applied): Promise<void> | undefined;
}

export function watchCommands(gateway: CommandGateway, watchers: readonly SubmitWatcher[]): void {
  async function submitWatched<Type extends CommandType>(
    command: CommandOf<Type>,
    deadline: Deadline,
    preparing: Promise<unknown> | undefined,
  ): Promise<Applied<Type>> {
    if (preparing !== undefined) await preparing;
    const applied = await gateway.submitUnwatched(command, deadline);
    for (const watcher of watchers) {
      const finishing = watcher.after(command, applied);
      if (finishing !== undefined) await finishing;
    }
    return applied;
  }

  gateway.atVersion9 = (asked, deadline) => {
    const command = withoutNewerFields(asked) as typeof asked;
    let preparing: Promise<unknown> | undefined;
    for (const watcher of watchers) {
      const work = watcher.before(command, deadline);
      if (work !== undefined) preparing = preparing === undefined ? work : Promise.all([preparing, work]);
    }
    return preparing === undefined && command.type === "placeBet"
      ? gateway.submitUnwatched(command, deadline)
      : submitWatched(command, deadline, preparing);
  };
}
