// deploy/container/compose.yaml: one container with HTTPS, which is killed, and then loses its volume.
import assert from "node:assert/strict";
import { readdirSync, rmSync } from "node:fs";
import { parse } from "yaml";
import { runProgram } from "../system/run-program.ts";
import { mountOf } from "./compose.ts";
import { expectOutput, foundBook, settingsFrom } from "./containers-page.ts";
import { bookImage, deployText } from "./images.ts";
import { People } from "./people.ts";
import type { Environment, Site } from "./site.ts";

interface ComposeFile {
  readonly services: {
    readonly book: {
      readonly environment: Environment;
      readonly volumes: readonly string[];
      readonly sysctls: Readonly<Record<string, number>>;
    };
  };
}

const ADDRESS = "172.30.1.2";

export async function tryContainer(site: Site): Promise<void> {
  const settings = await settingsFrom(site, deployText("container/settings.env.example"));
  const text = deployText("container/compose.yaml").replaceAll(
    /\$\{(\w+):\?[^}]*\}/g,
    (_, name: string) => settings[name] ?? "",
  );
  const { environment, volumes, sysctls } = (parse(text) as ComposeFile).services.book;
  const up = () =>
    site.start(
      "book",
      ADDRESS,
      bookImage(
        site,
        { ...settings, ...environment },
        volumes.map((volume) => mountOf(site, volume)),
      ),
    );
  await up();
  for (const [name, value] of Object.entries(sysctls))
    await runProgram(
      "nsenter",
      `--net=/run/netns/${ADDRESS}`,
      "sh",
      "-c",
      `echo ${value} >/proc/sys/${name.replaceAll(".", "/")}`,
    );
  const admin = await foundBook(site, "docker", "book");
  const people = new People(admin, await site.exec("book", "cat data/caddy/pki/authorities/local/root.crt"));
  await people.betAt(ADDRESS);
  const [, health = ""] = /^HEALTHCHECK .*\n +CMD (.+)/m.exec(deployText("container/Dockerfile")) ?? [];
  await site.exec("book", (JSON.parse(health) as string[]).join(" "));

  await site.kill("book");
  await up();
  await people.betAt(ADDRESS);
  await people.untilBackedUp([ADDRESS]);

  await site.kill("book");
  rmSync(site.folder("volumes/book"), { recursive: true });
  await up();
  await expectOutput(site, "book", "has no book", 2);
  assert.deepEqual(readdirSync(site.folder("volumes/book")), []);
}
