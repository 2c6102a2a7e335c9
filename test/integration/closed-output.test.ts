// A closed pipe hides no failure, and leaves no work half done.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { newSystem } from "@quorumbook/test-support/system";
import { expect, test } from "vitest";

const MATCHES = 40;

test("a write finishes, a listing ends quietly, and a secret and a check fail", async () => {
  const system = await newSystem({
    settings: {
      QUORUMBOOK_NODES: "3",
      QUORUMBOOK_ADMIN: "chief:a-long-password",
      QUORUMBOOK_USER: "chief",
      QUORUMBOOK_PASSWORD: "a-long-password",
    },
  });
  await system.start();
  async function closed(...words: string[]) {
    const [program = "", ...given] = [...system.quorumbook, ...words];
    const child = spawn(program, given, {
      cwd: system.folder,
      env: system.env,
      stdio: ["ignore", "pipe", "pipe"],
    });
    child.stdout.destroy();
    const [errors, [code]] = await Promise.all([text(child.stderr), once(child, "exit")]);
    return { code: code as number, errors };
  }
  const openIds = async () =>
    (JSON.parse(await system.command(["game", "list", "--status", "open", "--json"])) as { items: unknown[] })
      .items.length;
  const rows = Array.from(
    { length: MATCHES },
    (_, n) => `m${n},North ${n},South ${n},2040-01-01T12:00:00Z,1x2,1.95 3.6 4.2`,
  );
  writeFileSync(join(system.folder, "list.csv"), ["ref,home,away,startsAt,type,odds", ...rows].join("\n"));
  await system.command(["import", "list.csv"]);
  await system.command(["game", "open", "Who wins the league?", "North", "South"]);

  const suspended = await closed("suspend", "--all");
  expect([suspended, await openIds()]).toEqual([{ code: 0, errors: "" }, 0]);

  expect(await closed("fixtures")).toEqual({ code: 0, errors: "" });
  await system.command(["customer", "credit", "chief", "1.00", "--reason", "A test"]);
  expect(await closed("changes", "--cursor-file", "cursor")).toEqual({ code: 0, errors: "" });
  expect(existsSync(join(system.folder, "cursor"))).toBe(false);

  for (const words of [
    ["keys", "create", "Ticker", "--scope", "read"],
    ["reset-link", "chief"],
  ])
    expect(await closed(...words)).toMatchObject({
      code: 1,
      errors: expect.stringContaining("nobody has it"),
    });

  expect((await closed("check")).code).toBe(0);
  for (const name of ["node2", "node3"]) await system.cluster("kill", name);
  for (const command of ["check", "status"])
    await expect.poll(async () => (await closed(command)).code).toBe(1);
});
