import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { openSync, realpathSync } from "node:fs";
import { runProgram } from "../system/run-program.ts";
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
  ].flat();
  const library = realpathSync(
    /\/\S+libatomic\S+/.exec(await runProgram("ldd", process.execPath))?.[0] ?? "",
  );
  const without = ["--ro-bind", "/dev/null", library.replace(/^\/usr/, "")];
  const { status, stderr } = spawnSync("bwrap", [...words, ...without, "quorumbook"], { encoding: "utf8" });
  assert.equal(status, 127, stderr);
  assert.match(stderr, /apt-get install libatomic1/);

  const system = spawn("bwrap", [...words, "quorumbook", "start"], { stdio: ["ignore", log, log, "pipe"] });
  await expectToBet("http://127.0.0.1:8080");
  system.kill("SIGKILL");
  await once(system, "close");
}
