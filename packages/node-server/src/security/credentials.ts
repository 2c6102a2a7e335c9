// All that a node knows about its callers: token keys, revocations and the keys of programs. It follows auth-server, and
// keeps the last state on its disk.
import type { UserId } from "@quorumbook/betting-core";
import { Caller, ConfigError, type Jobs } from "@quorumbook/server-kit";
import type { FastifyBaseLogger } from "fastify";
import { authLink, type PostToAuth } from "./auth-link.ts";
import { CredentialsWriter, readCredentials, type Remembered } from "./credentials-file.ts";
import { ProgramKeys } from "./program-keys.ts";
import { Revocations, type RevocationsOptions } from "./revocations.ts";
import { TokenVerifier, type TokenVerifierOptions } from "./token-verifier.ts";

export interface CredentialsOptions {
  readonly jwksUrl: URL;
  /** auth-server lists revoked tokens here. The settings always name it, and only a benchmark or a test goes without. */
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
  readonly onFatal: (error: Error) => void;
}

interface Listeners {
  readonly now: () => number;
  readonly onRevoked: (users: readonly UserId[]) => void;
  readonly onKeyWithdrawn: () => void;
  readonly onSignUpChanged: () => void;
  /** While this holds, the tokens that staff got without a passkey are void. */
  readonly staffNeedPasskeys: () => boolean;
}

export interface Credentials {
  readonly tokens: TokenVerifier;
  readonly programKeys: ProgramKeys;
  readonly fetchFromAuth: Caller["send"];
  /** Undefined if the node knows only the address of the public keys. */
  readonly post: PostToAuth | undefined;
  /** Whether this node has the keys and the revocations that it needs to judge a token. */
  canJudgeTokens(): boolean;
  /** Whether joining needs an invitation, or is closed. */
  restrictsSignUp(): boolean;
  /** Resolves when auth-server was asked once, so that what the disk says never overrules a server that is up. */
  start(): Promise<void>;
  stop(): Promise<void>;
}

export async function openCredentials(
  options: CredentialsOptions,
  jobs: Jobs,
  { now, onRevoked, onKeyWithdrawn, onSignUpChanged, staffNeedPasskeys }: Listeners,
): Promise<Credentials> {
  const { revocationsUrl, authUrls, dataDir, logger } = options;
  const onWarning = (message: string): void => logger.warn(message);
  const remembered = dataDir === undefined ? undefined : await readCredentials(dataDir, onWarning);
  const current = (): Remembered => ({
    keys: tokens.keys,
    revoked: revocations?.revoked ?? { users: [], sessions: [] },
    programKeys: programKeys.identities,
  });
  const writer = dataDir === undefined ? undefined : new CredentialsWriter(dataDir, current);
  const onChange = (): void => writer?.changed();
  const auth = new Caller(authUrls);
  const post = options.postToAuth ?? (revocationsUrl && authLink(revocationsUrl, authUrls, auth));
  const programKeys = new ProgramKeys({ post, now, onRevoked, onChange, known: remembered?.programKeys });
  const revocations: Revocations | undefined =
    revocationsUrl &&
    new Revocations({
      url: revocationsUrl,
      known: remembered?.revoked,
      fetchList:
        options.fetchRevocations ?? (async (url, timeoutMs) => (await auth.json(url, { timeoutMs })).answer),
      onRevoked(users) {
        onChange();
        onRevoked(users);
      },
      onSignUpChanged() {
        onChange();
        onSignUpChanged();
      },
      onNoList: () => options.onFatal(noListAt(revocationsUrl)),
      onKeys(published) {
        if (tokens.follow(published)) onKeyWithdrawn();
      },
    });
  const tokens: TokenVerifier = new TokenVerifier({
    ...options,
    fetchKeys: options.fetchKeys ?? auth.send,
    knownKeys: remembered?.keys,
    onChange,
    now,
    isRevoked: (identity) =>
      (identity.isUnproved === true && staffNeedPasskeys()) || revocations?.isRevoked(identity) === true,
    programKeys,
  });
  const asking = [tokens.newJob(), programKeys.job, ...(revocations ? [revocations.job] : [])];
  const writing = writer ? [writer.job] : [];
  return {
    tokens,
    programKeys,
    fetchFromAuth: auth.send,
    post,
    canJudgeTokens: () => !tokens.awaitsKeys && revocations?.awaitsList !== true,
    restrictsSignUp: () => revocations?.restrictsSignUp === true,
    async start() {
      jobs.start(...asking, ...writing);
      await Promise.all(asking.map((job) => jobs.runNow(job)));
    },
    async stop() {
      void jobs.stop(asking);
      // This reports the last uses, if auth-server is still there.
      await programKeys.check().catch(() => undefined);
      await jobs.stop(writing);
      await writer
        ?.write()
        .catch((error: unknown) => logger.warn({ err: error }, "the credentials cannot be written"));
    },
  };
}

function noListAt({ origin, pathname }: URL): ConfigError {
  return new ConfigError(
    "QUORUMBOOK_AUTH_URLS",
    `must name the auth server itself, such as http://10.0.0.9:8081, and not a gateway. ${origin}${pathname} has no list ` +
      "of revoked tokens, and without one a disabled customer could still bet",
  );
}
