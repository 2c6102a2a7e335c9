// The port at which a member admits new machines, and passes other members on to its servers.
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { createServer, type TLSSocket } from "node:tls";
import type { StoredCertificate } from "../../caddy/certificate-store.ts";
import { HOST } from "../../config/ports.ts";
import { CommandError } from "../../lib/command-error.ts";
import { splice } from "../../lib/splice.ts";
import { type Address, listenAt } from "./addresses.ts";
import { admit } from "./admit.ts";
import { admitListed, type ListedAdmitter } from "./admit-listed.ts";
import { serveDetour } from "./detour.ts";
import { LISTED_PROTOCOL } from "./listed-call.ts";
import {
  ACCOUNTS_PROTOCOL,
  type Answer,
  CERTIFICATE_PROTOCOL,
  JOIN_PROTOCOL,
  type JoinAnswer,
  type JoinRequest,
  lineOf,
  type ListedRequest,
  readMessage,
  VALUES_PROTOCOL,
  type ValuesAnswer,
} from "./messages.ts";
import { refuseUnsent } from "./refuse-unsent.ts";
import { type Certificates, endAfterGrace, type OnRenewal } from "./renewal.ts";

export interface JoinPortOptions extends Certificates {
  readonly address: Address;
  readonly onRenewal?: OnRenewal;
  /** Answers a machine that may have missed a rotation. */
  readonly values?: (request: unknown) => Promise<ValuesAnswer>;
  /** The certificates of the page, with their keys. Only members get them. */
  readonly pageCertificates?: () => readonly StoredCertificate[];
  readonly admitter: ListedAdmitter;
  /** auth-server's port, if this machine has the only copy of the accounts. */
  readonly accountsPort: number | undefined;
  /** Maps the protocol of each detour that may end here to its server's port. */
  readonly detours?: ReadonlyMap<string, number>;
  readonly say: (line: string) => void;
}

/** A stranger can hold a connection for so long: once for the handshake, and once for its request. */
const STRANGER_MS = 5_000;
const REQUEST_LENGTH_MAX = 2_048;
const CONNECTIONS_MAX = 4_096;

/** Returns a function that closes the port and its connections. @throws CommandError if it cannot listen */
export async function openJoinPort(options: JoinPortOptions): Promise<() => void> {
  const { accountsPort, values } = options;
  const server = createServer({
    ...contextOf(options),
    requestCert: true,
    rejectUnauthorized: false,
    handshakeTimeout: STRANGER_MS,
    ALPNProtocols: [
      JOIN_PROTOCOL,
      LISTED_PROTOCOL,
      VALUES_PROTOCOL,
      CERTIFICATE_PROTOCOL,
      ...(accountsPort === undefined ? [] : [ACCOUNTS_PROTOCOL]),
      ...(options.detours?.keys() ?? []),
    ],
  });
  server.maxConnections = CONNECTIONS_MAX;
  const sockets = new Set<Socket>();
  const ofMembers = new Set<TLSSocket>();
  let authority = new X509Certificate(options.ca);
  options.onRenewal?.((renewed) => {
    server.setSecureContext(contextOf(renewed));
    authority = new X509Certificate(renewed.ca);
    // A detour reaches the internal routes too, so a removed machine must not keep one for a moment.
    for (const socket of ofMembers) if (options.detours?.has(String(socket.alpnProtocol))) socket.destroy();
    endAfterGrace(ofMembers);
  });
  let turn: Promise<unknown> = Promise.resolve();
  const inTurn = (request: unknown, socket: TLSSocket): Promise<JoinAnswer> => {
    if (!isRequest(request)) return Promise.resolve({ refusal: "the request is malformed" });
    const answer = turn.then(() => answerTo(request, socket, options));
    turn = answer;
    return answer;
  };
  server.on("connection", (socket: Socket) => {
    sockets.add(socket);
    socket.once("close", () => sockets.delete(socket));
  });
  server.on("tlsClientError", (_error, socket) => socket.destroy());
  server.on("secureConnection", (socket) => {
    socket.on("error", () => socket.destroy());
    // A handshake that began before a rotation has used the old authority.
    const isMember =
      socket.authorized && socket.getPeerX509Certificate()?.verify(authority.publicKey) === true;
    if (isMember) ofMembers.add(socket.once("close", () => ofMembers.delete(socket)));
    const detourPort = options.detours?.get(String(socket.alpnProtocol));
    if (socket.alpnProtocol === JOIN_PROTOCOL || socket.alpnProtocol === LISTED_PROTOCOL)
      void serveLine(socket, (request) => inTurn(request, socket));
    else if (socket.alpnProtocol === VALUES_PROTOCOL && values !== undefined) void serveLine(socket, values);
    else if (socket.alpnProtocol === ACCOUNTS_PROTOCOL && isMember && accountsPort !== undefined)
      void passToAccounts(socket, accountsPort);
    else if (socket.alpnProtocol === CERTIFICATE_PROTOCOL && isMember)
      void serveLine(socket, async () => options.pageCertificates?.() ?? []);
    else if (detourPort !== undefined && isMember) void serveDetour(socket, detourPort);
    else socket.destroy();
  });
  await listenAt(server, options.address);
  return () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
}

function contextOf({ own, ca }: Certificates) {
  // A new machine knows only the authority's fingerprint, so it needs the whole chain.
  return { key: own.key, cert: own.cert + ca, ca, minVersion: "TLSv1.3" } as const;
}

async function passToAccounts(member: TLSSocket, port: number): Promise<void> {
  const accounts = connect({ port, host: HOST, noDelay: true });
  const isConnected = await once(accounts, "connect").then(
    () => true,
    () => false,
  );
  if (isConnected) splice(member.setNoDelay(), accounts);
  else refuseUnsent(member);
}

async function serveLine(socket: TLSSocket, decide: (request: unknown) => Promise<Answer>): Promise<void> {
  const timer = setTimeout(() => socket.destroy(), STRANGER_MS);
  const request = await readMessage(socket, REQUEST_LENGTH_MAX);
  clearTimeout(timer);
  const answer = await decide(request).catch(() => ({}));
  socket.setTimeout(STRANGER_MS, () => socket.destroy());
  socket.end(lineOf(answer), () => socket.destroy());
}

function isRequest(value: unknown): value is JoinRequest | ListedRequest {
  const { token, proof, address, replaces = "", memberKey } = (value ?? {}) as Record<string, unknown>;
  const credentials = token === undefined ? [proof, memberKey] : [token, memberKey ?? ""];
  return [...credentials, address, replaces].every((field) => typeof field === "string");
}

async function answerTo(
  request: JoinRequest | ListedRequest,
  socket: TLSSocket,
  options: JoinPortOptions,
): Promise<JoinAnswer> {
  const { say } = options;
  const admitter = whileConnected(socket, options.admitter);
  try {
    const answer =
      "token" in request
        ? { grant: await admit(admitter, request) }
        : await admitListed(admitter, request, socket);
    say(`the machine at ${request.address} has joined as a learner`);
    return answer;
  } catch (error) {
    if (error instanceof CommandError) return { refusal: error.message };
    say(`a join has failed: ${String(error)}`);
    return { refusal: "the member has failed, and its own output says why" };
  }
}

/** A caller that has left may have joined at another member by now. Its old request must not remove or double it. */
function whileConnected(caller: TLSSocket, admitter: ListedAdmitter): ListedAdmitter {
  const { node } = admitter;
  return {
    ...admitter,
    node: {
      members: () => node.members(),
      change: async (change) =>
        caller.destroyed
          ? { code: "caller_left", detail: "The caller has left." }
          : await node.change(change),
    },
  };
}
