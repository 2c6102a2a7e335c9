// The CDN or the balancers in front of Caddy. A wrong entry does not stop a start. It is left out, which trusts nobody more.
import { ConfigError, readProxies } from "@quorumbook/server-kit";

export const BALANCERS = "QUORUMBOOK_GATEWAY_BALANCERS";

interface Balancers {
  readonly networks: readonly string[];
  /** Says what is wrong with each entry that was left out. */
  readonly faults: readonly string[];
}

export function balancersIn(env: NodeJS.ProcessEnv): Balancers {
  const networks: string[] = [];
  const faults: string[] = [];
  for (const entry of env[BALANCERS]?.split(",") ?? []) {
    try {
      networks.push(...readProxies(BALANCERS, entry.trim()).map(plainForm));
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      faults.push(error.message);
    }
  }
  return { networks, faults };
}

/** Caddy refuses some spellings that the entry point takes, such as a zone or a length of `08`. */
function plainForm(network: string): string {
  const [address = "", bits] = network.split("/");
  return address.replace(/%.*/, "") + (bits === undefined ? "" : `/${Number(bits)}`);
}
