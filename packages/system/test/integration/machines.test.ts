// What real TLS refuses at a cluster's port for joins. The stories of the simulated world test the rest of joining.
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { text } from "node:stream/consumers";
import { connect, createServer } from "node:tls";
import { assertNo, freeEntryPort } from "@quorumbook/test-support";
import { newSystem, type System } from "@quorumbook/test-support/system";
import { beforeAll, describe, expect, it } from "vitest";
import { certify, createAuthority } from "../../src/cluster-machine/join/certificates.ts";
import { readKeyPair } from "../../src/cluster-machine/join/machine.ts";
import {
  ACCOUNTS_PROTOCOL,
  CERTIFICATE_PROTOCOL,
  JOIN_PROTOCOL,
} from "../../src/cluster-machine/join/messages.ts";
import { type Token, tokenIn, tokenText } from "../../src/cluster-machine/join/token.ts";

let first: System;

beforeAll(async () => {
  first = await newSystem({ isShared: true });
  await first.command("init --cluster 127.0.0.2 --yes --recommended --feeds none".split(" "));
  await first.start();
});

describe("a machine gets nothing", () => {
  async function expectNothing(token: Token, why: string): Promise<void> {
    const stranger = await newSystem();
    const { code, err } = await stranger.run(["join"], { input: tokenText(token) });
    assertNo("wrongly granted access", () => expect(code, "the exit code of join").not.toBe(0));
    expect(err).toContain(why);
    expect(code).toBe(1);
    expect(readdirSync(stranger.folder, { recursive: true })).toEqual(["data", "data/join.unfinished"]);
  }

  it.each(["its own", "the cluster's"])(
    "and sends nothing, if a stranger answers and shows %s authority",
    async (shown) => {
      const other = await createAuthority();
      const { cert, key } = await certify(other, "node1");
      const chain = cert + (shown === "its own" ? other : readKeyPair(first.dataDir, "authority")).cert;
      let heard = "";
      const server = createServer({ cert: chain, key, ALPNProtocols: [JOIN_PROTOCOL] }, (socket) =>
        socket.on("error", () => undefined).on("data", (chunk) => (heard += String(chunk))),
      );
      const port = (await freeEntryPort()) + 20;
      await once(server.listen(port, "127.0.0.1"), "listening");
      await expectNothing(
        { ...(tokenIn(await first.command(["join-token"])) as Token), address: { host: "127.0.0.1", port } },
        "the token was not sent",
      );
      server.close();
      assertNo("wrongly granted access", () => expect(heard).toBe(""));
    },
  );

  it.each([ACCOUNTS_PROTOCOL, CERTIFICATE_PROTOCOL])(
    "from %s without a member's certificate",
    async (protocol) => {
      const socket = connect({
        host: "127.0.0.2",
        port: first.port + 20,
        ALPNProtocols: [protocol],
        rejectUnauthorized: false,
      });
      socket.write("GET /healthz HTTP/1.0\r\n\r\n");
      const answer = await text(socket).catch(() => "");
      assertNo("wrongly granted access", () => expect(answer).toBe(""));
    },
  );
});
