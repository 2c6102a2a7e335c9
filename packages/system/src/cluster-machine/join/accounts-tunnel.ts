// Without a database, one machine has the accounts. The others reach them over TLS, at auth-server's usual port.
import { createServer, type Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { HOST } from "../../config/ports.ts";
import { splice } from "../../lib/splice.ts";
import { listenAt } from "./addresses.ts";
import { memberDialler } from "./dial.ts";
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

/** Returns a function that closes the tunnel. @throws CommandError if it cannot listen */
export async function openAccountsTunnel({
  port,
  own,
  ca,
  machine,
  onMoved,
  onRenewal,
}: TunnelOptions): Promise<() => void> {
  const dialMember = memberDialler({ own, ca }, onRenewal);
  // Only the member with the accounts speaks this protocol.
  const dial = (raft: string) => dialMember(raft, ACCOUNTS_PROTOCOL);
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
  onRenewal?.(() => endAfterGrace(sockets));
  const pass = async (local: Socket): Promise<void> => {
    sockets.add(local);
    local.on("error", () => local.destroy()).once("close", () => sockets.delete(local));
    const remote = await reach();
    if (local.destroyed) remote?.destroy();
    else if (remote === undefined) refuseUnsent(local);
    else splice(local, remote);
  };
  const server = createServer({ noDelay: true }, (local) => void pass(local));
  await listenAt(server, { host: HOST, port });
  return () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
}
