// A system that other machines can reach: its address, and what its owner must know.
import { once } from "node:events";
import { connect, createServer, type Server } from "node:net";
import { networkInterfaces } from "node:os";
import { join } from "node:path";
import { isPrivateName } from "@quorumbook/server-kit";
import { CommandError } from "../lib/command-error.ts";
import { httpJson } from "../lib/http-json.ts";
import { qrCode } from "../lib/qr-code.ts";
import { splice } from "../lib/splice.ts";
import { balancersIn } from "../caddy/balancers.ts";
import { authorityFile } from "../caddy/caddy.ts";
import { HOST } from "../config/ports.ts";
import { entryHostOf, type Settings } from "../config/settings.ts";

const EVERY_ADDRESS = ["0.0.0.0", "::"];
const VIRTUAL_INTERFACE =
  /^(?:docker|podman|br-|bridge|veth|virbr|lx[cd]|cni|vm|vbox|virtualbox|u?tun|tap|ppp|wg|zt|tailscale)|vpn/i;
const WIRELESS_INTERFACE = /^(?:wl|wi-?fi|en0$)/i;

/** The address that people open. */
export function addressOf(settings: Settings): string {
  return `${settings.domain?.origin ?? networkOrigins(settings)[0] ?? `http://${HOST}:${settings.port}`}/`;
}

/** Where other machines can reach the entry point, the likeliest first. */
export function networkOrigins(
  { host, port }: Pick<Settings, "host" | "port">,
  readInterfaces = networkInterfaces,
): string[] {
  if (host === undefined) return [];
  const names = EVERY_ADDRESS.includes(host) ? ownAddresses(readInterfaces()) : [host];
  return names.map((name) => `http://${name.includes(":") ? `[${name}]` : name}:${port}`);
}

/** Lines for the banner. */
export async function outsideNotes(
  settings: Settings,
  env: NodeJS.ProcessEnv,
  isFirstStart = false,
): Promise<string[]> {
  const { domain, acmeUrl, host, port, dataDir } = settings;
  const notes: string[] = [];
  const isNewOperator = isFirstStart && env["QUORUMBOOK_RULES"]?.includes('"cashier"') === true;
  if ((env["QUORUMBOOK_ADMIN_SECOND_FACTOR"] || (isNewOperator ? "1" : "0")) === "1") {
    // Browsers refuse passkeys under an IP address.
    notes.push(
      `Staff have their rights only with a passkey. Add one at ${domain?.origin ?? `http://localhost:${port}`}/account`,
    );
  }
  if (domain === undefined && host === undefined) return notes;
  if (domain === undefined) {
    notes.push(
      "Phones open the book with this code:",
      ...qrCode(addressOf(settings)),
      "This is plain HTTP: use it only on a network that you trust.",
    );
  } else if (isPrivateName(domain) && acmeUrl === undefined) {
    notes.push(
      `No public authority signs for ${domain.hostname}. Browsers must trust ${authorityFile(dataDir)}`,
    );
  } else {
    notes.push(
      `The certificate comes once ${domain.hostname} reaches this machine's port 80 or 443: see ${join(dataDir, "logs", "caddy.log")}`,
    );
  }
  notes.push(...balancersIn(env).faults.map((fault) => `Warning: ${fault}. That entry is ignored.`));
  // A book without the rule is `self`. Rules that cannot be read give no reason for a warning.
  const rules = await httpJson(`http://${HOST}:${port}/api/rules?consistency=linearizable`, {
    timeoutMs: 10_000,
  }).catch(() => undefined);
  const { payments = "self" } = (rules?.json ?? {}) as { payments?: string };
  if (rules?.status === 200 && payments === "self") {
    notes.push('Warning: the rule "payments" is "self", so every customer can credit themselves any amount.');
  }
  return [...notes, ""];
}

/**
 * Commands and feeds on this machine look for the entry point on loopback. If it listens on one other address only,
 * this passes their connections on.
 */
export async function relayLoopback(settings: Settings): Promise<Server | undefined> {
  const host = entryHostOf(settings);
  const { port } = settings;
  if (host === HOST || EVERY_ADDRESS.includes(host)) return undefined;
  const relay = createServer((local) => splice(local.unref(), connect(port, host).unref()));
  try {
    await once(relay.listen(port, HOST), "listening");
  } catch (error) {
    throw new CommandError(`cannot listen on ${HOST} port ${port}: ${(error as Error).message}`, undefined, {
      cause: error,
    });
  }
  return relay;
}

/** A phone is most likely on the Wi-Fi, and is never on the network of a VPN, a virtual machine or containers. */
function ownAddresses(interfaces: ReturnType<typeof networkInterfaces>): string[] {
  const scoreOf = (name: string, address: string): number =>
    VIRTUAL_INTERFACE.test(name) || /^(?:169\.254|192\.168\.56)\./.test(address)
      ? -1
      : 2 * Number(WIRELESS_INTERFACE.test(name)) + Number(address.startsWith("192.168."));
  return Object.entries(interfaces)
    .flatMap(([name, addresses = []]) =>
      addresses
        .filter(({ family, internal }) => family === "IPv4" && !internal)
        .map(({ address }) => ({ address, score: scoreOf(name, address) })),
    )
    .toSorted((a, b) => b.score - a.score)
    .map(({ address }) => address);
}
