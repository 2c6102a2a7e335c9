// A TCP proxy on loopback that acts like a long link, and perhaps a narrow one.
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export interface LinkOptions {
  /** Added to everything that the caller sends. Answers are not delayed, so this is the round trip. */
  readonly delayMs: number;
  readonly bytesPerSecond?: number;
}

export interface FarLink {
  readonly address: string;
  /** Bytes that callers have sent through it. */
  readonly bytes: number;
  close(): void;
}

/** Leads to a port on loopback. */
export async function openFarLink(port: number, options: LinkOptions): Promise<FarLink> {
  const { delayMs, bytesPerSecond = Number.POSITIVE_INFINITY } = options;
  const sockets: Socket[] = [];
  let bytes = 0;
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port, host: "127.0.0.1", noDelay: true });
    sockets.push(near, far);
    near.on("data", (chunk: Buffer) => {
      bytes += chunk.length;
      setTimeout(() => far.write(chunk), delayMs);
      if (!Number.isFinite(bytesPerSecond)) return;
      near.pause();
      setTimeout(() => near.resume(), (1000 * chunk.length) / bytesPerSecond);
    });
    far.pipe(near);
    near.on("error", () => undefined).on("close", () => far.destroy());
    far.on("error", () => undefined).on("close", () => near.destroy());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    get bytes() {
      return bytes;
    },
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
