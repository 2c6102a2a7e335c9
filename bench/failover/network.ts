// Faults of the network. Call these only inside the namespaces that enclosed.ts runs in.
import { execFile, spawn } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";

async function run(line: string): Promise<string> {
  const [program = "", ...words] = line.split(" ");
  return (await promisify(execFile)(program, words)).stdout;
}

export async function openNetwork(): Promise<void> {
  // `ip netns` keeps its names in /run, which must not be the computer's.
  await run("mount --no-mtab -t tmpfs tmpfs /run");
  await run("ip link set lo up");
  await run("nft add table inet faults");
  // At the receiver, so that the sender gets no error.
  for (const chain of ["link", "loss"])
    await run(`nft add chain inet faults ${chain} { type filter hook input priority 0 ; }`);
}

/** Drops all packets from and to the sockets that a process has now. @returns what repairs it */
export async function dropLink(pid: number): Promise<() => Promise<unknown>> {
  const sockets = (await run("ss -Htuanp exclude time-wait")).split("\n");
  const own = sockets.filter((line) => line.includes(`pid=${pid},`));
  await drop("link", [...new Set(own.map((line) => Number(/:(\d+)\s/.exec(line)?.[1])))], "");
  return () => run("nft flush chain inet faults link");
}

/** Drops this share of the packets from and to these ports. */
export function loseShare(ports: readonly number[], percent: number): Promise<void> {
  return drop("loss", ports, `numgen random mod 100 < ${percent} `);
}

async function drop(chain: string, ports: readonly number[], condition: string): Promise<void> {
  const rule = (end: string): string =>
    `add rule inet faults ${chain} meta l4proto { tcp, udp } th ${end} { ${ports.join(", ")} } ${condition}drop`;
  await run(`nft ${rule("sport")} ; ${rule("dport")}`);
}

export interface Host {
  readonly address: string;
  /** The words that run a command on it. */
  readonly enter: readonly string[];
}

/** Hosts on one bridge, whose links delay each packet. It uses wirefilter, because not every kernel has netem. */
export async function delayedHosts(
  count: number,
  { delayMs, jitterMs }: { readonly delayMs: number; readonly jitterMs: number },
  folder: string,
): Promise<Host[]> {
  await run("ip link add hub up type bridge");
  const hosts: Host[] = [];
  for (let n = 1; n <= count; n++) {
    const [address, socket] = [`10.0.0.${n}`, join(folder, `switch${n}`)];
    for (const line of [
      `ip netns add host${n}`,
      `ip link add near${n} up type bridge`,
      `ip link add plug${n} master near${n} up type veth peer name eth0 netns host${n}`,
      `ip -n host${n} addr add ${address}/24 dev eth0`,
      `ip -n host${n} link set eth0 up`,
      `ip tuntap add inner${n} mode tap`,
      `ip tuntap add outer${n} mode tap`,
      `ip link set inner${n} master near${n} up`,
      `ip link set outer${n} master hub up`,
      `vde_switch --daemon --hub --tap inner${n} --sock ${socket}`,
    ])
      await run(line);
    // It runs until its standard input closes, and ends with the namespaces.
    const words = ["-v", `${socket}:tap://outer${n}`, "-d", `${delayMs}+${jitterMs}`];
    spawn("wirefilter", words, { stdio: ["pipe", "ignore", "ignore"] }).unref();
    hosts.push({ address, enter: ["nsenter", `--net=/run/netns/host${n}`] });
  }
  return hosts;
}
