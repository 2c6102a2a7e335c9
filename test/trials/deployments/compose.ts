// deploy/docker/compose.yaml, started as `docker compose up` would.
import { chownSync } from "node:fs";
import { parse } from "yaml";
import { ADMIN, CLUSTER_SECRET, expectRaftTls, expectToBet } from "./checks.ts";
import {
  deployPath,
  deployText,
  mariadbImage,
  nginxImage,
  NODE_UID,
  ownImage,
  selfSigned,
} from "./images.ts";
import type { Container, Environment, Mount, Site } from "./site.ts";

interface Service {
  readonly image?: string;
  readonly build?: { readonly target: string };
  readonly command?: readonly string[];
  readonly environment?: Environment;
  readonly volumes?: readonly string[];
  readonly networks?: { readonly inside?: { readonly ipv4_address: string } };
}

const SECRETS: Environment = { QUORUMBOOK_CLUSTER_SECRET: CLUSTER_SECRET, QUORUMBOOK_ADMIN: ADMIN };

export async function tryCompose(site: Site): Promise<void> {
  const text = deployText("docker/compose.yaml")
    .replaceAll(/\$\{\w+:-\}$/gm, '""')
    .replaceAll(/\$\{(\w+):\?[^}]*\}/g, (_, name: string) => SECRETS[name] ?? "secret");
  const { services } = parse(text, { merge: true }) as { services: Record<string, Service> };
  let nextFree = 128;
  /** A new container gets another address, unless the file fixes it. */
  const up = async (name: string): Promise<string> => {
    const address = services[name]?.networks?.inside?.ipv4_address ?? `172.30.0.${nextFree++}`;
    await site.kill(name);
    await site.start(name, address, await containerOf(site, services[name]));
    return address;
  };

  await site.run(await containerOf(site, services["certificates"]));
  for (const name of ["mariadb", "node1", "node2", "auth"]) await up(name);
  const node3 = await up("node3");
  const entry = `http://${await up("nginx")}:8080`;
  await expectToBet(entry);
  await expectRaftTls(node3, "node3");
  await up("auth");
  await expectToBet(entry);
}

async function containerOf(site: Site, service: Service = {}): Promise<Container> {
  const { image = "", build, command, environment = {}, volumes = [] } = service;
  const mounts = volumes.map((volume) => mountOf(site, volume));
  if (build !== undefined)
    return { ...ownImage(build.target, environment, mounts), ...(command && { command }) };
  if (image.startsWith("nginx")) return nginxImage(site, image, environment, mounts);
  return mariadbImage(environment, await selfSigned(site, "localhost"));
}

export function mountOf(site: Site, volume: string): Mount {
  const [name = "", to = "", mode] = volume.split(":");
  if (name.startsWith(".")) return { from: deployPath(`docker/${name}`), to, readOnly: true };
  const from = site.folder(`volumes/${name}`);
  // A new volume takes its owner from the image's folder.
  if (to === "/var/lib/quorumbook") chownSync(from, NODE_UID, NODE_UID);
  return { from, to, readOnly: mode === "ro" };
}
