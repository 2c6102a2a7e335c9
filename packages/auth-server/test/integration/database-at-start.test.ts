// @module-tag slow
// What the terminal says when `quorumbook start` cannot use its database.
import { expectCrashes } from "@quorumbook/test-support";
import { newSystem } from "@quorumbook/test-support/system";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Authority } from "../../../raft-store/test/integration/certificates.ts";
import { installSqlServer, isInstalled, type SqlServer } from "./sql-server.ts";

describe.runIf(isInstalled).each(["1", "3"])("a first start of %s nodes", (QUORUMBOOK_NODES) => {
  let database: SqlServer;
  beforeAll(async () => {
    database = await installSqlServer();
    await database.useCertificate(new Authority().issue("localhost"));
  });
  afterAll(() => database.remove());
  const start = async (DATABASE_URL: string) =>
    (await newSystem({ settings: { QUORUMBOOK_NODES, DATABASE_URL } })).launch(["start"]);

  it("names a database that is late, and serves once it is there", async () => {
    const url = await database.newDatabase();
    await database.stop("SIGTERM");
    const program = await start(url);
    await program.says(`waiting for the database: connect ECONNREFUSED ${new URL(url).host}`);
    await program.says(/not ready yet after \d+ s: auth waits for the database: connect ECONNREFUSED/);
    await database.start();
    await program.ready();
    expect(program.output).not.toContain("1970-");
  });

  it("says how to trust the database's certificate, before the auth server gives up", async () => {
    const program = await start(
      `${(await database.newDatabase()).replace("127.0.0.1", "localhost")}?tls=required`,
    );
    await program.says("Add ?tls-ca=FILE to DATABASE_URL");
    await program.stop();
    expect(program.output).not.toMatch(/crashed|did not stop/);
  });

  it("shows a wrong password with the first crash, and ends", async () => {
    expectCrashes();
    const program = await start((await database.newDatabase()).replace("root@", "root:wrong@"));
    expect(await program.ended).toBe(1);
    expect(program.output.split("crashed")[1]).toContain("the database says: Access denied for user 'root'");
  });
});
