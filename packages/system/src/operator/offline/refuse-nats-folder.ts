import { join } from "node:path";
import { isNatsFolder } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";

/** @throws CommandError if the folder is that of a node or a whole system on NATS, which has no log of its own */
export function refuseNatsFolder(dataDir: string): void {
  if (!isNatsFolder(dataDir) && !isNatsFolder(join(dataDir, "node1"))) return;
  throw new CommandError(
    `not_on_nats: ${dataDir} belongs to a book on NATS, whose log is in the stream. Make a backup of the running cluster, and use that`,
  );
}
