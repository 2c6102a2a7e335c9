// A machine that has missed a rotation shares no authority with the others any more. It asks them for the cluster's values,
// which only members can open. The answer counts if it proves the own key of a member that this machine knows.
import { createHmac, randomBytes } from "node:crypto";
import { connect } from "node:tls";
import type { ClusterRecords } from "@quorumbook/server-kit";
import { readHeld, readMemberKey } from "../shared-values/held-files.ts";
import { seal, unseal } from "../shared-values/seal.ts";
import { joinAddressBeside } from "../join/addresses.ts";
import {
  lineOf,
  readMessage,
  VALUES_PROTOCOL,
  type ValuesAnswer,
  type ValuesRequest,
} from "../join/messages.ts";

const ANSWER_MS = 3_000;
const ANSWER_LENGTH_MAX = 1 << 17;

/** @param peers maps ids to Raft addresses. @param offer gets each newer record of values */
export async function askForValues(
  dataDir: string,
  peers: Readonly<Record<string, string>>,
  offer: (sealed: string) => void,
): Promise<void> {
  const { sealed: own, revision } = readHeld(dataDir);
  if (own === "") return;
  const { keys } = JSON.parse(own) as ClusterRecords["values"];
  const ask = async ([id, address]: readonly [string, string]): Promise<void> => {
    const [key, nonce] = [keys[id], randomBytes(32).toString("base64url")];
    if (key === undefined) return;
    const challenge = await seal({ nonce }, [key]);
    const socket = connect({
      ...joinAddressBeside(address),
      ALPNProtocols: [VALUES_PROTOCOL],
      rejectUnauthorized: false,
    });
    const timer = setTimeout(() => socket.destroy(), ANSWER_MS);
    socket.on("error", () => socket.destroy()).write(lineOf({ revision, challenge }));
    const { sealed, proof } = ((await readMessage(socket, ANSWER_LENGTH_MAX)) ?? {}) as ValuesAnswer;
    clearTimeout(timer);
    socket.destroy();
    if (typeof sealed === "string" && proof === proofOf(nonce, sealed)) offer(sealed);
  };
  await Promise.all(Object.entries(peers).map(ask));
}

/** The answer is empty unless this machine has newer values. */
export async function answerForValues(dataDir: string, request: unknown): Promise<ValuesAnswer> {
  const { revision, challenge } = (request ?? {}) as Partial<ValuesRequest>;
  if (typeof revision !== "number" || typeof challenge !== "string") return {};
  const [held, key] = [readHeld(dataDir), readMemberKey(dataDir)];
  const nonce = key && revision < held.revision && (await unseal(challenge, key))?.["nonce"];
  return typeof nonce === "string" ? { sealed: held.sealed, proof: proofOf(nonce, held.sealed) } : {};
}

function proofOf(nonce: string, sealed: string): string {
  return createHmac("sha256", nonce).update(sealed).digest("base64url");
}
