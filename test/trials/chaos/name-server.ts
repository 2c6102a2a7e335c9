// A name server for the enclosure. It gives 127.0.0.1 for every name, after a delay that a fault can set.
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram } from "../system/run-program.ts";

const HEADER_BYTES = 12;
const TYPE_A = 1;
/** RFC 1035 §4.1.3: the question's name, type A, class IN, no caching, four bytes of address. */
const LOOPBACK = Buffer.from([0xc0, HEADER_BYTES, 0, TYPE_A, 0, 1, 0, 0, 0, 0, 0, 4, 127, 0, 0, 1]);

/** Call it only inside the enclosure: it covers /etc/resolv.conf. */
export async function startNameServer(folder: string): Promise<{ delayMs: number }> {
  const server = { delayMs: 0 };
  const socket = createSocket("udp4", (query, { port, address }) => {
    setTimeout(() => socket.send(answerTo(query), port, address), server.delayMs).unref();
  });
  await once(socket.bind(53, "127.0.0.1"), "listening");
  socket.unref();
  const config = join(folder, "resolv.conf");
  writeFileSync(config, "nameserver 127.0.0.1\noptions timeout:2 attempts:1\n");
  await runProgram("mount", "--no-mtab", "--bind", config, "/etc/resolv.conf");
  return server;
}

function answerTo(query: Buffer): Buffer {
  const typeAt = query.indexOf(0, HEADER_BYTES) + 1;
  const records = query.readUInt16BE(typeAt) === TYPE_A ? [LOOPBACK] : [];
  const flagsAndCounts = Buffer.from([0x81, 0x80, 0, 1, 0, records.length, 0, 0, 0, 0]);
  return Buffer.concat([
    query.subarray(0, 2),
    flagsAndCounts,
    query.subarray(HEADER_BYTES, typeAt + 4),
    ...records,
  ]);
}
