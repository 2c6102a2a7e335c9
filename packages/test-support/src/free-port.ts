import { createServer } from "node:net";

// Below the ephemeral ports, which outgoing connections can take at any time.
const FIRST = 20_000;
const LAST = 32_000;

/** Always advances, so that this process does not hand out a port twice. */
let next = FIRST + Math.floor(Math.random() * (LAST - FIRST));

/** Consecutive free ports on loopback. */
export async function freePorts(count: number): Promise<readonly number[]> {
  for (let looked = 0; looked < LAST - FIRST; looked += count) {
    if (next + count > LAST) next = FIRST;
    const first = next;
    next += count;
    const ports = Array.from({ length: count }, (_, offset) => first + offset);
    if ((await Promise.all(ports.map(isFree))).every(Boolean)) return ports;
  }
  throw new Error(`no ${count} free ports in a row were found`);
}

export async function freePort(): Promise<number> {
  return (await freePorts(1))[0] as number;
}

/** As `host:port`. */
export async function freeAddress(): Promise<string> {
  return `127.0.0.1:${await freePort()}`;
}

function isFree(port: number): Promise<boolean> {
  return new Promise((settle) => {
    const probe = createServer();
    probe.once("error", () => settle(false));
    probe.listen({ host: "127.0.0.1", port, exclusive: true }, () => probe.close(() => settle(true)));
  });
}
