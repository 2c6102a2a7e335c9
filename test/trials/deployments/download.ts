import { spawn } from "node:child_process";
import { once } from "node:events";
import { openSync } from "node:fs";
import { ADMIN, expectToBet } from "./checks.ts";
import { unpackedDownload } from "./images.ts";
import type { Site } from "./site.ts";

/** Besides the download, the root folder has the system's libraries, and only these two programs. */
const SYSTEM = ["/lib", "/lib64", "/bin/sh", "/bin/readlink"];

export async function tryDownload(site: Site): Promise<void> {
  const folder = unpackedDownload(site);
  const log = openSync(site.write("start.log", ""), "a");
  const words = [
    "--unshare-pid --die-with-parent --clearenv --proc /proc --dev /dev --tmpfs /tmp --setenv PATH /bin".split(
      " ",
    ),
    SYSTEM.flatMap((path) => ["--ro-bind-try", path, path]),
    [
      "--ro-bind",
      folder,
      "/opt/the download",
      "--symlink",
      "/opt/the download/quorumbook",
      "/bin/quorumbook",
    ],
    ["--bind", site.folder("book"), "/book", "--chdir", "/book", "--setenv", "QUORUMBOOK_ADMIN", ADMIN],
    ["quorumbook", "start"],
  ];
  const system = spawn("bwrap", words.flat(), { stdio: ["ignore", log, log, "pipe"] });
  await expectToBet("http://127.0.0.1:8080");
  system.kill("SIGKILL");
  await once(system, "close");
}
