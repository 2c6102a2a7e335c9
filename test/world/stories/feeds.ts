import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { cut } from "../site/partition.ts";
import { assertFeedsHaveKey, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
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
