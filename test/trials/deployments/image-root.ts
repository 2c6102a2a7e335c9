// The root folder of the image in deploy/container: a minimal Debian, and the packages that its Dockerfile installs.
import assert from "node:assert/strict";
import { runProgram } from "../system/run-program.ts";
import { deployText } from "./images.ts";

const KEYS = "/usr/share/keyrings/debian-archive-keyring.gpg";

/** It needs the network, for this machine's own mirror of Debian. */
export async function buildImageRoot(root: string): Promise<void> {
  const stages = deployText("container/Dockerfile")
    .replaceAll("\\\n", " ")
    .split(/^FROM /m);
  const stage = stages.at(-1) ?? "";
  const suite = /^debian:(\w+)-slim /.exec(stage)?.[1] ?? assert.fail("the image is not based on Debian");
  const packages = /apt-get install ([^&\n]+)/.exec(stage)?.[1]?.match(/(?<!\S)\w\S*/g) ?? [];
  const mirrors = await runProgram("apt-get", "indextargets", "--format", "$(REPO_URI)");
  const mirror =
    /^.*\/debian\/?$/m.exec(mirrors)?.[0] ?? assert.fail("apt knows no mirror; run apt-get update");
  await runProgram(
    "mmdebstrap",
    "--quiet",
    "--variant=minbase",
    `--include=${packages.join()}`,
    suite,
    root,
    `deb [signed-by=${KEYS}] ${mirror} ${suite} main`,
  );
}
