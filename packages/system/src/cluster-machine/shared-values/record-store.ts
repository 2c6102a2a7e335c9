// The cluster's records, through a node of this machine.
import { ControlClient } from "../../control/control-client.ts";
import { isClusterFolder } from "../../data-folder/data-folder.ts";
import type { ChangeRefusal, Membership } from "../../supervisor/own-node.ts";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { callOwnNodes } from "./call-own-nodes.ts";

/** The members are machines here, so a book with three nodes on one machine has one member. */
export interface Records extends Membership {
  readonly records: readonly { readonly name: string; readonly index: number; readonly text: string }[];
}

export interface RecordStore {
  /** The read is linearizable. */
  read(): Promise<Records | ChangeRefusal>;
  /** Returns false if the record has another index. After a refusal, the write may or may not have happened. */
  write(record: { name: string; ifIndex: number; text: string }): Promise<boolean | ChangeRefusal>;
  /** A book of one machine keeps no values until it is asked to. @throws CommandError if it does not run */
  wake(): Promise<void>;
}

const LONE = "this machine";

export function recordStoreAt(dataDir: string): RecordStore {
  const call = (body?: object) => callOwnNodes(dataDir, "/records", body);
  return {
    async read() {
      const answer = await call();
      if (!("json" in answer)) return answer;
      const found = answer.json as Records;
      if (isClusterFolder(dataDir)) return found;
      const members = [{ nodeId: LONE, address: "", voter: true, reachable: true }];
      return { ...found, nodeId: LONE, leader: LONE, members };
    },
    async write(record) {
      const answer = await call(record);
      return "json" in answer ? (answer.json as { readonly changed: boolean }).changed : answer;
    },
    async wake() {
      const control = ControlClient.find(dataDir);
      if (control === undefined)
        throw new CommandError(
          `no book runs in ${dataDir}. Run this in the book's folder on a server, after ${typedCommand("start")}`,
        );
      await control.keepValues();
    },
  };
}
