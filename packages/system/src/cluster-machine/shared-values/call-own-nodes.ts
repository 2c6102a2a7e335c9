import { portsFrom } from "../../config/ports.ts";
import { readMarker } from "../../data-folder/data-folder.ts";
import { membersOf } from "../../data-folder/members.ts";
import { readRunningSystem } from "../../data-folder/running-system.ts";
import { type ChangeRefusal, OwnNode } from "../../supervisor/own-node.ts";

const NOT_RUNNING = { code: "no_leader", detail: "The book is not running." };

/** Calls the nodes of this folder in turn, until one of them accepts. */
export async function callOwnNodes(
  dataDir: string,
  path: string,
  body?: object,
): Promise<{ readonly json: unknown } | ChangeRefusal> {
  const [marker, system] = [readMarker(dataDir), readRunningSystem(dataDir)];
  if (marker === undefined || system === undefined) return NOT_RUNNING;
  let refusal: ChangeRefusal = NOT_RUNNING;
  for (const { number } of membersOf(marker)) {
    const node = new OwnNode(portsFrom(system.entryPort).nodeHttp(number), marker.clusterSecret);
    const answer = await node.call(path, body);
    if ("json" in answer) return answer;
    refusal = answer;
  }
  return refusal;
}
