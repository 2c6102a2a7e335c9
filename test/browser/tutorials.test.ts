// @module-tag journey
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { newFolder } from "@quorumbook/test-support";
import { buildPage } from "@quorumbook/test-support/programs";
import { test } from "vitest";
import { followTutorials } from "./support/follow-tutorials.ts";

test("in a checkout, the README and the tutorials work in reading order, and twice", async () => {
  await buildPage();
  // The reader's book and files stay out of the real checkout.
  const cwd = newFolder("checkout");
  for (const name of ["package.json", "node_modules", "packages", "scripts"])
    symlinkSync(join(projectRoot, name), join(cwd, name));
  await followTutorials({
    cwd,
    env: { HOME: cwd, npm_config_update_notifier: "false" },
    start: "npm start",
  });
}, 600_000);
