import assert from "node:assert/strict";
import { FIRST_CASHIER, NO_GUARDS } from "@quorumbook/test-support";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { burn, restore } from "../site/disasters.ts";
import { cut } from "../site/partition.ts";
import { assertFeedsHaveKey, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { valueOf } from "../site/visits.ts";
import { story } from "../story.ts";
import { pass, within } from "../wait.ts";

/** A machine starts the feeds within so long once it leads. */
const TURN_SECONDS = 6;

async function siteWithRunningFeeds(): Promise<Site> {
  const site = await Site.open({ hasFeed: true });
  await within(TURN_SECONDS, "the feeds run", () => assertFeedsHaveKey(site));
  return site;
}

story(
  "the feeds get a new key when their machine leads again, after a term that it has slept through",
  async () => {
    const site = await siteWithRunningFeeds();
    const { first } = site;
    first.signal("SIGSTOP");
    await pass(2 + TURN_SECONDS);
    first.signal("SIGCONT");
    await pass(0.2);
    await site.makeLeader(first);
    await within(2 * TURN_SECONDS, "the feeds have a valid key", () => assertFeedsHaveKey(site));
  },
);

story("the feeds go on through an election while the database is down", async () => {
  // After a failure, a feed soon asks again.
  const site = await Site.open({ hasFeed: true, isFeedFailing: true });
  await within(2 * TURN_SECONDS, "the feeds run", () => site.feed.askers.length > 0);
  const [first, second] = site.three;
  await site.makeLeader(second);
  await site.makeLeader(first);
  site.database.isStopped = true;
  await pass(TURN_SECONDS);
  const asked = site.feed.askers.length;
  await within(70, "the feed asks again", () => site.feed.askers.length > asked);
});

story("a former leader that reaches the database late leaves the feeds of its successor alone", async () => {
  const site = await siteWithRunningFeeds();
  const [, second, third] = site.three;
  await site.makeLeader(second);
  const mend = cut([second], [site.database]);
  await pass(TURN_SECONDS);
  await site.makeLeader(third);
  await within(2 * TURN_SECONDS, "the feeds have moved", () => assertFeedsHaveKey(site));
  mend();
  await pass(3);
  await assertFeedsHaveKey(site);
});

story("the feeds leave an empty database fit for the restore of the accounts", async () => {
  const site = await siteWithRunningFeeds();
  const [, second] = site.three;
  await pass(STORED_WITHIN_SECONDS);
  await site.makeLeader(second);
  site.database.empty();
  await pass(TURN_SECONDS);
  await site.first.must(`restore ${site.store.url} --accounts --key backup.key`);
  await settle(site);
});

story("the feeds go on once the book knows their key again", async () => {
  const { first, feed, database } = await Site.open({ machines: 1, hasFeed: true });
  const [current, withoutNewKey] = [database.file, database.dump()];
  await first.stop();
  first.remove("data/auth/feeds.key");
  // After a failure, a feed soon asks again.
  feed.isFailing = true;
  await first.start();
  await pass(1);
  database.file = withoutNewKey;
  await within(70, "the key is refused", () => first.read("data/logs/feeds.log").includes("unauthenticated"));
  const asked = feed.askers.length;
  database.file = current;
  await within(70, "the feed asks again", () => feed.askers.length > asked);
});

story(
  "blocked feeds rest, and only the leader's machine renews their key once they are enabled",
  async () => {
    const site = await siteWithRunningFeeds();
    const [first, second] = site.three;
    const { admin } = JSON.parse(first.read("data/auth/feeds.key")) as { admin: string };
    await first.must(`disable ${admin}`);
    await pass(TURN_SECONDS);
    const asked = site.feed.askers.length;
    await site.makeLeader(second);
    await pass(3 * TURN_SECONDS);
    assert.equal(site.feed.askers.length, asked);
    await first.must(`enable ${admin}`);
    await within(3 * TURN_SECONDS, "the feeds have a valid key", () => assertFeedsHaveKey(site));
    await pass(2 * TURN_SECONDS);
    assert.deepEqual(site.feed.askers.slice(asked), [second.address]);
    assert.equal(JSON.parse(second.read("data/auth/feeds.key")).admin, admin);
    assert.equal(JSON.parse(first.read("data/auth/feeds.key")).key, "");
  },
);

story(
  "a competition that is chosen on the page moves with the leader, and stops with real money",
  async () => {
    // A club with an allowance could not get a cashier.
    const settings = { ...NO_GUARDS, QUORUMBOOK_RULES: '{"payments":"none"}' };
    const site = await Site.open({ isClub: true, settings });
    const [first, second] = site.three;
    const { commands } = await site.admin();
    const follow = (id: string) => commands.call("POST /api/auth/competitions", { body: { follow: id } });
    const isAskedBy = ({ address }: { address: string }) => site.feed.askers.at(-1) === address;
    await pass(TURN_SECONDS);
    assert.deepEqual(site.feed.askers, []);
    valueOf(await follow("openfootball:en.1"));
    await within(3 * TURN_SECONDS, "the leader follows it", () => isAskedBy(first));
    await site.makeLeader(second);
    await within(3 * TURN_SECONDS, "the next leader follows it", () => isAskedBy(second));
    valueOf(await commands.setRules({ ...FIRST_CASHIER, reason: "Real money" }));
    await within(3 * TURN_SECONDS, "the check says why it has stopped", async () =>
      assert.match((await first.run("check")).output, /has stopped because this book takes real money/),
    );
    assert.equal((await follow("openfootball:es.1")).ok, false);
  },
);

story("a competition that is chosen on the page is followed again after a restore", async () => {
  const site = await Site.open({ machines: 1, hasDatabase: false, isClub: true });
  const body = { follow: "openfootball:en.1" };
  valueOf(await (await site.admin()).commands.call("POST /api/auth/competitions", { body }));
  await within(TURN_SECONDS, "it is followed", () => site.feed.askers.length > 0);
  await pass(2 * STORED_WITHIN_SECONDS);
  await burn(site);
  const asked = site.feed.askers.length;
  await restore(site);
  await within(3 * TURN_SECONDS, "it is followed again", () => site.feed.askers.length > asked);
  await assertFeedsHaveKey(site);
});

story("the feeds of a restored book keep their blocked account, and resume once it is enabled", async () => {
  const site = await Site.open({ machines: 1, hasDatabase: false, hasFeed: true });
  await within(TURN_SECONDS, "the feed runs", () => site.feed.askers.length > 0);
  const accountOf = () => (JSON.parse(site.first.read("data/auth/feeds.key")) as { admin: string }).admin;
  const admin = accountOf();
  await site.first.must(`disable ${admin}`);
  await pass(2 * STORED_WITHIN_SECONDS);
  await burn(site);
  const asked = site.feed.askers.length;
  await restore(site);
  await pass(TURN_SECONDS);
  assert.equal(site.feed.askers.length, asked);
  await site.first.must(`enable ${admin}`);
  await within(3 * TURN_SECONDS, "the feed resumes", () => site.feed.askers.length > asked);
  assert.equal(accountOf(), admin);
});

story("the leader's machine leaves a revoked key of the feeds revoked", async () => {
  const site = await siteWithRunningFeeds();
  const { commands } = await site.admin();
  const keys = async () => valueOf(await commands.call("GET /api/auth/keys", { query: {} })).items;
  for (const { id } of await keys())
    valueOf(await commands.call("DELETE /api/auth/keys/:id", { params: { id } }));
  await pass(3 * TURN_SECONDS);
  assert.deepEqual(await keys(), []);
});
