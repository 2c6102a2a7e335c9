import { SPARE_PAGE } from "@quorumbook/server-kit";
import type { Address } from "./settings.ts";
import type { Targets, Upstream } from "./upstream.ts";
import { WatchedNode } from "./watched-node.ts";

/**
 * The auth-servers behind the gateway. The first that is ready gets every request, because each server counts wrong
 * passwords for itself. One that is not ready is still asked last: without its database it has the page and the public keys.
 */
export class AuthPool implements Targets {
  readonly whenNone = "overloaded";
  readonly #servers: readonly WatchedNode[];
  /** It leads to another machine. Unless that one is ready, it has nothing to give. */
  readonly #spare: WatchedNode | undefined;
  /** The page comes from a game node if no auth-server delivers it. */
  readonly forPage: Targets;

  constructor(addresses: readonly Address[], silentAfterMs: number, nodes: Targets, spare?: Address) {
    this.#servers = addresses
      .concat(spare ?? [])
      .map((address) => new WatchedNode(address, silentAfterMs, () => undefined));
    this.#spare = spare && this.#servers.at(-1);
    this.forPage = {
      whenNone: "overloaded",
      pick: (tried) => {
        const server = this.pick(tried);
        return server?.isSilent === false ? server : (nodes.pick(tried) ?? server);
      },
      sparePathAt: (upstream) => (this.#servers.some((one) => one === upstream) ? "" : SPARE_PAGE),
    };
  }

  /** Probes the servers until `close`. Resolves when each was probed once. */
  async watch(): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.watch()));
  }

  pick(tried: ReadonlySet<Upstream>): Upstream | undefined {
    let best: WatchedNode | undefined;
    for (const server of this.#servers) {
      if (tried.has(server) || (server === this.#spare && server.health !== "ready")) continue;
      if (best === undefined || this.#rankOf(server) < this.#rankOf(best)) best = server;
    }
    return best;
  }

  /** Lower is better. A probe of the spare travels far, so a slow one is still better than a server that says no. */
  #rankOf(server: WatchedNode): number {
    if (server.isSilent) return server === this.#spare ? 1 : 3;
    return server.health === "ready" ? 0 : 2;
  }

  close(): void {
    for (const server of this.#servers) {
      server.stop();
      server.agent.destroy();
    }
  }
}
