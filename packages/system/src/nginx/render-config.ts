import { readFileSync } from "node:fs";
import { addressText, type GatewaySettings } from "@quorumbook/entry-point";
import { productFile } from "../lib/program-files.ts";

export const TEMPLATE = productFile("nginx.conf.template", "deploy/nginx/quorumbook.conf.template");

/** The configuration of the entry point for nginx's `http` block: the template of deploy/nginx, filled in. */
export function entryPointConfig(settings: GatewaySettings): string {
  const { host, port, nodes, auth, otherAuths = [], balancers, idleMs } = settings;
  const trusted = balancers.map((network) => `set_real_ip_from ${network};\n`).join("");
  const template = readFileSync(TEMPLATE, "utf8");
  // Those who fill in the released template themselves know no variable for this.
  const timed =
    idleMs === undefined
      ? template
      : template.replace("keepalive_timeout 65s;", `keepalive_timeout ${idleMs / 1_000}s;`);
  return (
    trusted +
    fillIn(timed, {
      QUORUMBOOK_LISTEN: addressText({ host, port }),
      QUORUMBOOK_NODE_SERVERS: nodes
        .map((node) => `server ${addressText(node)} max_fails=1 fail_timeout=2s;`)
        .join("\n    "),
      QUORUMBOOK_AUTH_SERVER: [
        addressText(auth),
        ...otherAuths.map((other) => `${addressText(other)} backup`),
      ].join("; server "),
    })
  );
}

/** Like envsubst: replaces `${NAME}` for the given names only. */
function fillIn(template: string, values: Readonly<Record<string, string>>): string {
  return template.replaceAll(/\$\{([A-Z_]+)\}/g, (whole, name: string) => values[name] ?? whole);
}

/**
 * A complete configuration for an nginx that runs in the foreground from its own folder, independent of any other nginx
 * on the machine.
 *
 * @param folder its pid file and temporary files
 */
export function mainConfig(folder: string, entryPoint: string): string {
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
    .map((name) => `    ${name}_temp_path ${folder}/${name};`)
    .join("\n");
  return `daemon off;
worker_processes auto;
pid ${folder}/nginx.pid;
error_log stderr warn;

events {
    worker_connections 16384;
}

http {
    access_log off;
${temporary}

${entryPoint.replaceAll(/^(?=.)/gm, "    ")}
}
`;
}
