// deploy/kubernetes/quorumbook.yaml, set up by the commands in its first lines.
import { connect, createServer } from "node:net";
import { pipeline } from "node:stream";
import { ADMIN, expectClientsApart, expectRaftTls, expectToBet, succeed } from "./checks.ts";
import { deployText, mariadbImage, selfSigned } from "./images.ts";
import { Kubelet } from "./kubelet.ts";
import type { Site } from "./site.ts";

export const DATABASE = {
  MARIADB_DATABASE: "quorumbook",
  MARIADB_USER: "quorumbook",
  MARIADB_PASSWORD: "PASSWORD",
};

/** `kubectl create secret` and `kubectl create configmap`, which write folders for the {@link Kubelet}. */
const KUBECTL = `kubectl() {
  for word; do
    pair=\${word#*=}
    case $word in
      --from-literal=*) mkdir -p $object; printf %s "\${pair#*=}" >"$object/\${pair%%=*}" ;;
      --from-file=*) mkdir -p $object; cp "\${pair#*=}" "$object/$(basename "\${pair%%=*}")" ;;
      *) object=/objects/$word ;;
    esac
  done
}`;

export async function tryKubernetes(site: Site): Promise<void> {
  const certificate = await selfSigned(site, "mariadb.databases");
  await site.start("mariadb.databases", "100.64.0.200", mariadbImage(DATABASE, certificate));
  await followInstructions(site, certificate);
  const kubelet = new Kubelet(site, "kubernetes/quorumbook.yaml");
  const addresses = new Map<string, string>();
  let nextFree = 1;
  /** Every new pod gets another address. */
  const schedule = async (pod: string): Promise<string> => {
    const host = `${pod}.${pod.replace(/-\d+$/, "")}`;
    const address = `100.64.0.${nextFree++}`;
    await site.kill(host);
    await site.start(host, address, await kubelet.containerOf(pod));
    addresses.set(pod, address);
    return address;
  };
  serve(site, "auth-server", 8081, () => addresses.get("auth-server-0"));
  serve(site, "quorumbook-nodes", 8090, () => addresses.get("quorumbook-node-0"));
  serve(site, "nginx", 80, () => addresses.get("nginx-0"), 8080);

  for (const pod of ["auth-server-0", "quorumbook-node-0", "quorumbook-node-1", "quorumbook-node-2"])
    await schedule(pod);
  const entry = `http://${await schedule("nginx-0")}:8080`;
  await expectToBet(entry);
  await expectClientsApart(entry);
  for (const n of [0, 1, 2]) await succeed(`http://${addresses.get(`quorumbook-node-${n}`)}:8090/readyz`);

  // The majority now depends on a node at a new address, and auth-server finds its keys with the kubelet's modes.
  await site.kill("quorumbook-node-2.quorumbook-node");
  await schedule("auth-server-0");
  await expectRaftTls(await schedule("quorumbook-node-1"), "quorumbook-node-1");
  await expectToBet(entry);
}

async function followInstructions(site: Site, certificate: string): Promise<void> {
  const lines = deployText("kubernetes/quorumbook.yaml").match(/(?<=^# {3}).+/gm) ?? [];
  const script = [KUBECTL, ...lines]
    .join("\n")
    .replace("NAME:PASSWORD", ADMIN)
    .replaceAll(/RANGE_OF_\w+/g, "100.64.0.0/24")
    .replace("CERTIFICATE_OF_YOUR_DATABASE", "/database/quorumbook.crt");
  const mounts = [
    { from: site.folder("objects"), to: "/objects" },
    { from: certificate, to: "/database" },
  ];
  await site.run({ command: ["bash", "-ec", script], uid: 0, env: { HOME: "/tmp" }, mounts });
}

/** A Service: a fixed address that passes connections to a pod. */
function serve(
  site: Site,
  name: string,
  port: number,
  pod: () => string | undefined,
  targetPort = port,
): void {
  site.name(name, site.hub);
  createServer((client) => pipeline(client, connect(targetPort, pod()), client, () => client.destroy()))
    .listen(port, site.hub)
    .unref();
}
