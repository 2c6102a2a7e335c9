import { once } from "node:events";
import { createServer } from "node:http";
import { freeEntryPort, testFetch } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import { openAccountsTunnel } from "../../src/cluster-machine/join/accounts-tunnel.ts";
import { joinAddress, raftAddress } from "../../src/cluster-machine/join/addresses.ts";
import type { ListedAdmitter } from "../../src/cluster-machine/join/admit-listed.ts";
import { certify, createAuthority } from "../../src/cluster-machine/join/certificates.ts";
import { openJoinPort } from "../../src/cluster-machine/join/join-port.ts";

const HOST = "127.0.0.1";

it("the way to the accounts says that nothing was done, unless the request may have reached them", async () => {
  const port = await freeEntryPort();
  const authority = await createAuthority();
  const tls = { own: await certify(authority, "node1"), ca: authority.cert };
  const machine = () => ({ peers: { node1: raftAddress(HOST, port) }, accountsAt: "node1" });
  onTestFinished(await openAccountsTunnel({ ...tls, port, machine, onMoved: () => undefined }));
  const post = async (path: string) => {
    const answer = await testFetch(`http://${HOST}:${port}${path}`, {
      method: "POST",
      body: "x".repeat(200_000),
    });
    return `${answer.status} ${answer.headers.get("content-type")} ${await answer.text()}`;
  };
  const refusal = /^503 application\/problem\+json .*nothing was done.*"code":"overloaded"/;
  expect(await post("/while-their-machine-is-down")).toMatch(refusal);

  const address = joinAddress(HOST, port);
  const accountsPort = port + 1;
  onTestFinished(
    await openJoinPort({
      ...tls,
      address,
      accountsPort,
      admitter: {} as ListedAdmitter,
      say: () => undefined,
    }),
  );
  expect(await post("/while-only-their-server-is-down")).toMatch(refusal);

  const accounts = createServer((request, response) =>
    request
      .resume()
      .on("end", () => (request.url === "/crash" ? response.destroy() : response.end("welcome"))),
  );
  await once(accounts.listen(accountsPort, HOST), "listening");
  onTestFinished(() => accounts.close().closeAllConnections());
  expect(await post("/login")).toBe("200 null welcome");
  await expect(post("/crash")).rejects.toThrow("fetch failed");
});
