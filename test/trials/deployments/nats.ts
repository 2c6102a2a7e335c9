// Three servers with deploy/nats/nats.conf.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createConnection } from "node:net";
import { connect } from "@nats-io/transport-node";
import { requireNats } from "@quorumbook/system";
import { assertNo } from "@quorumbook/test-support";
import { runProgram } from "../system/run-program.ts";
import { eventually } from "./checks.ts";
import { deployPath, deployText } from "./images.ts";
import type { Site } from "./site.ts";

const SERVERS = ["nats1", "nats2", "nats3"];
/** Without quotes, NATS would read this as a broken number. */
const PASSWORD = "9e8 d7";

export async function tryNats(site: Site): Promise<void> {
  await runProgram("sh", deployPath("tls/issue-certificates.sh"), site.folder("nats/tls"), ...SERVERS);
  const { path, canSyncAlways } = requireNats(process.env["PATH"] ?? "");
  const template = deployText("nats/nats.conf").replace(/sync_interval.*/, (line) =>
    canSyncAlways ? line : "",
  );
  for (const [at, name] of SERVERS.entries()) {
    site.write(`nats/${name}.conf`, template.replaceAll(/nats1(?!:)/g, name));
    await site.start(name, `10.0.1.${at + 1}`, {
      command: ["/opt/nats-server", "-c", `/etc/nats/${name}.conf`],
      uid: 0,
      env: { NATS_QUORUMBOOK_PASSWORD: `"${PASSWORD}"` },
      mounts: [
        { from: path, to: "/opt/nats-server" },
        { from: site.folder("nats"), to: "/etc/nats" },
        { from: site.folder(name), to: "/var/lib/nats" },
      ],
    });
  }
  await eventually("the servers find each other", async () => {
    const client = await connect({ servers: "10.0.1.1", user: "quorumbook", pass: PASSWORD });
    const known = client.info?.connect_urls?.length;
    await client.close();
    assert.equal(known, SERVERS.length);
  });
  // An open route port would greet a stranger with INFO.
  const stranger = createConnection(6222, "10.0.1.1").end("PING\r\n");
  let greeting = "";
  await once(
    stranger.on("data", (chunk: Buffer) => (greeting += chunk.toString())),
    "close",
  );
  assertNo("wrongly granted access", () => assert.doesNotMatch(greeting, /INFO|PONG/));
}
