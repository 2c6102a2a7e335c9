// Which nodes a data folder has. A node's number gives its name, its folder and its ports. Its id in the cluster is its
// name until it is rebuilt, because a member that has lost its data must never come back under the same id.
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Marker } from "./data-folder.ts";

export interface Member {
  readonly number: number;
  readonly name: string;
  readonly id: string;
  /** Whether the book began with it. The others were added to a running cluster. */
  readonly isFirst: boolean;
}

export function memberOf({ nodes, rebuilt = {} }: Marker, number: number): Member {
  const name = `node${number}`;
  const times = rebuilt[name] ?? 0;
  return {
    number,
    name,
    id: times === 0 ? name : `${name}-${times + 1}`,
    isFirst: number <= nodes && times === 0,
  };
}

/** Also those that were removed. */
export function membersEver(marker: Marker): Member[] {
  return Array.from({ length: marker.nodes + (marker.joined ?? 0) }, (_, at) => memberOf(marker, at + 1));
}

export function membersOf(marker: Marker): Member[] {
  return membersEver(marker).filter(({ name }) => marker.removed?.includes(name) !== true);
}

/** Whether a node has ever run in its folder. The log writes this file first. */
export function hasData(nodeFolder: string): boolean {
  return existsSync(join(nodeFolder, "identity.json"));
}
