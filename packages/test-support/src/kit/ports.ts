// Ports come in blocks. A process claims a block by listening on its last port, and keeps it until it ends. So no other
// test can take a port between its choice and its use, or while a killed server is down.
import { createServer, type Server } from "node:net";

/** Below Linux's ephemeral ports, which outgoing connections can take at any time. */
const [FIRST, LAST] = [14_000, 32_000];
const BLOCK = 32;
const BLOCKS = Math.floor((LAST - FIRST) / BLOCK);
/** A system uses the 30 ports from its entry point's on. */
const PORTS_OF_A_SYSTEM = 30;

/** What is left of the block that was claimed last. */
let left: number[] = [];

/** Consecutive ports on loopback, which nobody else gets while this process lives. */
export async function freePorts(count: number): Promise<readonly number[]> {
  if (count >= BLOCK) throw new Error(`at most ${BLOCK - 1} ports in a row can be had, not ${count}`);
  if (left.length < count) left = await claimBlock();
  return left.splice(0, count);
}

export async function freePort(): Promise<number> {
  return (await freePorts(1))[0] as number;
}

/** As `host:port`. */
export async function freeAddress(): Promise<string> {
  return `127.0.0.1:${await freePort()}`;
}

/** The value of `PORT` for a system, with all the ports that follow from it. */
export async function freeEntryPort(): Promise<number> {
  return (await freePorts(PORTS_OF_A_SYSTEM))[0] as number;
}

async function claimBlock(): Promise<number[]> {
  const start = Math.floor(Math.random() * BLOCKS);
  for (let tried = 0; tried < BLOCKS; tried += 1) {
    const first = FIRST + ((start + tried) % BLOCKS) * BLOCK;
    const claim = await listenOn(first + BLOCK - 1);
    if (claim === undefined) continue;
    const ports = Array.from({ length: BLOCK - 1 }, (_, offset) => first + offset);
    // A program that is no test may listen there.
    if ((await Promise.all(ports.map(isFree))).every(Boolean)) {
      claim.unref();
      return ports;
    }
    claim.close();
  }
  throw new Error(`no block of ports between ${FIRST} and ${LAST} is free`);
}

async function isFree(port: number): Promise<boolean> {
  const probe = await listenOn(port);
  return probe !== undefined && new Promise((settle) => probe.close(() => settle(true)));
}

function listenOn(port: number): Promise<Server | undefined> {
  return new Promise((settle) => {
    const server = createServer((socket) => socket.destroy());
    server.once("error", () => settle(undefined));
    server.listen({ host: "127.0.0.1", port, exclusive: true }, () => settle(server));
  });
}
