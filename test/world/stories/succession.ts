import assert from "node:assert/strict";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { DEPOSIT } from "../site/customer.ts";
import { newHeir } from "../site/disasters.ts";
import { Site } from "../site/site.ts";
import { signIn, valueOf } from "../site/visits.ts";
import { mainStory } from "../story.ts";
import { pass, within } from "../wait.ts";

interface Book {
  readonly id: string;
  readonly endedAt?: string;
  readonly replacedBy?: string;
  readonly restoredFrom?: string;
}

mainStory(
  "a trial leaves a living book alone, --replace ends it without a loss, and lost accounts stop the start",
  async () => {
    const site = await Site.open({ machines: 1, hasDatabase: false });
    const { first: old, store } = site;
    const source = `${store.url} --key backup.key`;
    const books = async () =>
      (JSON.parse(await old.must(`books ${store.url} --json`)) as { items: Book[] }).items;
    assert.doesNotMatch(old.server!.output, /has replaced/);
    await pass(STORED_WITHIN_SECONDS);

    const spare = newHeir(site);
    assert.ok(!(await spare.tryStart(`restore ${source}`)), "a restore has started next to the living book");
    assert.match(`${spare.server?.code} ${spare.server?.output}`, /^1 .*--replace/s);
    await spare.must(`restore ${source} --trial --no-start`);
    await spare.start();
    await spare.says(/this is a trial/);
    assert.equal(valueOf(await (await signIn(spare.url, "ann")).commands.balance()).balance, DEPOSIT);
    assert.match((await spare.run("status")).output, /no continuous backup\nThis is a trial/);
    await spare.stop();
    assert.deepEqual(
      (await books()).map(({ endedAt }) => Boolean(endedAt)),
      [false],
    );

    const next = newHeir(site);
    const replacing = next.start(`restore ${source} --replace`);
    while ((await site.ann.bet()) !== "book_ended") await pass(0.5);
    await replacing;
    assert.doesNotMatch(next.server!.output, /may be lost/);
    await old.refuses("status", 1, /This book was fenced/);
    await within(20, "the store has the new book and its accounts", async () => {
      const all = await books();
      const [ended, living] = [all.find(({ endedAt }) => endedAt), all.find(({ endedAt }) => !endedAt)];
      assert.deepEqual([ended?.replacedBy, living?.restoredFrom], [living!.id, ended!.id]);
      const { code, output } = await next.run(`verify ${source}`);
      return code === 0 && new RegExp(`reading book ${living!.id}[^]*^sound`, "m").test(output);
    });
    await old.stop();
    await old.start();
    await old.says(/a restore has replaced this book/);
    await old.stop();

    await next.stop();
    next.remove("data/auth");
    await next.refuses("start", 78, /--accounts/);
    await next.must(`restore ${source} --accounts`);
    await next.start();
    site.machines = [next];
    for (const customer of site.customers) {
      customer.allowLoss("no lost bet", () => false);
      await customer.comeBack();
    }
    await site.audit();
  },
);
