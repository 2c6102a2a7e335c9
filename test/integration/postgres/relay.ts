// A network between an instance and its database, which fails at a chosen statement.
import { connect, createServer, type Socket } from "node:net";
import { freePort } from "@quorumbook/test-support";
import { onTestFinished } from "vitest";

/**
 * - `deliver`: nothing fails, and the test only learns of the moment.
 * - `close after`: the statement arrives, and the connection closes in place of the response.
 * - `silence after`: the statement arrives, and then nothing passes. Neither side learns of the other's close.
 * - `silence within`: the same, but the statement's last bytes never arrive.
 */
type Fate = "deliver" | "close after" | "silence after" | "silence within";

/** More than the messages with which `pg` follows a statement's values. */
const TAIL_BYTES = 40;

export async function newRelay(target: number) {
  const sockets = new Set<Socket>();
  let armed: { pattern: RegExp; fate: Fate; resolve: () => void } | undefined;
  const relay = {
    port: await freePort(),
    /** If set, the database's responses pause this long after each chunk. */
    pauseMs: 0,
    /** Resolves when the next matching statement has met its fate. */
    at: (pattern: RegExp, fate: Fate) => new Promise<void>((resolve) => (armed = { pattern, fate, resolve })),
    closeAll: () => sockets.forEach((socket) => socket.destroy()),
  };
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port: target, host: "127.0.0.1", noDelay: true });
    let fate: Fate = "deliver";
    for (const [socket, other] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(socket.on("error", () => undefined));
      socket.on("close", () => {
        sockets.delete(socket);
        if (!fate.startsWith("silence")) other.destroySoon();
      });
    }
    near.on("data", (bytes: Buffer) => {
      if (fate !== "deliver") return;
      if (armed?.pattern.test(bytes.toString("latin1"))) {
        ({ fate } = armed);
        armed.resolve();
        armed = undefined;
      }
      far.write(fate === "silence within" ? bytes.subarray(0, -TAIL_BYTES) : bytes);
    });
    far.on("data", (bytes: Buffer) => {
      if (fate === "close after") near.destroy();
      if (fate !== "deliver") return;
      near.write(bytes);
      if (relay.pauseMs === 0) return;
      far.pause();
      setTimeout(() => far.resume(), relay.pauseMs);
    });
  });
  await new Promise<void>((resolve) => server.listen(relay.port, "127.0.0.1", resolve));
  onTestFinished(() => {
    server.close();
    relay.closeAll();
  });
  return relay;
}
