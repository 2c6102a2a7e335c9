// @module-tag linux
import { connect } from "node:net";
import { join } from "node:path";
import { QuorumbookClient } from "@quorumbook/client";
import { newSystem } from "@quorumbook/test-support/system";
import { expect, test } from "vitest";

test("a start, a snapshot, a pause, a restart and a stop are logged, and cause no warning", async () => {
  const system = await newSystem();
  system.forbidWarnings();
  const launcher = await system.start();
  const log = system.launch(["logs", "--follow"]);

  const ann = new QuorumbookClient({ url: system.origin });
  await ann.register("ann", "a-long-password-77");
  await ann.withdraw(99_999_999);
  await log.says(/code="insufficient_balance".* requestId="[\w-]+"/);
  await ann.commands.changePassword("not-her-password", "another-long-password");
  await log.says(/auth: a write was refused .*code="\w+" requestId="[\w-]+"/);

  await system.command(["snapshot"]);
  await log.says("took a snapshot at entry");
  await log.says("the machine's key was used for POST /api/cluster/snapshot");
  expect(log.out).not.toContain("/repairz");

  const [paused = ""] = (await system.run(["cluster", "pause", "leader"])).err.split(" ");
  await log.says(`launcher: ${paused} is paused`);
  await launcher.says(`after ${paused} stopped responding`);
  await log.says(`lost the connection to ${paused}`, 2);
  await system.control.act("resume", paused);
  await log.says(`connected to ${paused} again`, 2);
  await system.cluster("restart", "leader");

  // A process manager such as pm2 signals every process, the children first.
  for (const { pid } of (await system.control.report()).processes) process.kill(pid as number, "SIGINT");
  expect(await launcher.stop("SIGINT")).toBe(0);
});

test("commands that read find a room, and those that change something only name it", async () => {
  const system = await newSystem({ settings: { QUORUMBOOK_NODES: "1" } });
  system.env = { ...system.env, QUORUMBOOK_DATA: "", TMPDIR: system.folder };
  await system.start(["--room", "--separate", "--host", "127.0.0.1"]);
  const room = join(system.folder, "data-room");
  for (const words of [["cluster", "status"], ["logs"]])
    expect(await system.run(words)).toMatchObject({
      code: 0,
      out: expect.stringContaining("node1"),
      err: expect.stringContaining(room),
    });
  expect(await system.run(["cluster", "status"], { env: { QUORUMBOOK_DATA: "other" } })).toMatchObject({
    code: 1,
  });
  const kill = ["cluster", "kill", "leader"];
  expect(await system.run(kill)).toMatchObject({
    code: 1,
    err: expect.stringContaining(`kill leader --data ${room}\n`),
  });
  expect(await system.run([...kill, "--data", room])).toMatchObject({
    code: 0,
    err: expect.stringContaining(`restart node1 --data ${room}\n`),
  });
});

test("the terminal says when clients have used up the open files", async () => {
  const system = await newSystem({ settings: { QUORUMBOOK_NODES: "1" } });
  system.quorumbook = ["/bin/sh", "-c", 'ulimit -n 256 && exec "$0" "$@"', ...system.quorumbook];
  const launcher = await system.start(["--separate"]);
  const clients = Array.from({ length: 300 }, () =>
    connect(system.port, "127.0.0.1").on("error", () => undefined),
  );
  await launcher.says("limit of open files");
  for (const client of clients) client.destroy();
});
