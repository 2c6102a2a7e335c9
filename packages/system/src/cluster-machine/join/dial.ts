import { once } from "node:events";
import { connect, createSecureContext, type TLSSocket } from "node:tls";
import { joinAddressBeside } from "./addresses.ts";
import type { Certificates, OnRenewal } from "./renewal.ts";

const CONNECT_MS = 2_000;

/** Calls the join port of the member with this Raft address. Undefined unless it answers, and speaks the protocol. */
type Dial = (raft: string, protocol: string) => Promise<TLSSocket | undefined>;

export function memberDialler(certificates: Certificates, onRenewal: OnRenewal | undefined): Dial {
  let secureContext = contextOf(certificates);
  onRenewal?.((renewed) => (secureContext = contextOf(renewed)));
  return async (raft, protocol) => {
    const socket = connect({
      ...joinAddressBeside(raft),
      secureContext,
      ALPNProtocols: [protocol],
      checkServerIdentity: () => undefined,
    });
    socket.on("error", () => socket.destroy());
    return await once(socket, "secureConnect", { signal: AbortSignal.timeout(CONNECT_MS) }).then(
      () => socket.setNoDelay(),
      () => void socket.destroy(),
    );
  };
}

function contextOf({ own, ca }: Certificates) {
  return createSecureContext({ ...own, ca, minVersion: "TLSv1.3" });
}
