// @module-tag linux
// Pastes what a rehearsal prints into a new terminal, in the folder of the real book.
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { freeEntryPort, newFolder, Program, runToEnd, testFetch, waitFor } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { expect, test } from "vitest";

const PASSWORD = "a-long-password-77";
/** A command ends at punctuation, or at the first word of the sentence around it. */
const COMMAND =
  /(?:\b[A-Z_]+=\S+ )*(?<![\w/-])quorumbook (?!\d)[\w-].*?(?=[.,;]?$|[.,;] | (?:in|says|names|shows|first|there|and) )/gm;

function commandsIn(text: string): string[] {
  return [...new Set(text.match(COMMAND))];
}

test("every command that a rehearsal prints acts on the rehearsal, and the real book stays untouched", async () => {
  const real = await newSystem({ settings: { QUORUMBOOK_ADMIN: `chief:${PASSWORD}` } });
  const [store, bin, port] = [newFolder(), newFolder(), await freeEntryPort()];
  const init = "init --kind operator --feeds none --bankroll 900 --yes --backup";
  await real.command([...init.split(" "), store]);
  const settings = `PORT=${real.port}\nQUORUMBOOK_NODES=1\nQUORUMBOOK_ADMIN_SECOND_FACTOR=0\n`;
  appendFileSync(join(real.folder, "quorumbook.env"), settings);
  writeFileSync(
    join(real.folder, "FILE"),
    "start,home,away,1,X,2\n2099-01-10T15:00Z,North,South,2.1,3.3,3.4\n",
  );
  writeFileSync(join(bin, "quorumbook"), `#!/bin/sh\nexec ${real.quorumbook.join(" ")} "$@"\n`, {
    mode: 0o755,
  });
  await real.start();
  await waitFor("the backup has the admin", async () => {
    const { out } = await real.run(["verify", store, "--key", "backup.key"]);
    return /1 user/.test(out);
  });

  const login = { QUORUMBOOK_USER: "chief", QUORUMBOOK_PASSWORD: PASSWORD };
  const terminal = { cwd: real.folder, env: { PATH: `${bin}:/usr/bin:/bin`, HOME: real.folder, ...login } };
  const paste = async (command: string): Promise<string> => {
    const { out, err } = await runToEnd(["sh", "-c", command], terminal);
    return out + err;
  };
  const launch = async (command: string): Promise<Program> => {
    const program = new Program(["sh", "-c", `exec env ${command}`], terminal);
    await program.ready();
    return program;
  };
  const fixturesAt = async (at: number) =>
    await (await testFetch(`http://127.0.0.1:${at}/api/fixtures`)).text();
  const realState = async () => ({
    processes: (await real.control.report()).processes,
    launcher: readFileSync(join(real.dataDir, "logs/launcher.log"), "utf8"),
    marker: readFileSync(join(real.dataDir, "quorumbook.json"), "utf8"),
    fixtures: await fixturesAt(real.port),
  });
  const before = await realState();

  const trialDir = join(real.folder, "trial");
  const trial = await launch(
    `PORT=${port} QUORUMBOOK_NODES=3 quorumbook restore ${store} --key backup.key --trial --data trial`,
  );
  await trial.says("cluster kill leader");
  const banner = commandsIn(trial.output);
  const named = (words: string, among = banner) =>
    among.find((one) => one.includes(words)) ?? expect.fail(`no ${words} in ${among.join("\n")}`);
  expect(trial.output).not.toContain("--fresh");
  expect(await paste(named("logs"))).toContain("starting 3 game nodes");
  expect(await paste(named("cluster status"))).toContain("node3");
  expect(await paste(named("reconcile"))).toMatch(/restore|lacks/);
  await paste(`${named("import")} --sport football --competition League --yes`);
  expect(await fixturesAt(port)).toContain("North");

  const killed = await paste(named("cluster kill"));
  const check = named("reconcile").replace("reconcile", "check");
  const report = await waitFor("check misses the node", async () => {
    const said = await paste(check);
    return said.includes("does not respond") && said;
  });
  const printed = [...banner, ...commandsIn(killed), ...commandsIn(report)];
  for (const command of printed.filter((one) => !/demo|--help/.test(one)))
    expect(command).toContain(trialDir);
  expect(await paste(named("logs node", commandsIn(report)))).toContain("the node listens");
  expect(named("cluster restart", commandsIn(report))).toBe(named("cluster restart", commandsIn(killed)));
  expect(await paste(named("cluster restart", commandsIn(report)))).toMatch(/node\d is (?:ready|started)/);

  await trial.stop();
  const start = named("start", commandsIn(await paste(named("cluster status"))));
  expect(commandsIn(await paste(check))).toContain(start);
  expect(commandsIn(await paste(`QUORUMBOOK_NODES=3 ${start.replace(/start$/, "recover")}`))).toContain(
    start,
  );
  expect((await launch(`QUORUMBOOK_NODES=3 ${start}`)).output).toContain("this is a trial");
  expect(await fixturesAt(port)).toContain("North");
  expect(await realState()).toEqual(before);
});
