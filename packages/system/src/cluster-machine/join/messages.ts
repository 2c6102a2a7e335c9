// What a new machine and a member say to each other over TLS: one line of JSON each.
import type { StoredCertificate } from "../../caddy/certificate-store.ts";
import type { KeyPair } from "./machine.ts";
import type { SharedSettings } from "./shared-settings.ts";

/** The names of the join port's protocols, for ALPN. */
export const JOIN_PROTOCOL = "quorumbook-join/1";
export const ACCOUNTS_PROTOCOL = "quorumbook-accounts/1";
export const VALUES_PROTOCOL = "quorumbook-values/1";
export const CERTIFICATE_PROTOCOL = "quorumbook-certificate/1";

export interface JoinRequest {
  readonly token: string;
  /** `host:port` of the new machine's Raft transport. */
  readonly address: string;
  /** The id, IP address or host name of a dead member. */
  readonly replaces?: string | undefined;
  /** The public half of the machine's own key. */
  readonly memberKey?: string | undefined;
}

/** All that a machine needs to be a member. */
export interface Grant {
  readonly clusterId: string;
  readonly clusterSecret: string;
  readonly authority: KeyPair;
  readonly settings: SharedSettings;
  readonly peers: Readonly<Record<string, string>>;
  readonly replaces?: string | undefined;
  readonly accountsAt?: string | undefined;
  /** The cluster's values, sealed to the new machine too. Their secrets win over those above. */
  readonly sealed?: string | undefined;
}

/** A listed machine proves the join secret instead of sending a token. */
export interface ListedRequest extends Pick<JoinRequest, "address"> {
  readonly memberKey: string;
  readonly proof: string;
}

export interface ListedGrant {
  readonly grant: Grant;
  readonly nodeId: string;
  readonly proof: string;
}

export interface ValuesRequest {
  /** The machine that asks has this revision. */
  readonly revision: number;
  /** A nonce, sealed to the member that is asked. */
  readonly challenge: string;
}

export interface ValuesAnswer {
  readonly sealed?: string;
  readonly proof?: string;
}

export type JoinAnswer = { readonly grant: Grant } | ListedGrant | { readonly refusal: string };

export type Answer = JoinAnswer | ValuesAnswer | readonly StoredCertificate[];

/** Returns the first line as JSON. Undefined stands for anything else, a longer line, or an early end. */
export function readMessage(socket: NodeJS.ReadableStream, lengthMax: number): Promise<unknown> {
  return new Promise((resolve) => {
    let text = "";
    const onData = (chunk: string): void => {
      text += chunk;
      if (!chunk.includes("\n") && text.length <= lengthMax) return;
      socket.off("data", onData);
      resolve(text.length > lengthMax ? undefined : parse(text));
    };
    socket.setEncoding("utf8").on("data", onData);
    socket.once("close", () => resolve(undefined));
  });
}

export function lineOf(message: JoinRequest | ListedRequest | ValuesRequest | Answer): string {
  return `${JSON.stringify(message)}\n`;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
