import type { Cluster } from "@quorumbook/client";
import { demand } from "../laws.ts";
import { pass } from "../wait.ts";
import type { Machine } from "./machine.ts";
import { ask } from "./visits.ts";

/** Asks one machine after another for as long as the world lasts, and compares each digest with all earlier ones. */
export async function watchDigests(site: { readonly machines: readonly Machine[] }): Promise<never> {
  const seen = new Map<string, string>();
  for (let turn = 0; ; turn++) {
    await pass(3);
    const { status, text, headers } = await ask(
      `${site.machines[turn % site.machines.length]?.url}/api/cluster`,
    );
    for (const { nodeId, digest } of status === 200 ? (JSON.parse(text) as Cluster).nodes : []) {
      if (digest === null) continue;
      const place = `entry ${digest.index} of book ${headers.get("book-id")}`;
      const earlier = seen.get(place) ?? digest.value;
      demand("equal digests", earlier === digest.value, `${nodeId} has another digest at ${place}`);
      seen.set(place, digest.value);
    }
  }
}
