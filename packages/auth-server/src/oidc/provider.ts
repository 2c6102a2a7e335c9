// The OpenID provider: authorization code with PKCE, `state` and `nonce`, by openid-client.
import { hash } from "node:crypto";
import type { ClientAuth, Configuration, CustomFetch } from "openid-client";
import { fetchOverHttp1 } from "@quorumbook/server-kit/http1";

export interface ProviderSettings {
  readonly issuer: URL;
  readonly clientId: string;
  /** A public client has none. */
  readonly clientSecret: string | undefined;
  /** The provider's name on the page's button. */
  readonly label: string;
}

/** The secrets of one sign-in. The browser keeps them in a sealed cookie. */
export interface Checks {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

export interface Provider {
  readonly label: string;
  /** Where the browser signs in. Rejects if the provider does not answer. */
  signInUrl(callback: string, checks: Checks, mustAsk: boolean): Promise<string>;
  /** Exchanges the code in the callback's address. Rejects unless the answer and the ID token pass every check. */
  identify(callback: URL, checks: Checks): Promise<{ readonly identity: string; readonly name: string }>;
}

/** Two requests in a row stay below the 7 s that the entry point waits. */
const TIMEOUT_SECONDS = 3;

export function openIdProvider({ issuer, clientId, clientSecret, label }: ProviderSettings): Provider {
  let discovered: Promise<Configuration> | undefined;

  /** The provider is asked at the first sign-in, so that its outage does not keep this server from starting. */
  async function connect() {
    const client = await import("openid-client");
    // The settings allow http on this machine only.
    const execute = [
      client.enableNonRepudiationChecks,
      // oxlint-disable-next-line typescript/no-deprecated -- it is marked only to stand out
      ...(issuer.protocol === "http:" ? [client.allowInsecureRequests] : []),
    ];
    const authenticate: ClientAuth = (server, ...rest) => {
      if (clientSecret === undefined) return client.None()(server, ...rest);
      // Basic is the default of OpenID Connect Discovery 1.0, §3.
      const isBasic = server.token_endpoint_auth_methods_supported?.includes("client_secret_basic") ?? true;
      return (isBasic ? basic(clientId, clientSecret) : client.ClientSecretPost(clientSecret))(
        server,
        ...rest,
      );
    };
    discovered ??= client.discovery(issuer, clientId, undefined, authenticate, {
      execute,
      [client.customFetch]: fetchOverHttp1 as CustomFetch,
      timeout: TIMEOUT_SECONDS,
    });
    try {
      return { client, configuration: await discovered };
    } catch (error) {
      discovered = undefined;
      throw error;
    }
  }

  return {
    label,
    async signInUrl(callback, { state, nonce, verifier }, mustAsk) {
      const { client, configuration } = await connect();
      return client.buildAuthorizationUrl(configuration, {
        redirect_uri: callback,
        scope: "openid profile",
        state,
        nonce,
        code_challenge: await client.calculatePKCECodeChallenge(verifier),
        code_challenge_method: "S256",
        ...(mustAsk && { prompt: "login" }),
      }).href;
    },
    async identify(callback, { state, nonce, verifier }) {
      const { client, configuration } = await connect();
      const checks = {
        expectedState: state,
        expectedNonce: nonce,
        pkceCodeVerifier: verifier,
        idTokenExpected: true,
      };
      const tokens = await client.authorizationCodeGrant(configuration, callback, checks);
      const claims = tokens.claims();
      if (claims === undefined) throw new Error("the provider sent no ID token");
      // The name is only a suggestion, so a provider without this endpoint does no harm.
      const name =
        claims["preferred_username"] ??
        (await client.fetchUserInfo(configuration, tokens.access_token, claims.sub).catch(() => undefined))
          ?.preferred_username;
      return {
        identity: hash("sha256", JSON.stringify([claims.iss, claims.sub]), "base64url"),
        // Some providers give a mail address here, and names are shown to other members.
        name: typeof name === "string" ? (name.split("@")[0] ?? "").slice(0, 32) : "",
      };
    },
  };
}

/**
 * RFC 6749 §2.3.1 has id and secret form-encoded inside Basic. The library also encodes "-", "." and "_", and Google,
 * whose ids have them, decodes nothing. Left as they are, they read the same for both kinds of provider.
 */
function basic(clientId: string, clientSecret: string): ClientAuth {
  const pair = `${encodeURIComponent(clientId)}:${encodeURIComponent(clientSecret)}`;
  return (_server, _client, _body, headers) => headers.set("authorization", `Basic ${btoa(pair)}`);
}
