// How to connect to the NATS servers.

export interface NatsSettings {
  /** host:port of some or all of them; the client learns of the others. */
  readonly servers: readonly string[];
  /** How many replicas a new stream gets. */
  readonly replicas: number;
  /** Without this, the connection is not encrypted. A client certificate authenticates the node. */
  readonly tls: { readonly ca?: string; readonly cert?: string; readonly key?: string } | undefined;
  readonly user: string | undefined;
  readonly password: string | undefined;
  readonly token: string | undefined;
  /** Text of a credentials file: a user's token and the seed of its key. */
  readonly creds: string | undefined;
}
