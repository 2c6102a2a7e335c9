// Without a database, one machine has the accounts. The others reach them over TLS, at auth-server's usual port.
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { pipeline } from "node:stream";
import { connect, createSecureContext, type TLSSocket } from "node:tls";
import { HOST } from "../launcher/ports.ts";
import { joinAddressBeside, listenAt } from "./addresses.ts";
import type { KeyPair, Machine } from "./machine.ts";
import { ACCOUNTS_PROTOCOL } from "./messages.ts";
import { refuseUnsent } from "./refuse-unsent.ts";
import { endAfterGrace, type OnRenewal } from "./renewal.ts";

export interface TunnelOptions {
  readonly port: number;
  readonly own: KeyPair;
  readonly ca: string;
  readonly onRenewal?: OnRenewal;
  readonly machine: () => Pick<Machine, "peers" | "accountsAt">;
  /** The accounts are at another member now, which has replaced their machine. */
  readonly onMoved: (nodeId: string) => void;
}

const CONNECT_MS = 2_000;

/** Returns a function that closes the tunnel. @throws CommandError if it cannot listen */
export async function openAccountsTunnel({
  port,
  own,
  ca,
  machine,
  onMoved,
  onRenewal,
}: TunnelOptions): Promise<() => void> {
  let secureContext = createSecureContext({ ...own, ca, minVersion: "TLSv1.3" });
  const dial = async (raft: string): Promise<TLSSocket | undefined> => {
    const socket = connect({
      ...joinAddressBeside(raft),
      secureContext,
      // Only the member with the accounts speaks this protocol.
      ALPNProtocols: [ACCOUNTS_PROTOCOL],
      checkServerIdentity: () => undefined,
    });
    socket.on("error", () => socket.destroy());
    return await once(socket, "secureConnect", { signal: AbortSignal.timeout(CONNECT_MS) }).then(
      () => socket.setNoDelay(),
      () => void socket.destroy(),
    );
  };
  const reach = async (): Promise<TLSSocket | undefined> => {
    const { peers, accountsAt = "" } = machine();
    const known = peers[accountsAt];
    if (known !== undefined) return await dial(known);
    for (const [nodeId, address] of Object.entries(peers)) {
      const socket = await dial(address);
      if (socket === undefined) continue;
      onMoved(nodeId);
      return socket;
    }
    return undefined;
  };
  const sockets = new Set<Socket>();
  onRenewal?.((renewed) => {
    secureContext = createSecureContext({ ...renewed.own, ca: renewed.ca, minVersion: "TLSv1.3" });
    endAfterGrace(sockets);
  });
  const pass = async (local: Socket): Promise<void> => {
    sockets.add(local);
    local.on("error", () => local.destroy()).once("close", () => sockets.delete(local));
    const remote = await reach();
    if (local.destroyed) remote?.destroy();
    else if (remote === undefined) refuseUnsent(local);
    else pipeline(local, remote, local, () => undefined);
  };
  const server = createServer({ noDelay: true }, (local) => void pass(local));
  await listenAt(server, { host: HOST, port });
  return () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
}
