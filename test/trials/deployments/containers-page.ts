// What an operator does by docs/operate/containers.md, with Compose and with Kubernetes alike.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import type { Credentials } from "../machines/visitor.ts";
import { eventually } from "./checks.ts";
import { BUCKET, bookImage } from "./images.ts";
import type { Environment, Site } from "./site.ts";

/** Returns the page's `quorumbook VERB …` that this tool runs in a container. */
export function commandOf(tool: "docker" | "kubectl", verb: string): string {
  const page = readFileSync(join(projectRoot, "docs/operate/containers.md"), "utf8");
  const found = new RegExp(`^${tool} .*exec .* (quorumbook ${verb} .*)`, "m").exec(page)?.[1];
  return (found ?? assert.fail(`the page has no ${verb} for ${tool}`)).replace(/s3:\S+/, BUCKET);
}

/** Fills in the example of the settings. The backup's private key goes to the site's folder `home`. */
export async function settingsFrom(site: Site, example: string): Promise<Environment> {
  const image = bookImage(site, {}, [{ from: site.folder("home"), to: "/home" }]);
  const publicKey = await site.run({
    ...image,
    uid: 0,
    workingFolder: "/home",
    command: ["quorumbook", "backup-key", "backup.key"],
  });
  const lines = [...(example + publicKey).matchAll(/^(\w+)='?(.*?)'?$/gm)];
  return {
    ...Object.fromEntries(lines.map(([, name = "", value = ""]) => [name, value])),
    QUORUMBOOK_BACKUP_URL: BUCKET,
    // The trial's admin has no passkey, its customer bets with a welcome gift, and both ask in a loop.
    QUORUMBOOK_ADMIN_SECOND_FACTOR: "0",
    QUORUMBOOK_RULES: "{}",
    QUORUMBOOK_RATE_LIMIT: "0",
  };
}

/** Waits until the container has printed this so many times. */
export function expectOutput(site: Site, host: string, words: string, times = 1): Promise<void> {
  return eventually(`"${words}" from ${host}`, async () =>
    assert.ok(site.output(host).split(words).length > times, site.output(host)),
  );
}

/** Founds the book in a waiting container, and creates the second admin. Returns the first. */
export async function foundBook(site: Site, tool: "docker" | "kubectl", host: string): Promise<Credentials> {
  await expectOutput(site, host, "has no book");
  assert.doesNotMatch(await site.exec(host, commandOf(tool, "init")), /Warning/);
  await expectOutput(site, host, "Quorumbook is ready");
  assert.match(await site.exec(host, commandOf(tool, "create-admin")), /second/);
  const [, username = "", password = ""] = /admin: (\S+), password: (\S+)/.exec(site.output(host)) ?? [];
  return { username, password };
}
