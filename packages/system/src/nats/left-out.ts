// Of three new servers that start together, one is sometimes left out of JetStream's group (seen with 2.10.27). All report
// good health, and no stream with three replicas can be created until that server is restarted.
import { directCaller } from "@quorumbook/server-kit";
import type { NatsServerSpec } from "./server-command.ts";

const ANSWER_MS = 1_000;
/** A server normally joins the group within a second. */
const JOIN_MS = 3_000;

type Server = Pick<NatsServerSpec, "name" | "host" | "monitorPort">;

/** The fields of `/jsz` that are used here. Only the leader lists the others. */
interface Group {
  readonly leader?: string;
  readonly replicas?: readonly { readonly name: string }[];
}

/** Names the servers that follow a leader which does not count them. */
export async function serversLeftOut(servers: readonly Server[]): Promise<string[]> {
  const groups = await Promise.all(servers.map(groupOf));
  const led = groups.find((group, at) => group?.leader === servers[at]?.name);
  if (led?.replicas === undefined) return [];
  const members = [led.leader, ...led.replicas.map(({ name }) => name)];
  return servers.flatMap(({ name }, at) =>
    groups[at]?.leader === led.leader && !members.includes(name) ? name : [],
  );
}

/** Call `next` repeatedly while new servers start. */
export class LeftOutWatch {
  readonly #servers: readonly Server[];
  readonly #now: () => number;
  #since: number | undefined;

  constructor(servers: readonly Server[], now: () => number = () => performance.now()) {
    this.#servers = servers;
    this.#now = now;
  }

  /** Names a server that must be restarted now, if there is one. */
  async next(): Promise<string | undefined> {
    const [name] = await serversLeftOut(this.#servers);
    this.#since = name === undefined ? undefined : (this.#since ?? this.#now());
    if (this.#since === undefined || this.#now() - this.#since < JOIN_MS) return undefined;
    this.#since = undefined;
    return name;
  }
}

async function groupOf({ host, monitorPort }: Server): Promise<Group | undefined> {
  try {
    const { answer } = await directCaller.json(`http://${host}:${monitorPort}/jsz`, { timeoutMs: ANSWER_MS });
    return (answer as { readonly meta_cluster?: Group }).meta_cluster;
  } catch {
    // It is not up.
    return undefined;
  }
}
