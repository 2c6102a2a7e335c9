// The launcher's way to the members of the cluster, through a node on this machine. It needs no account.
import { memberKeyOf } from "@quorumbook/server-kit";
import { httpJson } from "../lib/http-json.ts";
import { HOST } from "../config/ports.ts";

export interface ClusterMember {
  readonly nodeId: string;
  /** `host:port` of its Raft transport. */
  readonly address: string;
  readonly voter: boolean;
  /** Whether this node has a connection to it. */
  readonly reachable: boolean;
}

/** The members as one node sees them. */
export interface Membership {
  /** The node cannot apply an entry. */
  readonly isHalted?: true;
  readonly nodeId: string;
  readonly leader: string | null;
  readonly members: readonly ClusterMember[];
  /** A restored or recovered book has not yet taken the address of its backup. */
  readonly isTakingOver?: boolean | undefined;
}

export function hasLeader({ nodeId, leader, members }: Membership): boolean {
  return leader === nodeId || members.some((member) => member.nodeId === leader && member.reachable);
}

export type MemberChange =
  | { readonly type: "add-learner"; readonly nodeId: string; readonly address: string }
  | { readonly type: "promote" | "remove"; readonly nodeId: string };

/** The code is one of docs/reference/errors.md. A node that does not answer gives `outcome_unknown`. */
export interface ChangeRefusal {
  readonly code: string;
  readonly detail: string;
}

export class OwnNode {
  readonly #url: string;
  readonly #clusterSecret: () => string;

  /** @param clusterSecret a function, if this object may outlive a rotation */
  constructor(httpPort: number, clusterSecret: string | (() => string)) {
    this.#url = `http://${HOST}:${httpPort}/memberz`;
    this.#clusterSecret = typeof clusterSecret === "string" ? () => clusterSecret : clusterSecret;
  }

  get #headers(): Record<string, string> {
    return { authorization: `Bearer ${memberKeyOf(this.#clusterSecret())}` };
  }

  /** Returns undefined while the node does not answer. */
  async members(): Promise<Membership | undefined> {
    const answer = await this.call("");
    return "json" in answer ? (answer.json as Membership) : undefined;
  }

  /** Returns undefined once the change is committed, or else why it is not. */
  async change(body: MemberChange): Promise<ChangeRefusal | undefined> {
    const answer = await this.call("", body);
    return "json" in answer ? undefined : answer;
  }

  /** Reads a path below `/memberz`, or posts the body to it. */
  async call(path: string, body?: object): Promise<{ readonly json: unknown } | ChangeRefusal> {
    const call = { method: body === undefined ? "GET" : "POST", headers: this.#headers, body };
    const answer = await httpJson(this.#url + path, call).catch(() => undefined);
    if (answer?.status === 200) return { json: answer.json };
    const { code = "outcome_unknown", detail = "The node does not respond." } = (answer?.json ??
      {}) as Partial<ChangeRefusal>;
    return { code, detail };
  }
}
