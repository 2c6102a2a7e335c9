// @module-tag feature
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeList } from "@quorumbook/server-kit";
import { expect, it, onTestFinished } from "vitest";
import { writeMachine } from "../../src/cluster-machine/join/machine.ts";
import { writeLastStart } from "../../src/data-folder/last-start.ts";
import { CommandError } from "../../src/lib/command-error.ts";
import { exitCodes } from "../../src/lib/exit-codes.ts";
import { entryPointFrom } from "../../src/operator/online/entry-point.ts";
import { whySilent } from "../../src/operator/online/why-silent.ts";
import { noteFailure } from "../../src/start/note-failure.ts";

function stoppedBook() {
  const data = mkdtempSync(join(tmpdir(), "quorumbook-last-start-"));
  onTestFinished(() => rmSync(data, { recursive: true }));
  for (const name of ["logs", "machine"]) mkdirSync(join(data, name));
  writeLastStart(data, { entryPort: 9000 });
  const env = { QUORUMBOOK_DATA: data, DATABASE_URL: "mysql://book:sesame@db.example/book" };
  return { data, env, listAt: (url = entryPointFrom(env)) => describeList([whySilent(url, env)]) };
}

it("finds the port of the book in this folder, unless an address is set", () => {
  const { env } = stoppedBook();
  expect(entryPointFrom(env).origin).toBe("http://127.0.0.1:9000");
  expect(entryPointFrom({ ...env, QUORUMBOOK_URL: "https://bets.example" }).host).toBe("bets.example");
});

it("names a wrong setting without its password, and only for this book", () => {
  const { env, listAt } = stoppedBook();
  noteFailure(new CommandError("the database refuses sesame", exitCodes.config), env);
  expect(listAt()).toMatch(/a wrong setting.*the database refuses \*\*\*/s);
  expect(listAt(new URL("https://bets.example"))).not.toContain("last start");
});

it("advises joining again only after damage, and only where others have the book", () => {
  const { data, env, listAt } = stoppedBook();
  noteFailure(new CommandError("no valid record", exitCodes.damaged), env);
  expect(listAt()).not.toContain("join");
  writeMachine(data, {
    format: 1,
    nodeId: "node-7d6406",
    host: "10.0.0.3",
    peers: { node1: "10.0.0.1:8101" },
    accountsAt: undefined,
  });
  expect(listAt()).toMatch(/damaged.*no valid record.*join --replace node-7d6406 --address 10.0.0.3/s);
  noteFailure(new CommandError("node1 is not ready"), env);
  expect(listAt()).not.toContain("join");
});
