import { connect, createServer, type Socket } from "node:net";
import { afterEach, describe, expect, test } from "vitest";
import { encodeFrameHeader } from "../../src/encoding/frame.ts";
import { nodeRuntime } from "../../src/node-runtime.ts";
import { FrameKind } from "../../src/transport/framed-socket.ts";
import { parseAddress } from "../../src/transport/tcp-options.ts";
import { TcpTransport } from "../../src/transport/tcp-transport.ts";
import type { TransportHandler } from "../../src/transport/transport.ts";
import { type NodeId, nodeId } from "../../src/units.ts";
import { assertNo, freeAddress, waitFor } from "@quorumbook/test-support";

const opened: { close(): Promise<void> }[] = [];
afterEach(async () => {
  await Promise.all(opened.splice(0).map((each) => each.close()));
});

interface End {
  readonly transport: TcpTransport;
  readonly frames: string[];
  readonly connected: Set<NodeId>;
  readonly gone: NodeId[];
  readonly warnings: string[];
}

const a = nodeId("a");
const b = nodeId("b");

async function end(
  id: NodeId,
  listen: string,
  options: { secret?: string; silenceMsMax?: number; bufferedBytesMax?: number } = {},
): Promise<End> {
  const transport = new TcpTransport(
    { clusterId: "c", nodeId: id, incarnation: `${id}-1`, listen, frameBytesMax: 1 << 20, ...options },
    nodeRuntime,
  );
  const made: End = { transport, frames: [], connected: new Set(), gone: [], warnings: [] };
  const handler: TransportHandler = {
    onFrame: (from, frame) => {
      const text = Buffer.from(frame).toString();
      if (text === "nonsense") throw new Error("no message");
      made.frames.push(`${from}: ${text.slice(0, 40)}`);
    },
    onConnected: (peer) => made.connected.add(peer),
    onDisconnected: (peer) => made.connected.delete(peer),
    onGone: (peer) => made.gone.push(peer),
    onPulse: () => {},
    admit: async () => undefined,
    onWarning: (message) => made.warnings.push(message),
  };
  await transport.start(handler);
  opened.push(transport);
  return made;
}

async function pair(
  options: { secret?: string; silenceMsMax?: number } = {},
): Promise<{ one: End; other: End; addresses: Map<NodeId, string> }> {
  const addresses = new Map([
    [a, await freeAddress()],
    [b, await freeAddress()],
  ]);
  const one = await end(a, addresses.get(a) as string, options);
  const other = await end(b, addresses.get(b) as string, options);
  one.transport.setPeers(addressesOf(addresses));
  other.transport.setPeers(addressesOf(addresses));
  return { one, other, addresses };
}

/** One address for each peer. */
const addressesOf = (addresses: ReadonlyMap<NodeId, string>): Map<NodeId, string[]> =>
  new Map([...addresses].map(([id, address]) => [id, [address]]));

const connected = (...ends: readonly End[]): Promise<true> =>
  waitFor(() => ends.every((each) => each.connected.size > 0));

const text = (value: string): Uint8Array[] => [Buffer.from(value)];

/** A raw connection. Resolves to the number of bytes received when the server closes it. */
async function stranger(address: string, speak: (socket: Socket) => void): Promise<number> {
  const socket = connect(parseAddress(address));
  let bytes = 0;
  socket.on("data", (chunk) => {
    bytes += chunk.length;
  });
  socket.on("error", () => {
    // A reset counts as a close.
  });
  speak(socket);
  await new Promise((resolve) => socket.once("close", resolve));
  return bytes;
}

