import assert from "node:assert/strict";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { world } from "../runtime/world.ts";
import { burn, restore } from "../site/disasters.ts";
import { settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { mainStory } from "../story.ts";
import { pass, within } from "../wait.ts";

mainStory(
  "a site burns with its database, and the restored book has its bets and pays nothing twice",
  async () => {
    const site = await Site.open({ hasFeed: true });
    await site.startCashier();
    site.startBetting();
    await pass(5);
    // The store learns of this withdrawal, but never that it was paid.
    site.cashier.signal("SIGKILL");
    assert.equal(await site.ann.withdraw(), "accepted");
    await pass(STORED_WITHIN_SECONDS);
    const [paid, storedUntil] = [site.provider.payouts.length, world.now];
    site.store.volume.state = "is full";
    await site.first.must("lift-hold");
    await site.startCashier();
    await within(20, "the provider pays", () => site.provider.payouts.length > paid);
    await burn(site, storedUntil);
    site.store.volume.state = "works";
    site.database.empty();
    await restore(site);
    await settle(site);
    await site.audit();
  },
);
