import assert from "node:assert/strict";
import { readdirSync, statSync } from "node:fs";
import { settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { ask } from "../site/visits.ts";
import { startMailServer } from "../stand-ins/mail-server.ts";
import { Store } from "../stand-ins/store.ts";
import { mainStory } from "../story.ts";
import { within } from "../wait.ts";

const MAIL_PASSWORD = "the-password-of-the-mail";

mainStory(
  "a mail server is tried and then set, without a restart of the node or a password in any log",
  async () => {
    const { first } = await Site.open({ machines: 1, hasDatabase: false });
    await first.stop();
    first.remove("data/logs/node1.log");
    await first.start("start", { env: { QUORUMBOOK_LOG_LEVEL: "info" } });
    startMailServer(first, MAIL_PASSWORD);
    const setMail = "settings set SMTP_URL MAIL_FROM=book@bets.example SITE_NAME=Harbour";
    const typed = (password: string) => ({ input: `smtp://book:${password}@127.0.0.1:25\r\n` });
    const isRenamed = async () => (await ask(`${first.url}/api/auth/site`)).text.includes("Harbour");

    await first.refuses(
      setMail,
      1,
      /nothing was changed.*\n.*mail server.*535 \*\*\* is wrong/,
      typed("a-mistyped-password"),
    );
    assert.ok(!(await isRenamed()));
    await first.must(setMail, typed(MAIL_PASSWORD));
    await within(5, "the book has its new name", isRenamed);
    assert.equal(first.read("data/logs/node1.log").match(/the node listens/g)?.length, 1);
    // The launcher's job has done this, and the node speaks for it.
    await within(10, "the metrics name the job", async () =>
      /last_success_seconds{task="settings"} [1-9]/.test(await first.askOwn(8091, "/metrics")),
    );
    assert.match(
      await first.must("settings show"),
      /BACKUP_URL +quorumbook.env .*LOG_LEVEL +the environment.*SMTP_URL +the cluster +smtp:..book:\*\*\*@/s,
    );
    const files = first.does(() =>
      readdirSync("data", { recursive: true, encoding: "utf8" }).filter((name) =>
        statSync(`data/${name}`).isFile(),
      ),
    );
    assert.deepEqual(
      files.filter((name) => first.read(`data/${name}`).includes(MAIL_PASSWORD)),
      ["held/values.json"],
    );
    await first.must("settings save copy.env");
    assert.ok(first.read("copy.env").includes(MAIL_PASSWORD));

    await first.must("settings set ACME_URL=https://acme.example");
    await first.says(/restarting all servers[^]*Quorumbook is ready/);
  },
);

mainStory(
  "a setting that differs is named, and a machine that was down follows the backup's move",
  async () => {
    const site = await Site.open({ machines: 1 });
    await site.first.must("settings set SITE_NAME=Harbour");
    await site.grow(3);
    const [first, second, third] = site.three;
    await third.stop();
    third.configure({ QUORUMBOOK_SITE_NAME: "Overruled", QUORUMBOOK_BACKUP_DAYS: "1" });
    await third.start();
    const findings = await within(20, "check names the setting", () =>
      first.refuses("check", 1, /QUORUMBOOK_BACKUP_DAYS has one value on node-/),
    );
    assert.doesNotMatch(findings, /SITE_NAME/);
    await second.refuses(
      "settings set BACKUP_URL=/usr/bin/caddy",
      1,
      /(?:the backup storage does not work[^]*){3}/,
    );

    await third.stop();
    const { url } = new Store();
    assert.match(
      await second.must(`settings set BACKUP_URL=${url} BACKUP_DAYS=9`),
      /has taken.*has taken.*is down, and takes the change when it returns/s,
    );
    await within(20, "the new store has the book", () => first.has(`${url}/books`));
    await third.start();
    await third.says(/the cluster has changed .*BACKUP_DAYS/);
    await settle(site);
    await third.must("settings save copy.env");
    assert.match(third.read("copy.env"), /BACKUP_DAYS=9\n/);
    await site.audit();
  },
);
