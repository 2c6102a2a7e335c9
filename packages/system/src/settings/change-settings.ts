// A change is tried on every machine that runs, then written to the log, and then taken by one machine after another.
import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { recordIn } from "@quorumbook/server-kit";
import { type ClusterValues, keysOf, type Values } from "../held/cluster-values.ts";
import { seal } from "../held/seal.ts";
import { CommandError } from "../lib/command-error.ts";
import { type Changes, settingsAmong, withChanges } from "./held-settings.ts";

const OVERTAKEN = "somebody else is changing the settings, so nothing was changed. Try again";

/** @throws CommandError */
export async function changeSettings(
  cluster: ClusterValues,
  changes: Changes,
  say: (line: string) => void,
): Promise<void> {
  await cluster.require();
  await cluster.untilAll(({ key }) => key !== undefined);
  const { values: before } = await cluster.require();
  const tried = withChanges(before, changes);
  await tryEverywhere(cluster, tried, say);
  const revision = await cluster.change((values) => {
    const next = withChanges(values, changes);
    if (!isDeepStrictEqual(settingsAmong(next), settingsAmong(tried))) throw new CommandError(OVERTAKEN);
    return next;
  });
  say("the change is stored, and goes on even if you interrupt this command");
  for (const id of await cluster.untilTaken(revision, say))
    say(`${id} is down, and takes the change when it returns`);
}

async function tryEverywhere(
  cluster: ClusterValues,
  values: Values,
  say: (line: string) => void,
): Promise<void> {
  const id = randomUUID();
  await cluster.insist(async (view) => {
    const sealed = await seal(values, Object.values(keysOf(view)));
    return (await cluster.put(view, "trial", { id, sealed })) || undefined;
  });
  const failures: string[] = [];
  await cluster.untilAll((member, { records }) => {
    if (recordIn(records, "trial")?.id !== id) throw new CommandError(OVERTAKEN);
    const tried = member.report?.tried;
    if (tried?.id !== id) return false;
    if (tried.failure === undefined) say(`${member.id} has tried the change`);
    else failures.push(`  On ${member.id}, ${tried.failure}`);
    return true;
  });
  await cluster.insist(
    async (view) =>
      recordIn(view.records, "trial")?.id !== id ||
      (await cluster.put(view, "trial", undefined)) ||
      undefined,
  );
  if (failures.length > 0) throw new CommandError(["nothing was changed.", ...failures].join("\n"));
}
