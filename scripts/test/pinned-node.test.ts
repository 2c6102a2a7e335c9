// @module-tag feature
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { pinnedNode } from "@quorumbook/raft-store/platform";
import { projectRoot } from "@quorumbook/system/command";

const { packages } = JSON.parse(readFileSync(join(projectRoot, "package-lock.json"), "utf8")) as {
  packages: Record<string, unknown>;
};

it.each(["linux", "darwin", "win32"].flatMap((os) => ["x64", "arm64"].map((cpu) => [os, cpu] as const)))(
  "the package fetches the same Node for %s on %s as the checkout",
  (os, cpu) => {
    const { name, version, file } = pinnedNode(os, cpu) ?? {};
    expect(packages[`node_modules/${name}`]).toMatchObject({ version, os, cpu, bin: { node: file } });
  },
);
