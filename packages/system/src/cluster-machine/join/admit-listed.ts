// A member decides on a machine that has the join secret instead of a token.
import type { TLSSocket } from "node:tls";
import { JOIN_SECRET, MACHINES, type Placement } from "../../config/placement.ts";
import { CommandError } from "../../lib/command-error.ts";
import { addressIn, joinAddressBeside, textOf } from "./addresses.ts";
import { type Admitter, addLearner, membershipOf, requireDead } from "./admit.ts";
import { CALL_BACK_PROTOCOL, callStranger, isSameProof, proofOf } from "./listed-call.ts";
import type { ListedGrant, ListedRequest } from "./messages.ts";
import { newNodeId } from "./token.ts";

/** What the cluster knows about the join secret. Both need a majority. */
export interface JoinSecretRecords {
  /** @throws CommandError unless the secret admits machines now */
  requireInForce(secret: string): Promise<void>;
  /** These members have lost their disks, so their removal does not end the secret. */
  noteEmptied(nodeIds: readonly string[]): Promise<void>;
}

export interface ListedAdmitter extends Admitter {
  readonly placement: () => Placement | undefined;
  readonly joinSecret: JoinSecretRecords;
}

/** The machine takes the place of whichever member had its address. Calls must not overlap. @throws CommandError */
export async function admitListed(
  admitter: ListedAdmitter,
  request: ListedRequest,
  socket: TLSSocket,
): Promise<ListedGrant> {
  const { address, memberKey } = request;
  const { others = [], secret = "" } = admitter.placement() ?? {};
  if (socket.destroyed) throw new CommandError("the caller has left");
  if (others.length === 0)
    throw new CommandError(`this member has no ${MACHINES}, so it admits only by a token`);
  if (!isSameProof(request.proof, proofOf("newcomer", secret, socket)))
    throw new CommandError(`this member has another ${JOIN_SECRET}`);
  const proof = proofOf("member", secret, socket);
  // All listed machines have the same ports, so a caller cannot choose whom the member dials.
  const { port } = addressIn(admitter.address);
  if (!others.some((host) => textOf({ host, port }) === address))
    throw new CommandError(`this member's ${MACHINES} and PORT do not give the address ${address}`);
  await requireCallerAt(address, socket);
  await admitter.joinSecret.requireInForce(secret);

  const earlier = (await membershipOf(admitter)).members.filter((member) => member.address === address);
  for (const member of earlier) {
    await requireDead(admitter, member);
    if (member.nodeId === admitter.secrets().accountsAt)
      throw new CommandError(
        `${member.nodeId} had the only copy of the accounts. Replace it with a token, as docs/operate/cluster.md says`,
      );
  }
  if (earlier.length > 0) await admitter.joinSecret.noteEmptied(earlier.map(({ nodeId }) => nodeId));
  const [nodeId, replaces] = [newNodeId(), earlier.find(({ voter }) => voter)?.nodeId];
  return { grant: await addLearner(admitter, nodeId, { address, memberKey, replaces }), nodeId, proof };
}

/** The caller owns its name if the machine of that name shows the caller's certificate. */
async function requireCallerAt(address: string, caller: TLSSocket): Promise<void> {
  const expected = caller.getPeerX509Certificate()?.fingerprint256;
  const place = joinAddressBeside(address);
  const called = await callStranger(place, CALL_BACK_PROTOCOL);
  const found = called?.getPeerX509Certificate()?.fingerprint256;
  called?.destroy();
  if (found === undefined || found !== expected)
    throw new CommandError(
      `this member called ${textOf(place)} back, and did not reach the machine that asks. Check that name and port`,
    );
}
