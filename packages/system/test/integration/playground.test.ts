import { rmSync } from "node:fs";
import { join } from "node:path";
import { QuorumbookClient } from "@quorumbook/client";
import { assertDenied } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { expect, it } from "vitest";

const PASSWORD = "a fine long password";

it("a book that init set up has no playground, even without its settings and with a plain book's rules", async () => {
  const system = await newSystem({
    settings: { QUORUMBOOK_NODES: "1", QUORUMBOOK_ADMIN: `chief:${PASSWORD}` },
  });
  const start = async (...words: string[]) => {
    await system.start(words);
    const admin = new QuorumbookClient({ url: system.origin });
    expect(await admin.login("chief", PASSWORD)).toBeNull();
    return admin;
  };
  await system.command(["init", "--yes", "--no-recommended", "--feeds", "none"]);
  const body = { payments: "self", table: false, reason: "A test" } as const;
  expect(await (await start()).write("PUT /api/admin/rules", { body })).toMatchObject({ type: "accepted" });
  await system.stop();
  rmSync(join(system.folder, "quorumbook.env"));

  const { http } = await start();
  for (const path of ["kill-leader", "crowd/stop"]) {
    const answer = await http.request("POST", `/api/demo/playground/${path}`, {});
    assertDenied(answer.ok ? 200 : answer.problem.status, 404);
  }
  await system.stop();

  const fresh = await start("--fresh");
  expect(await fresh.http.request("POST", "/api/demo/playground/crowd/stop", {})).toMatchObject({ ok: true });
});
