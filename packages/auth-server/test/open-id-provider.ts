// A real OpenID provider on loopback, and a visitor who signs in there.
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { testFetch } from "@quorumbook/test-support";
// @ts-expect-error The package has no types.
import { Provider } from "oidc-provider";

const WITH_SIGNS = { clientId: "book", clientSecret: "a secret: with signs + 100%", decodesBasic: true };

/** The login at the provider is the subject. The part before a `+` is the name that the provider suggests. */
export async function openIdProvider(page: string, { clientId, clientSecret, decodesBasic } = WITH_SIGNS) {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const provider = new Provider(issuer, {
    clients: [
      {
        client_id: clientId,
        client_secret: clientSecret,
        redirect_uris: [`${page}/api/auth/oidc/callback`],
      },
    ],
    claims: { openid: ["sub"], profile: ["preferred_username"] },
    pkce: { required: () => true },
    ttl: { Interaction: 600, Session: 600, Grant: 600, AccessToken: 600, IdToken: 600 },
    findAccount: (_context: unknown, sub: string) => ({
      accountId: sub,
      claims: () => ({ sub, preferred_username: sub.split("+")[0] }),
    }),
  });
  const answer = provider.callback();
  server.on("request", (request, response) => {
    const basic = /^Basic (.*)/.exec(request.headers.authorization ?? "")?.[1];
    if (decodesBasic || basic === undefined || atob(basic) === `${clientId}:${clientSecret}`)
      answer(request, response);
    else response.writeHead(401, { "content-type": "application/json" }).end('{"error":"invalid_client"}');
  });
  return {
    settings: {
      issuer: new URL(issuer),
      clientId,
      clientSecret,
      label: "Office",
    },
    close() {
      server.close();
      server.closeAllConnections();
    },
    /** Logs in and consents. Returns the address that the provider sends the browser back to. */
    async visit(start: string, login: string): Promise<URL> {
      const jar = new Map<string, string>();
      let url = new URL(start);
      let form: URLSearchParams | undefined;
      while (url.origin === issuer) {
        const headers = { cookie: [...jar.values()].join("; ") };
        const answer = await testFetch(url, {
          redirect: "manual",
          headers,
          ...(form && { method: "POST", body: form }),
        });
        for (const line of answer.headers.getSetCookie())
          jar.set(line.split("=")[0] ?? "", line.split(";")[0] ?? "");
        const text = await answer.text();
        const prompt = /name="prompt" value="(\w+)"/.exec(text)?.[1];
        if (answer.status >= 400) throw new Error(text);
        form = prompt === undefined ? undefined : new URLSearchParams({ prompt, login, password: "any" });
        url = new URL(answer.headers.get("location") ?? url, url);
      }
      return url;
    },
  };
}
