// A delaying proxy in front of a host's Raft port. It runs in that host's network namespace, and keeps the namespace
// alive. Firewall rules redirect the peers' connections to it. A JSON line on standard input sets the delay:
// {"delayMs": 50, "jitterMs": 30}. Bytes stay in order.
// It delays bytes instead of packets, because not every kernel has netem.
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { createInterface } from "node:readline";

const [address = "", port = "", behind = ""] = process.argv.slice(2);
/** Above this, a slow reader blocks the writer, like a TCP window. */
const QUEUED_BYTES_MAX = 1 << 20;

let delayMs = 0;
let jitterMs = 0;

createInterface({ input: process.stdin })
  .on("line", (line) => {
    ({ delayMs, jitterMs } = JSON.parse(line) as { delayMs: number; jitterMs: number });
  })
  // The parent has exited.
  .on("close", () => process.exit(0));

const listener = createServer({ noDelay: true, allowHalfOpen: true }, (client) => {
  const server = connect({ host: address, port: Number(behind), noDelay: true, allowHalfOpen: true });
  pass(client, server);
  pass(server, client);
});
// Print the port, in case the system chose it.
listener.listen(Number(port), () => {
  process.stdout.write(`listening ${(listener.address() as AddressInfo).port}\n`);
});

/** Forwards one direction. An end of stream is delayed like data; an error is passed on at once. */
function pass(from: Socket, to: Socket): void {
  let queued = 0;
  // One queue and one timer, because separate timers can fire out of order by a fraction of a millisecond.
  const line: { readonly dueAt: number; readonly act: () => void }[] = [];
  let lastDueAt = 0;
  const inTurn = (act: () => void): void => {
    const late = delayMs + jitterMs * Math.random();
    lastDueAt = Math.max(lastDueAt, performance.now() + late);
    line.push({ dueAt: lastDueAt, act });
    if (line.length === 1) serve();
  };
  const serve = (): void => {
    for (let next = line[0]; next !== undefined; next = line[0]) {
      const wait = next.dueAt - performance.now();
      if (wait > 0) {
        setTimeout(serve, Math.ceil(wait));
        return;
      }
      next.act();
      line.shift();
    }
  };
  from.on("data", (chunk: Buffer) => {
    queued += chunk.length;
    if (queued > QUEUED_BYTES_MAX) from.pause();
    inTurn(() => {
      const passed = (): void => {
        queued -= chunk.length;
        if (from.isPaused() && queued <= QUEUED_BYTES_MAX) from.resume();
      };
      if (to.writable) to.write(chunk, passed);
    });
  });
  from.once("end", () => inTurn(() => to.end()));
  from.once("error", () => to.resetAndDestroy());
  from.once("close", (hadError) => {
    if (hadError) to.resetAndDestroy();
    else inTurn(() => to.destroySoon());
  });
}
