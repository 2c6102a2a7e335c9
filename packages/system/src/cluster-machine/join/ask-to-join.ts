// The new machine's side of a join. It sends the token only to a member of the authority that the token names.
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { connect, type ConnectionOptions, type TLSSocket } from "node:tls";
import { CommandError } from "../../lib/command-error.ts";
import { textOf } from "./addresses.ts";
import {
  type Grant,
  JOIN_PROTOCOL,
  type JoinAnswer,
  type JoinRequest,
  lineOf,
  type ListedRequest,
  readMessage,
} from "./messages.ts";
import { fingerprintOf, type Token, tokenText } from "./token.ts";

const CONNECT_MS = 10_000;
/** A member may wait for an election, and for other joins. */
const ANSWER_MS = 90_000;
const ANSWER_LENGTH_MAX = 4 << 20;

export interface FoundMember {
  /** The certificate of the cluster's authority, in PEM. */
  readonly ca: string;
  /** This machine has reached the member from this address. */
  readonly ownHost: string;
}

/** Looks at the member's certificates, and sends nothing. @throws CommandError */
export async function findMember(token: Token): Promise<FoundMember> {
  const socket = await open(token, { rejectUnauthorized: false });
  const issuer: Buffer | undefined = socket.getPeerCertificate(true).issuerCertificate?.raw;
  const ownHost = socket.localAddress ?? "";
  socket.destroy();
  if (issuer !== undefined && fingerprintOf(issuer) === token.authority)
    return { ca: new X509Certificate(issuer).toString(), ownHost };
  throw new CommandError(
    `${textOf(token.address)} does not belong to the cluster that the token names, so the token was not sent. If the cluster has replaced its secrets since, print a new token`,
  );
}

/** @throws CommandError with the member's refusal */
export async function askToJoin(
  token: Token,
  ca: string,
  request: Omit<JoinRequest, "token">,
): Promise<Grant> {
  // The authority signs only for members, and any member will do.
  const socket = await open(token, { ca, checkServerIdentity: () => undefined });
  const answer = await exchange(socket, { ...request, token: tokenText(token) });
  if (answer === undefined)
    throw new CommandError(
      `${textOf(token.address)} did not respond. Run this again; if the token counts as used, print a new one`,
    );
  if ("refusal" in answer) throw new CommandError(answer.refusal);
  return answer.grant;
}

/** Sends the request, and closes the connection after the answer. */
export async function exchange(
  socket: TLSSocket,
  request: JoinRequest | ListedRequest,
): Promise<JoinAnswer | undefined> {
  socket.setTimeout(ANSWER_MS, () => socket.destroy());
  socket.write(lineOf(request));
  const answer = await readMessage(socket, ANSWER_LENGTH_MAX);
  socket.destroy();
  return isAnswer(answer) ? answer : undefined;
}

function isAnswer(value: unknown): value is JoinAnswer {
  return value instanceof Object && ("grant" in value || "refusal" in value);
}

async function open({ address }: Token, trust: ConnectionOptions): Promise<TLSSocket> {
  let socket: TLSSocket | undefined;
  try {
    socket = connect({ ...address, ...trust, minVersion: "TLSv1.3", ALPNProtocols: [JOIN_PROTOCOL] });
    socket.on("error", () => socket?.destroy());
    await once(socket, "secureConnect", { signal: AbortSignal.timeout(CONNECT_MS) });
    return socket;
  } catch (cause) {
    socket?.destroy();
    const { name, code, message } = cause as NodeJS.ErrnoException;
    const why = name === "AbortError" ? `no answer within ${CONNECT_MS / 1_000} s` : (code ?? message);
    throw new CommandError(
      `there is no TLS connection to ${textOf(address)} (${why}), so the token was not sent. ` +
        `That machine must run, both clocks must be right, and the ports ${address.port} and ${address.port + 1} must be open between the two`,
      undefined,
      { cause },
    );
  }
}
