// All that a node knows about its callers: token keys, revocations and the keys of programs. It follows auth-server, and
// keeps the last state on its disk.
import type { UserId } from "@quorumbook/betting-core";
import type { FastifyBaseLogger } from "fastify";
import { authLink, fetchFromAny, type FetchFromAuth, type PostToAuth } from "./auth-link.ts";
import { CredentialsWriter, readCredentials, type Remembered } from "./credentials-file.ts";
import { ProgramKeys } from "./program-keys.ts";
import { Revocations, type RevocationsOptions } from "./revocations.ts";
import { TokenVerifier, type TokenVerifierOptions } from "./token-verifier.ts";

export interface CredentialsOptions {
  readonly jwksUrl: URL;
  /** auth-server lists revoked tokens here. Without the list, tokens are valid until they expire. */
  readonly revocationsUrl?: URL | undefined;
  /** Any of these auth-servers answers at the paths of `jwksUrl` and `revocationsUrl`. */
  readonly authUrls?: readonly URL[] | undefined;
  /** By default, the keys are fetched over HTTP. */
  readonly fetchKeys?: TokenVerifierOptions["fetchKeys"];
  readonly fetchRevocations?: RevocationsOptions["fetchList"];
  readonly postToAuth?: PostToAuth;
  readonly issuer: string;
  readonly audience: string;
  /** The node's folder. Without it, the node remembers nothing but its log. */
  readonly dataDir?: string;
  readonly logger: FastifyBaseLogger;
}

interface Listeners {
  readonly now: () => number;
  readonly onRevoked: (users: readonly UserId[]) => void;
  readonly onKeyWithdrawn: () => void;
  /** While this holds, the tokens that staff got without a passkey are void. */
  readonly staffNeedPasskeys: () => boolean;
}

export interface Credentials {
  readonly tokens: TokenVerifier;
  readonly programKeys: ProgramKeys;
  readonly fetchFromAuth: FetchFromAuth;
  /** Undefined if the node knows only the address of the public keys. */
  readonly post: PostToAuth | undefined;
  /** Resolves when auth-server was asked once, so that what the disk says never overrules a server that is up. */
  start(): Promise<void>;
  stop(): Promise<void>;
}

export async function openCredentials(
  options: CredentialsOptions,
  { now, onRevoked, onKeyWithdrawn, staffNeedPasskeys }: Listeners,
): Promise<Credentials> {
  const { revocationsUrl, authUrls, dataDir, logger } = options;
  const onWarning = (message: string): void => logger.warn(message);
  const remembered = dataDir === undefined ? undefined : await readCredentials(dataDir, onWarning);
  const current = (): Remembered => ({
    keys: tokens.keys,
    revoked: revocations?.revoked ?? { users: [], sessions: [] },
    programKeys: programKeys.identities,
  });
  const writer = dataDir === undefined ? undefined : new CredentialsWriter(dataDir, current, onWarning);
  const onChange = (): void => writer?.changed();
  const fetchFromAuth = fetchFromAny(authUrls);
  const post = options.postToAuth ?? (revocationsUrl && authLink(revocationsUrl, authUrls, fetchFromAuth));
  const programKeys = new ProgramKeys({ post, now, onRevoked, onChange, known: remembered?.programKeys });
  const revocations: Revocations | undefined =
    revocationsUrl &&
    new Revocations({
      url: revocationsUrl,
      known: remembered?.revoked,
      fetchList: options.fetchRevocations ?? ((url, signal) => fetchJson(fetchFromAuth, url, signal)),
      onRevoked(users) {
        onChange();
        onRevoked(users);
      },
      onKeys(published) {
        if (tokens.follow(published)) onKeyWithdrawn();
      },
      onFailure: (error) => logger.warn({ err: error }, "the list of revoked tokens cannot be fetched"),
    });
  const tokens: TokenVerifier = new TokenVerifier({
    ...options,
    fetchKeys: options.fetchKeys ?? fetchFromAuth,
    knownKeys: remembered?.keys,
    onChange,
    now,
    isRevoked: (identity) =>
      (identity.isUnproved === true && staffNeedPasskeys()) || revocations?.isRevoked(identity) === true,
    programKeys,
  });
  return {
    tokens,
    programKeys,
    fetchFromAuth,
    post,
    async start() {
      programKeys.start();
      await Promise.all([
        tokens.start((error) => logger.warn({ err: error }, "the token keys cannot be fetched yet")),
        revocations?.start(),
        programKeys.check(),
      ]);
    },
    async stop() {
      tokens.stop();
      revocations?.stop();
      await programKeys.stop();
      await writer?.close();
    },
  };
}

async function fetchJson(ask: FetchFromAuth, url: URL, signal: AbortSignal): Promise<unknown> {
  const answer = await ask(url, { signal });
  if (!answer.ok) throw new Error(`${answer.url} answered ${answer.status}`);
  return await answer.json();
}
