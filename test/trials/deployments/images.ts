// Emulates the deployments' container images with this checkout. The book's image has a root folder of its own, and the
// others have this machine's programs.
import { chownSync, cpSync, existsSync, readFileSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { addNode } from "../../../scripts/download/add-node.ts";
import { assignments } from "../system/systemd-unit.ts";
import { type Container, type Environment, type Mount, RELEASE, type Site } from "./site.ts";

/** The user `node` of Node's images. */
export const NODE_UID = 1000;

export const BUCKET = "/mnt/bucket";

/** The folder, next to those of the sites, that has the root of the image in deploy/container. */
export const IMAGE_ROOT = "image-root";

export const deployPath = (path: string): string => join(projectRoot, "deploy", path);
export const deployText = (path: string): string => readFileSync(deployPath(path), "utf8");

/** A target of a Dockerfile, with its `ENV`, `CMD`, `USER` and `WORKDIR`. */
export function ownImage(
  target: string,
  env: Environment,
  mounts: readonly Mount[],
  file = "docker/Dockerfile",
): Container {
  const stages = deployText(file)
    .replaceAll("\\\n", " ")
    .split(/^FROM /m);
  const stage = stages.find((text) => text.includes(`AS ${target}\n`)) ?? "";
  const words = JSON.parse(/^CMD (.+)$/m.exec(stage)?.[1] ?? "[]") as string[];
  const variables = stage.matchAll(/^ENV (.+)$/gm).flatMap(([, line = ""]) => line.split(/ +/));
  return {
    command: words,
    uid: stage.startsWith("runtime ") ? NODE_UID : Number(/^USER (\d+)$/m.exec(stage)?.[1] ?? 0),
    workingFolder: /^WORKDIR (.+)$/m.exec(stage)?.[1] ?? RELEASE,
    env: { ...assignments([...variables]), ...env },
    mounts,
  };
}

/** Returns the folder of the unpacked download. */
export function unpackedDownload(site: Site): string {
  const folder = site.folder("../unpacked");
  if (existsSync(join(folder, "node"))) return folder;
  cpSync(site.folder("../release"), folder, { recursive: true });
  addNode(folder);
  return folder;
}

/** The image that runs `quorumbook start`. A folder that all containers share stands in for the backup's bucket. */
export function bookImage(site: Site, env: Environment, mounts: readonly Mount[]): Container {
  const download = { from: unpackedDownload(site), to: RELEASE, readOnly: true };
  const bucket = { from: site.folder("bucket"), to: BUCKET };
  chownSync(bucket.from, NODE_UID, NODE_UID);
  const health = { from: deployPath("container/health.mjs"), to: "/opt/health.mjs", readOnly: true };
  const image = ownImage("quorumbook", env, [download, health, bucket, ...mounts], "container/Dockerfile");
  const entry = JSON.parse(
    /^ENTRYPOINT (.+)$/m.exec(deployText("container/Dockerfile"))?.[1] ?? "[]",
  ) as string[];
  return { ...image, command: [...entry, ...image.command], root: site.folder(`../${IMAGE_ROOT}`) };
}

/** Nginx's images and packages fill in the templates, and bring a `default.conf` with a welcome page. */
export function nginxImage(site: Site, image: string, env: Environment, mounts: readonly Mount[]): Container {
  const [uid, port] = image.includes("unprivileged") ? [101, 8080] : [0, 80];
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (name) => `${name}_temp_path /tmp/${name};`,
  );
  const http = `access_log off; ${temporary.join(" ")} include conf.d/*.conf;`;
  site.write("nginx/nginx.conf", `daemon off; pid /tmp/nginx.pid; events {} http { ${http} }`);
  site.write(
    "nginx/conf.d/default.conf",
    `server { listen ${port}; server_name localhost; return 404 "Welcome to nginx!"; }`,
  );
  chownSync(site.folder("nginx/conf.d"), uid, uid);
  const names = Object.keys(env).map((name) => `$${name}`);
  const script = `cd /etc/nginx; envsubst '${names.join(" ")}' <templates/quorumbook.conf.template >conf.d/quorumbook.conf
    exec nginx -e stderr -c /etc/nginx/nginx.conf`;
  return {
    command: ["sh", "-ec", script],
    uid,
    env,
    mounts: [{ from: site.folder("nginx"), to: "/etc/nginx" }, ...mounts],
  };
}

/** Makes `quorumbook.crt` and `quorumbook.key` for a host, and returns their folder. */
export async function selfSigned(site: Site, host: string): Promise<string> {
  const from = site.folder(`certificate-${host}`);
  const script = `openssl req -x509 -config /dev/null -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=${host} \
    -addext subjectAltName=${isIP(host) === 0 ? "DNS" : "IP"}:${host} -keyout /tls/quorumbook.key -out /tls/quorumbook.crt`;
  await site.run({ command: ["sh", "-c", script], uid: 0, env: {}, mounts: [{ from, to: "/tls" }] });
  return from;
}

/** MariaDB with the user and database of its variables, and the certificate of {@link selfSigned}. */
export function mariadbImage(env: Environment, certificate: string): Container {
  const options = "--no-defaults --datadir=/tmp/data --innodb-log-file-size=8M --skip-name-resolve";
  const script = `mariadb-install-db ${options} --force --skip-test-db --auth-root-authentication-method=normal
    echo "create database $MARIADB_DATABASE;
      grant all on $MARIADB_DATABASE.* to $MARIADB_USER identified by '$MARIADB_PASSWORD';" >/tmp/init.sql
    exec mariadbd ${options} --user=root --socket=/tmp/socket --init-file=/tmp/init.sql \
      --ssl-cert=/tls/quorumbook.crt --ssl-key=/tls/quorumbook.key`;
  return { command: ["sh", "-ec", script], uid: 0, env, mounts: [{ from: certificate, to: "/tls" }] };
}
