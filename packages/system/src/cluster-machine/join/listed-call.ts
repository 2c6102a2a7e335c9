// A call between a listed machine and a member. They share no authority yet, so each proves that it has the join secret.
import { createHmac, hash, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { connect, type TLSSocket } from "node:tls";
import type { Address } from "./addresses.ts";
import type { KeyPair } from "./machine.ts";

/** Their names for ALPN. Only a member speaks the first, and only a machine that is asking to join speaks the second. */
export const LISTED_PROTOCOL = "quorumbook-listed/1";
export const CALL_BACK_PROTOCOL = "quorumbook-call-back/1";

const CONNECT_MS = 5_000;

type Side = "newcomer" | "member";

/** Checks no certificate. Returns undefined unless the address answers, and speaks the protocol. */
export async function callStranger(
  address: Address,
  protocol: string,
  own?: KeyPair,
): Promise<TLSSocket | undefined> {
  const socket = connect({
    ...address,
    ...own,
    ALPNProtocols: [protocol],
    minVersion: "TLSv1.3",
    rejectUnauthorized: false,
  });
  socket.on("error", () => socket.destroy());
  await once(socket, "secureConnect", { signal: AbortSignal.timeout(CONNECT_MS) }).catch(() => undefined);
  if (socket.alpnProtocol === protocol) return socket;
  socket.destroy();
  return undefined;
}

/** A proof holds for one side of one connection, so it cannot be replayed, relayed or sent back (RFC 9266). */
export function proofOf(side: Side, secret: string, socket: TLSSocket): string {
  const binding = socket.exportKeyingMaterial(32, "EXPORTER-Channel-Binding", Buffer.alloc(0));
  return createHmac("sha256", secret).update(side).update(binding).digest("base64url");
}

export function isSameProof(given: unknown, expected: string): boolean {
  return (
    typeof given === "string" &&
    timingSafeEqual(hash("sha256", given, "buffer"), hash("sha256", expected, "buffer"))
  );
}
