// The units of deploy/systemd with the settings of docs/operate/separate-programs.md, behind nginx with TLS.
import assert from "node:assert/strict";
import { chmodSync, chownSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setDefaultCACertificates } from "node:tls";
import { projectRoot } from "@quorumbook/system/command";
import { testFetch } from "@quorumbook/test-support";
import { docCommands } from "../lifecycle/doc-commands.ts";
import { runProgram } from "../system/run-program.ts";
import { SystemdUnit } from "../system/systemd-unit.ts";
import { expectClientsApart, expectRaftTls, expectToBet } from "./checks.ts";
import { deployPath, deployText, nginxImage, selfSigned } from "./images.ts";
import type { Container, Mount, Site } from "./site.ts";

const ENTRY = "10.0.0.10";
const NODES = [1, 2, 3];

export async function trySystemd(site: Site): Promise<void> {
  const settings = { from: site.folder("etc/quorumbook"), to: "/etc/quorumbook" };
  const shell = (script: string) =>
    site.run({ command: ["bash", "-ec", script], uid: 0, env: {}, mounts: [settings] });
  await runProgram(
    "systemd-sysusers",
    `--root=${site.folder(".")}`,
    deployPath("systemd/quorumbook.sysusers.conf"),
  );
  assert.doesNotMatch(
    await shell("systemd-analyze verify --man=no deploy/systemd/*.service 2>&1 || echo quorumbook failed"),
    /quorumbook/,
  );
  const blocks = docCommands(
    readFileSync(join(projectRoot, "docs/operate/separate-programs.md"), "utf8"),
  ).filter(({ heading }) => heading === "Start a cluster");
  await shell(["systemctl() { :; }; quorumbook() { :; }", ...blocks.map(({ script }) => script)].join("\n"));

  const auth = containerOf(site, "quorumbook-auth", settings);
  await site.start("auth", "10.0.0.9", auth);
  for (const n of NODES) {
    const node = containerOf(site, `quorumbook-node@node${n}`, settings);
    assert.notEqual(node.uid, auth.uid);
    await site.start(`node${n}`, `10.0.0.${n}`, node);
  }
  await startNginx(site);

  await expectToBet(`https://${ENTRY}`, auth.env["QUORUMBOOK_ADMIN"]);
  await expectClientsApart(`https://${ENTRY}`, auth.env["QUORUMBOOK_ADMIN"]);
  await expectRaftTls("10.0.0.1", "node1");
  const plain = await testFetch(`http://${ENTRY}/games/1`, { redirect: "manual" });
  assert.equal(plain.headers.get("location"), `https://${ENTRY}/games/1`);
}

/** As under `ProtectSystem=strict`, the unit's user can write only to its state directory. */
function containerOf(site: Site, name: string, settings: Mount): Container {
  const unit = new SystemdUnit(name);
  const word = (directive: string): string => unit.words(directive).join();
  const users = readFileSync(join(site.folder("etc"), "passwd"), "utf8").split("\n");
  const uid = Number(users.find((line) => line.startsWith(`${word("User")}:`))?.split(":")[2]);
  const to = `/var/lib/${word("StateDirectory")}`;
  const from = site.folder(to);
  chownSync(from, uid, uid);
  chmodSync(from, word("StateDirectoryMode"));
  return {
    command: unit.words("ExecStart"),
    uid,
    env: unit.environment(site.folder(".")),
    mounts: [
      { ...settings, readOnly: true },
      { from, to },
    ],
  };
}

async function startNginx(site: Site): Promise<void> {
  const certificate = await selfSigned(site, ENTRY);
  setDefaultCACertificates([readFileSync(join(certificate, "quorumbook.crt"))]);
  const balancers = deployText("nginx/quorumbook-balancers.conf").replace(
    /^# (set_real_ip_from) .*/m,
    `$1 ${site.hub};`,
  );
  site.write("nginx/conf.d/quorumbook-balancers.conf", balancers);
  site.write("nginx/conf.d/quorumbook-tls.conf", deployText("nginx/quorumbook-tls.conf"));
  site.write("nginx/templates/quorumbook.conf.template", deployText("nginx/quorumbook.conf.template"));
  const env = {
    QUORUMBOOK_LISTEN: "443 ssl default_server",
    QUORUMBOOK_AUTH_SERVER: "10.0.0.9:8081",
    QUORUMBOOK_NODE_SERVERS: NODES.map((n) => `server 10.0.0.${n}:8090 fail_timeout=2s;`).join(" "),
  };
  await site.start(
    "nginx",
    ENTRY,
    nginxImage(site, "nginx", env, [{ from: certificate, to: "/etc/nginx/tls" }]),
  );
}
