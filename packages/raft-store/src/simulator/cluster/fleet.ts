// The hosts in service: the first members and those that joined, minus the retired ones.
import type { NodeId } from "../../units.ts";
import { nodeId } from "../../units.ts";
import type { SimNode } from "./sim-node.ts";

/** The maximum number of hosts in service. */
const NODES_MAX = 7;

export class Fleet {
  /** Those in service, the oldest first. */
  readonly nodes: SimNode[] = [];
  readonly #build: (id: NodeId, addresses: ReadonlyMap<NodeId, string>) => SimNode;
  #built = 0;

  /** @param build creates a host, given the addresses of those in service */
  constructor(founders: number, build: (id: NodeId, addresses: ReadonlyMap<NodeId, string>) => SimNode) {
    this.#build = build;
    for (let i = 0; i < founders; i++) this.nodes.push(build(this.#nextId(), new Map()));
  }

  get addresses(): ReadonlyMap<NodeId, string> {
    return new Map(this.nodes.map(({ id, address }) => [id, address]));
  }

  /** The leader with the highest term. */
  get leader(): SimNode | undefined {
    const leaders = this.nodes.filter((node) => node.leads);
    return leaders.reduce<SimNode | undefined>(
      (best, node) => (best === undefined || termOf(node) > termOf(best) ? node : best),
      undefined,
    );
  }

  get full(): boolean {
    return this.nodes.length >= NODES_MAX;
  }

  /** Adds a host with a new id, without starting it. */
  add(): SimNode {
    const node = this.#build(this.#nextId(), this.addresses);
    this.nodes.push(node);
    return node;
  }

  /** Takes a host out of service permanently. */
  retire(node: SimNode): void {
    node.kill({ powerLoss: false, silently: false });
    node.beyondRepair = true;
    const at = this.nodes.indexOf(node);
    if (at !== -1) this.nodes.splice(at, 1);
  }

  /** The nodes that must serve: the leader's members whose data are not lost. */
  get required(): SimNode[] {
    const members = this.leader?.process?.raft.status().members ?? [];
    return this.nodes.filter((node) => !node.lost && members.some(({ nodeId: id }) => id === node.id));
  }

  #nextId(): NodeId {
    this.#built += 1;
    return nodeId(`n${this.#built}`);
  }
}

function termOf(node: SimNode): number {
  return node.process?.raft.status().term ?? 0;
}
