// The steps after machines are lost. Silence does not prove a loss, so the items leave that judgement to the operator.

export interface Member {
  readonly nodeId: string;
  readonly address?: string | undefined;
}

const START = "quorumbook start, or start its service";
const TOKEN = "In the book's folder on a machine that works, run: quorumbook join-token";
const JOIN =
  "In an empty folder on a new machine, give that token to this command on standard input: quorumbook join";

/** A launcher numbers its nodes. A member that has joined has a random id and its own launcher, even on this host. */
export function hasOneLauncher(members: readonly Member[] = []): boolean {
  return members.every(
    ({ nodeId, address }) => /^node\d+(?:-\d+)?$/.test(nodeId) && address?.startsWith("127.0.0.1:"),
  );
}

/** Only `quorumbook join` gives such ids. Nodes that run as separate programs have other folders and commands. */
export function hasJoinedMachines(members: readonly Member[] = []): boolean {
  return members.some(({ nodeId }) => /^node-[\da-f]{6}$/.test(nodeId));
}

export function stepsToReplace(nodeId: string): string[] {
  return [
    TOKEN,
    `${JOIN} --replace ${nodeId}`,
    `There, run ${START}. This item stays until the new machine has caught up and removed ${nodeId}.`,
    "Point your DNS records or your balancer at the new machine, and run quorumbook check again.",
  ];
}

export function stepsToRecover(survivors: readonly Member[], lost: number): string[] {
  const choice =
    "Run quorumbook verify data/node1 on each. Continue with only one: the node whose last entry has the highest term, and then the highest index. The others join it like new machines.";
  return [
    "Make sure that the lost machines never start again. Stop the book on each machine that is left, and keep a copy of its folder data.",
    ...(survivors.length > 1 ? [choice] : []),
    ...survivors.map(
      ({ nodeId, address }) =>
        `In the book's folder of ${nodeId}, run: quorumbook recover --data data/node1 --node ${nodeId} --members ${nodeId}=${address} --accept-data-loss`,
    ),
    `There, run ${START}. The book then depends on that one machine, so take the next three steps for each of the ${lost + survivors.length - 1} that it lacks.`,
    TOKEN,
    JOIN,
    `There, run ${START}.`,
    "Run quorumbook check again, which lists what is left to do.",
  ];
}
