// Every machine that runs checks a change, and one runs with it. Only then does the cluster adopt it, and the others follow.
import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { recordIn } from "@quorumbook/server-kit";
import {
  type ClusterValues,
  keysOf,
  type Member,
  type Values,
  type View,
} from "../shared-values/cluster-values.ts";
import { adoptionIn, openProposalIn, proposalIn, proposed } from "../shared-values/proposal.ts";
import { seal } from "../shared-values/seal.ts";
import { CommandError } from "../../lib/command-error.ts";
import { until } from "../../lib/until.ts";
import { type Changes, settingsAmong, withChanges } from "./held-settings.ts";
import { GUARDS, READERS } from "./holdable.ts";

const OVERTAKEN = "somebody else is changing the settings, so nothing was changed. Try again";
/** The command waits so many times the patience for a proposal, which the machines withdraw much sooner. */
const PATIENCES = 12;

/** @throws CommandError */
export async function changeSettings(
  cluster: ClusterValues,
  changes: Changes,
  say: (line: string) => void,
): Promise<void> {
  await cluster.require();
  await cluster.untilAll(({ key }) => key !== undefined);
  const { values: before } = await cluster.require();
  if (openProposalIn(before) !== undefined) throw new CommandError(OVERTAKEN);
  const tried = withChanges(before, changes);
  const answered = await tryEverywhere(cluster, tried, say);
  const [id, first] = [randomUUID(), firstMachine(answered, await cluster.require(), changes)];
  let revision = await cluster.change((values) => {
    // The answer to an earlier write was lost.
    if (proposalIn(values)?.id === id || adoptionIn(values)?.id === id) return values;
    const next = withChanges(values, changes);
    if (openProposalIn(values) !== undefined || !isDeepStrictEqual(settingsAmong(next), settingsAmong(tried)))
      throw new CommandError(OVERTAKEN);
    return first === undefined ? next : proposed(values, next, id, first);
  });
  if (first !== undefined) {
    say(`${first} runs with the change first. If it fails there, the change is withdrawn`);
    revision = await untilAdopted(cluster, id, changes);
  }
  say("the change is stored, and continues even if you interrupt this command");
  for (const down of await cluster.untilTaken(revision, say))
    say(`${down} is down, and takes the change when it returns`);
}

/** Only a machine that has just answered can take up a proposal, and withdraw it. */
function firstMachine(
  answered: readonly Member[],
  { members, self, leader }: View,
  changes: Changes,
): string | undefined {
  const isForAccounts = [...READERS.auth, ...READERS.feeds].some((name) => name in changes);
  const preferences: ((member: Member) => boolean)[] = [
    ({ isReachable }) => isReachable,
    // A success says nothing about a server that the machine does not run.
    ({ report }) => !isForAccounts || report?.facts["accounts"] !== undefined,
    ({ report }) => report?.failure === undefined,
    // This command sees the cluster only through its own machine.
    ({ id }) => id !== self,
    ({ id }) => id !== leader,
  ];
  let fit = members.filter(({ id }) => answered.some((member) => member.id === id));
  for (const prefers of preferences) if (fit.some(prefers)) fit = fit.filter(prefers);
  return fit[0]?.id;
}

/** @returns the revision that has the change. @throws CommandError if it is withdrawn */
async function untilAdopted(cluster: ClusterValues, id: string, changes: Changes): Promise<number> {
  const { patienceMs, lookMs } = cluster.pace;
  const decided = await until(
    async () => {
      const view = await cluster.look();
      return view !== undefined && openProposalIn(view.values)?.id !== id && view;
    },
    PATIENCES * patienceMs,
    lookMs,
  );
  const [adoption, proposal] = [adoptionIn(decided?.values ?? {}), proposalIn(decided?.values ?? {})];
  if (adoption?.id === id) return adoption.revision;
  if (decided === undefined || proposal?.id !== id)
    throw new CommandError(
      "this machine has not seen whether the change was adopted or withdrawn. Once a majority of the machines runs, see: quorumbook settings",
    );
  const hasGoneBack = async (): Promise<boolean> => {
    const first = (await cluster.look())?.members.find((member) => member.id === proposal.first);
    return (first?.report?.taken ?? 0) >= decided.revision;
  };
  const lines = [`the change is withdrawn, because it has failed on ${proposal.first}: ${proposal.failure}`];
  if (await until(hasGoneBack, patienceMs, lookMs))
    lines.push(`The earlier settings apply, and ${proposal.first} serves with them again.`);
  if (GUARDS.some((name) => name in changes))
    lines.push("If the book has taken a stricter guard meanwhile, it keeps it. See: quorumbook guards");
  throw new CommandError(lines.join("\n"));
}

/** Returns the members that have answered. */
async function tryEverywhere(
  cluster: ClusterValues,
  values: Values,
  say: (line: string) => void,
): Promise<Member[]> {
  const id = randomUUID();
  await cluster.insist(async (view) => {
    const sealed = await seal(values, Object.values(keysOf(view)));
    return (await cluster.put(view, "trial", { id, sealed })) || undefined;
  });
  const failures: string[] = [];
  const answered: Member[] = [];
  await cluster.untilAll((member, { records }) => {
    if (recordIn(records, "trial")?.id !== id) throw new CommandError(OVERTAKEN);
    const tried = member.report?.tried;
    if (tried?.id !== id) return false;
    answered.push(member);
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
  return answered;
}