describe("the TCP transport", () => {
  test("carries frames in order, both ways, whatever their size", async () => {
    const { one, other } = await pair();
    await connected(one, other);
    for (let i = 0; i < 500; i++) one.transport.send(b, [Buffer.from(`${i}`), Buffer.alloc(i * 20, " ")]);
    other.transport.send(a, text("back"));
    await waitFor(() => other.frames.length === 500 && one.frames.length === 1);
    assertNo("gap in a stream", () =>
      expect(other.frames.map((frame) => Number(frame.slice(3)))).toEqual(
        Array.from({ length: 500 }, (_, i) => i),
      ),
    );
    expect(one.frames).toEqual(["b: back"]);
  });

  test("drops what cannot be sent, and says so", async () => {
    const { one } = await pair();
    expect(one.transport.send(nodeId("nobody"), text("x"))).toBe(false);
  });

  test("connects again when the peer comes back", async () => {
    const { one, other, addresses } = await pair();
    await connected(one, other);
    await other.transport.close();
    await waitFor(() => one.connected.size === 0);
    expect(one.transport.send(b, text("lost"))).toBe(false);
    const again = await end(b, addresses.get(b) as string);
    again.transport.setPeers(addressesOf(addresses));
    await connected(one, again);
    one.transport.send(b, text("hello again"));
    await waitFor(() => again.frames.length > 0);
    expect(again.frames).toEqual(["a: hello again"]);
  });

  test("dials a caller back at its address, until the caller leaves", async () => {
    const one = await end(a, await freeAddress());
    const other = await end(b, await freeAddress());
    one.transport.setPeers(new Map([[b, [other.transport.address()]]]));
    await connected(one, other);
    other.transport.send(a, text("back"));
    await waitFor(() => one.frames.length > 0);
    expect(other.transport.addressOf(a)).toBe(one.transport.address());
    await one.transport.close();
    await waitFor(() => other.gone.length > 0);
    expect(other.transport.send(a, text("x"))).toBe(false);
  });

  test("tries the next address if there is no answer, or the wrong node answers", async () => {
    const one = await end(a, await freeAddress());
    const other = await end(b, await freeAddress());
    const stranger = await end(nodeId("x"), await freeAddress());
    const places = [await freeAddress(), stranger.transport.address(), other.transport.address()];
    one.transport.setPeers(new Map([[b, places]]));
    await connected(one, other);
    expect(one.transport.addressOf(b)).toBe(other.transport.address());
    expect(one.warnings.join()).toContain("this node is x");
  });

  test("refuses a clone of a live peer, but admits a restarted peer", async () => {
    const { one, other, addresses } = await pair();
    await connected(one, other);
    const copy = await end(b, await freeAddress());
    copy.transport.setPeers(addressesOf(addresses));
    await waitFor(() => copy.warnings.length > 0 && one.warnings.length > 0);
    expect(copy.warnings[0]).toContain("two processes run as node b");
    expect(one.warnings[0]).toContain(copy.transport.address());
    expect(one.connected).toContain(b);
    await other.transport.close();
    await connected(copy);
  });

  test("reports a peer as gone when its last connection closes", async () => {
    const { one, other } = await pair();
    await connected(one, other);
    for (let i = 0; i < 100; i++) other.transport.send(a, text(`${i}`));
    await waitFor(() => one.frames.length === 100);
    expect(one.gone).toEqual([]);
    await other.transport.close();
    await waitFor(() => one.gone.length > 0);
    expect(one.gone).toEqual([b]);
    expect(one.connected.size).toBe(0);
  });

  test("refuses a peer with the wrong secret, with a warning", async () => {
    const addresses = new Map([
      [a, await freeAddress()],
      [b, await freeAddress()],
    ]);
    const one = await end(a, addresses.get(a) as string, { secret: "right" });
    const other = await end(b, addresses.get(b) as string, { secret: "wrong" });
    one.transport.setPeers(addressesOf(addresses));
    other.transport.setPeers(addressesOf(addresses));
    await waitFor(() =>
      [one, other].every(({ warnings, connected: peers }) => warnings.length + peers.size > 0),
    );
    assertNo("wrongly granted access", () => expect(one.connected.size + other.connected.size).toBe(0));
    expect(one.warnings.join("\n")).toContain("does not know the cluster's secret");
  });

  test("closes only the connections that send garbage or oversized frames, with a warning", async () => {
    const { one, other, addresses } = await pair();
    await connected(one, other);
    const address = addresses.get(a) as string;
    await stranger(address, (socket) => socket.write("GET / HTTP/1.1\r\n\r\n"));
    await stranger(address, (socket) => socket.write(Buffer.alloc(64, 0xff)));
    await stranger(address, (socket) => socket.write(Buffer.alloc(64, 0)));
    expect(one.warnings.length).toBeGreaterThanOrEqual(3);
    other.transport.send(a, text("still here"));
    await waitFor(() => one.frames.length > 0);
    expect(one.frames).toEqual(["b: still here"]);
  });

  test("limits the frame size and handshake time of unauthenticated peers", async () => {
    // After a stall, a short deadline would pass before the frame is read.
    const patient = await end(a, await freeAddress(), { silenceMsMax: 600_000 });
    const body = [Buffer.alloc(5000)];
    await stranger(patient.transport.address(), (socket) =>
      socket.write(encodeFrameHeader(FrameKind.handshake, body)),
    );
    expect(patient.warnings[0]).toContain("longer than the 4096 allowed");

    const one = await end(a, await freeAddress(), { silenceMsMax: 100 });
    const dawdle = () =>
      stranger(one.transport.address(), (socket) => {
        const chatter = setInterval(() => socket.write(encodeFrameHeader(FrameKind.ping, [])), 10);
        socket.once("close", () => clearInterval(chatter));
      });
    // One time-out also happens to a member on a busy machine.
    await dawdle();
    expect(one.warnings).toEqual([]);
    for (let count = 0; count < 5; count++) await dawdle();
    expect(one.warnings[0]).toMatch(/^127\.0\.0\.1: .*the handshake timed out/);
  });

  test("disconnects a peer that sends malformed messages, and lets it reconnect", async () => {
    const { one, other } = await pair();
    await connected(one, other);
    one.transport.send(b, text("nonsense"));
    await waitFor(() => other.warnings.length > 0);
    expect(other.warnings[0]).toContain("no message");
    await waitFor(async () => {
      one.transport.send(b, text("sense"));
      return other.frames.includes("a: sense") ? true : undefined;
    });
  });

  test("closes connections that fall silent or never send", async () => {
    const silent = createServer(() => {
      // Accepts and says nothing.
    });
    await new Promise<void>((resolve) => silent.listen(0, "127.0.0.1", resolve));
    const address = silent.address();
    if (address === null || typeof address === "string") throw new Error("no port");
    let dialled = 0;
    silent.on("connection", () => {
      dialled += 1;
    });
    const one = await end(a, await freeAddress(), { silenceMsMax: 100 });
    one.transport.setPeers(new Map([[b, [`127.0.0.1:${address.port}`]]]));
    await waitFor(() => dialled >= 2);
    expect(one.connected.size).toBe(0);
    await stranger(one.transport.address(), () => {
      // The connection is closed anyway.
    });
    silent.close();
  });

  test("closes a connection whose frame never completes because of a corrupt length", async () => {
    const addresses = new Map([
      [a, await freeAddress()],
      [b, await freeAddress()],
    ]);
    // The sender's pings are swallowed too. It must not give up before the receiver does.
    const one = await end(a, addresses.get(a) as string, { silenceMsMax: 600_000 });
    const other = await end(b, addresses.get(b) as string, { silenceMsMax: 200 });
    let damage = false;
    const relay = createServer((near) => {
      const far = connect(parseAddress(addresses.get(b) as string));
      far.pipe(near);
      near.on("data", (piece: Buffer) => {
        // Half a megabyte is a valid length, but pings alone would take days to fill it.
        if (damage) piece[2] = 8;
        damage = false;
        far.write(piece);
      });
      for (const [socket, peer] of [
        [near, far],
        [far, near],
      ] as const) {
        socket.on("error", () => peer.destroy());
        socket.on("close", () => peer.destroy());
      }
    }).listen(0, "127.0.0.1");
    await new Promise((resolve) => relay.once("listening", resolve));
    const { port } = relay.address() as { port: number };
    one.transport.setPeers(new Map([[b, [`127.0.0.1:${port}`]]]));
    other.transport.setPeers(addressesOf(addresses));
    await connected(one, other);
    damage = true;
    one.transport.send(b, text("swallowed"));
    await waitFor(async () => {
      one.transport.send(b, text("heard"));
      return other.frames.length > 0 ? true : undefined;
    });
    expect(other.frames[0]).toBe("a: heard");
    expect(other.warnings).toContain("a: malformed: a frame stays incomplete");
    await one.transport.close();
    relay.close();
  });

  test("bounds the send buffer for a peer that does not read", async () => {
    // On a busy machine, filling the buffer can take longer than a peer may be silent.
    const { one, other } = await pair({ silenceMsMax: 600_000 });
    await connected(one, other);
    let sent = 0;
    // One turn: nothing is written to the socket before the turn is over.
    while (one.transport.send(b, [Buffer.alloc(1 << 20)])) sent += 1;
    expect(sent).toBeGreaterThanOrEqual(60);
    expect(sent).toBeLessThanOrEqual(70);
    expect(one.warnings.join()).toContain("frames to it are dropped");
    await waitFor(() => other.frames.length === sent);
  });
});
