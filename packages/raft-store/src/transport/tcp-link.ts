import { X509Certificate } from "node:crypto";
import { connect, createServer, isIP, type Server, type Socket } from "node:net";
import * as tls from "node:tls";
import { RaftError } from "../errors.ts";
import { parseAddress } from "./tcp-options.ts";
import { type HandshakeSlots, originOf } from "./handshake-slots.ts";

/** A node's certificate, key and trusted issuers, in PEM. */
export interface TlsCredentials {
  readonly key: string | Buffer;
  /**
   * This node's certificate, valid for servers and clients. Its subject alternative names (DNS) must include the node
   * id.
   */
  readonly cert: string | Buffer;
  /** The issuers of the members' certificates. They must issue no others. */
  readonly ca: string | Buffer;
}

export interface LinkHandler {
  onTimedOut(address: string): void;
  /** @param certifies whether the other end has shown a certificate for that id, or none is needed */
  onSocket(socket: Socket, certifies: (id: string) => boolean): void;
  /** A TLS handshake has failed. */
  onRefused(reason: string): void;
}

/**
 * Creates sockets between nodes: plain TCP, or mutual TLS 1.3. With TLS, plain connections are refused. Certificates
 * are matched against the node id, not the address.
 */
export class TcpLink {
  readonly #nodeId: string;
  readonly #handshakeMsMax: number;
  #credentials: TlsCredentials | undefined;
  #server: tls.Server | undefined;

  /** @throws RaftError `RAFT_CONFIG_INVALID` if the credentials are invalid */
  constructor(nodeId: string, credentials: TlsCredentials | undefined, handshakeMsMax: number) {
    this.#nodeId = nodeId;
    this.#handshakeMsMax = handshakeMsMax;
    this.#credentials = credentials && checked(credentials, nodeId);
  }

  get secured(): boolean {
    return this.#credentials !== undefined;
  }

  /** Uses these for every connection made from now on; those that are open continue. @throws as the constructor */
  reload(credentials: TlsCredentials): void {
    if (this.#credentials === undefined)
      throw new RaftError("RAFT_CONFIG_INVALID", "the transport was started without TLS");
    this.#credentials = checked(credentials, this.#nodeId);
    this.#server?.setSecureContext(this.#credentials);
  }

  createServer(slots: HandshakeSlots, handler: LinkHandler): Server {
    const onConnection = (socket: Socket): void => {
      const origin = originOf(socket);
      if (!slots.take(origin)) {
        socket.destroy();
        return;
      }
      socket.once("close", () => slots.release(origin));
      if (this.#credentials === undefined) handler.onSocket(socket, () => true);
    };
    if (this.#credentials === undefined) return createServer(onConnection);
    const server = tls.createServer({
      ...this.#credentials,
      minVersion: "TLSv1.3",
      requestCert: true,
      rejectUnauthorized: true,
      handshakeTimeout: this.#handshakeMsMax,
    });
    server.on("connection", onConnection);
    server.on("secureConnection", (socket) => {
      const names = namesOf(socket.getPeerX509Certificate());
      handler.onSocket(socket, (id) => names.includes(id));
    });
    server.on("tlsClientError", (error: NodeJS.ErrnoException, socket) => {
      const { address } = originOf(socket);
      // A caller hangs up when it is killed, or while this node is paused.
      const hasHungUp = (error.code === "ECONNRESET" || error.code === "EPIPE") && !socket.authorizationError;
      if (error.code === "ERR_TLS_HANDSHAKE_TIMEOUT") handler.onTimedOut(address);
      else if (!hasHungUp) handler.onRefused(`${address}: no TLS connection: ${error.message}`);
      // After a time-out of the handshake, Node.js leaves the socket open.
      socket.destroy();
    });
    this.#server = server;
    return server;
  }

  /** @param onConnect called when connected and, with TLS, after the peer's certificate is verified */
  connect(address: string, peer: string, onConnect: () => void): Socket {
    const { host, port } = parseAddress(address);
    if (this.#credentials === undefined) return connect({ host, port }, onConnect);
    return tls.connect(
      {
        ...this.#credentials,
        host,
        port,
        minVersion: "TLSv1.3",
        ...(isIP(peer) === 0 && { servername: peer }),
        checkServerIdentity: (_host, { raw }) => {
          const names = namesOf(new X509Certificate(raw));
          if (names.includes(peer)) return undefined;
          return new Error(
            `the certificate at ${address} is for ${names.join(", ") || "nobody"}, not for ${peer}`,
          );
        },
      },
      onConnect,
    );
  }
}

/** The DNS names that a certificate is for. Node.js quotes a name that would read as several. */
function namesOf(certificate: X509Certificate | undefined): string[] {
  return (certificate?.subjectAltName ?? "")
    .split(", ")
    .flatMap((name) => (name.startsWith("DNS:") ? name.slice("DNS:".length) : []));
}

function checked(credentials: TlsCredentials, nodeId: string): TlsCredentials {
  const { key, cert, ca } = credentials;
  let names: string[];
  try {
    tls.createSecureContext({ key, cert, ca });
    names = namesOf(new X509Certificate(cert));
  } catch (cause) {
    const what = `the TLS credentials cannot be used: ${(cause as Error).message}`;
    throw new RaftError("RAFT_CONFIG_INVALID", what, { cause });
  }
  if (names.includes(nodeId)) return { key, cert, ca };
  throw new RaftError(
    "RAFT_CONFIG_INVALID",
    `the certificate is for ${names.join(", ") || "nobody"}, not for node ${nodeId}: add the node id to its subject alternative names`,
  );
}
