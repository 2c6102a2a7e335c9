// A listed machine's side of a join. It takes a grant only from a member that proves the join secret.
import { createServer } from "node:tls";
import { JOIN_SECRET, type Placement } from "../../config/placement.ts";
import { CommandError } from "../../lib/command-error.ts";
import { joinAddress, listenAt, raftAddress } from "./addresses.ts";
import { exchange } from "./ask-to-join.ts";
import { CALL_BACK_PROTOCOL, callStranger, isSameProof, LISTED_PROTOCOL, proofOf } from "./listed-call.ts";
import type { KeyPair } from "./machine.ts";
import type { ListedGrant } from "./messages.ts";

const CALLERS_MAX = 64;
const CALLER_MS = 5_000;

export interface Applicant extends Pick<Placement, "host" | "secret"> {
  /** The entry point's port, on all machines. */
  readonly port: number;
  /** A certificate of its own making, by which the member recognises it. */
  readonly own: KeyPair;
  readonly memberKey: string;
}

/** Returns those of the hosts at which a member of some cluster answers. */
export async function membersAmong(hosts: readonly string[], port: number): Promise<string[]> {
  const sockets = await Promise.all(
    hosts.map((host) => callStranger(joinAddress(host, port), LISTED_PROTOCOL)),
  );
  for (const socket of sockets) socket?.destroy();
  return hosts.filter((_, at) => sockets[at] !== undefined);
}

/** @throws CommandError with the member's refusal */
export async function askAsListed(
  member: string,
  { host, secret, port, own, memberKey }: Applicant,
): Promise<ListedGrant> {
  const server = createServer(
    { ...own, ALPNProtocols: [CALL_BACK_PROTOCOL], handshakeTimeout: CALLER_MS },
    (socket) => socket.destroy(),
  );
  server.maxConnections = CALLERS_MAX;
  server.on("tlsClientError", (_error, socket) => socket.destroy());
  await listenAt(server, joinAddress(host, port));
  try {
    const socket = await callStranger(joinAddress(member, port), LISTED_PROTOCOL, own);
    if (socket === undefined) throw new CommandError("it does not respond");
    const expected = proofOf("member", secret, socket);
    const proof = proofOf("newcomer", secret, socket);
    const answer = await exchange(socket, { address: raftAddress(host, port), memberKey, proof });
    if (answer === undefined) throw new CommandError("it gave no answer");
    if ("refusal" in answer) throw new CommandError(answer.refusal);
    if ("proof" in answer && isSameProof(answer.proof, expected)) return answer;
    throw new CommandError(`it has not proved that it has ${JOIN_SECRET}`);
  } finally {
    server.close();
  }
}
