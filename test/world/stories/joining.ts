import assert from "node:assert/strict";
import { mkdirSync, readdirSync } from "node:fs";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { product } from "../runtime/programs.ts";
import { after } from "../runtime/world.ts";
import type { Machine } from "../site/machine.ts";
import { cut } from "../site/partition.ts";
import { settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { ask, PASSWORD } from "../site/visits.ts";
import { mainStory, story } from "../story.ts";
import { pass, within } from "../wait.ts";

const AS_BROWSER = { headers: { accept: "text/html" } };

/** Each of these would begin a book in an empty folder. */
const beginningsOn = ({ address }: Machine) => ["start", "start --fresh", `init --cluster ${address}`];

mainStory("a stopped book becomes a cluster, whose token works once, unchanged and in time", async () => {
  const site = await Site.open({ machines: 1, hasDatabase: false });
  const { first } = site;
  const found = `init --cluster ${first.address}`;
  assert.match((await first.run("join-token")).output, /init --cluster ADDRESS/);
  assert.notEqual((await first.run(found)).code, 0);
  await first.stop();
  assert.match((await first.run("init --cluster 0.0.0.0")).output, /must be the IP address/);
  await first.must(found);
  assert.match((await first.run(found)).output, /belongs to a cluster already/);
  await first.refuses("start --fresh", 78, /machine of a cluster/);
  first.clockAheadMs = -16 * 60_000;
  const printedLongAgo = first.does(() =>
    new (product().IssuedTokens)("data").issue({ host: first.address, port: 8100 }, 15 * 60_000),
  );
  first.clockAheadMs = 0;
  await first.start();

  async function expectNothing(input: string, reason: RegExp): Promise<void> {
    const stranger = site.newMachine();
    await stranger.refuses("join", 1, reason, { input });
    assert.deepEqual(
      stranger.does(() => readdirSync(".", { recursive: true })),
      ["data", "data/join.unfinished"],
    );
  }
  const { tokenIn, tokenText } = product();
  const input = await first.must("join-token");
  await expectNothing(tokenText(printedLongAgo), /the token expired at/);
  await expectNothing(
    tokenText({ ...(tokenIn(input) as typeof printedLongAgo), secret: "A".repeat(43) }),
    /does not know the token/,
  );
  assert.ok(await site.doAllVote());
  const rivals = await Promise.all(
    [site.newMachine(), site.newMachine()].map((one) => one.run("join", { input })),
  );
  assert.deepEqual(new Set(rivals.map(({ code }) => code)), new Set([0, 1]));
  await expectNothing(input, /used already/);
});

story("an unfinished join begins no book, and can be repeated", async () => {
  const site = await Site.open({
    machines: 2,
    hasDatabase: false,
    settings: { QUORUMBOOK_SITE_NAME: "Harbour" },
  });
  const [first, second] = site.three;
  const third = site.newMachine();
  const input = await second.must("join-token");
  await first.refuses("join", 1, /Run it in an empty folder/, { input });
  // The token does not arrive, and the script goes on.
  await third.refuses("join", 1, /token/);
  for (const words of beginningsOn(third)) await third.refuses(words, 78, /join-token/);
  // This join is cut off before its last step.
  await third.must("join", { input: await second.must("join-token") });
  third.remove("data/quorumbook.json");
  third.does(() => product().markJoining("data"));
  await third.refuses("start", 78, /has not finished joining/);
  await third.must("join", { input });
  await third.refuses("join", 1, /is not empty/, { input });

  await third.start();
  site.machines.push(third);
  await settle(site);
  assert.match(await third.must("status"), new RegExp(`^node1 .* ${first.address}:8101$`, "m"));
  assert.match((await ask(`${third.url}/api/auth/site`)).text, /Harbour/);
  assert.match((await third.run("create-admin eve")).output, /on the machine of node1/);
  assert.ok(!third.has("data/auth/keys"));
  await Promise.all(site.machines.map((machine) => machine.stop()));
  await Promise.all(site.machines.map((machine) => machine.start()));
  await settle(site);
  await site.audit();
});

story(
  "a machine whose files are lost begins no second book, and replaces itself from an empty folder",
  async () => {
    const site = await Site.open();
    const [first, , third] = site.three;
    const replace = `--replace ${third.nodeId}`;
    await third.must(`cluster kill ${third.nodeId}`);
    third.remove("data/node1");
    third.does(() => mkdirSync("data/node1"));
    assert.match((await third.run(`cluster restart ${third.nodeId}`)).output, /its files are missing/);
    await third.stop();
    await third.refuses("start", 65, new RegExp(`join ${replace}`));
    await third.refuses(
      "check",
      1,
      new RegExp(`damaged or missing files.*join-token.*join ${replace} --address`, "s"),
    );
    third.remove("data");
    for (const words of beginningsOn(third)) await third.refuses(words, 65, /no new book/);
    assert.deepEqual(
      third.does(() => readdirSync("data")),
      [],
    );

    third.remove("quorumbook.env");
    const input = await first.must("join-token");
    await third.refuses("join", 1, new RegExp(replace), { input });
    await third.must(`join ${replace}`, { input });
    await third.start();
    await settle(site);
    await site.audit();
  },
);

story("without a database, the others find the accounts on the machine that replaces the first", async () => {
  const site = await Site.open({ hasDatabase: false });
  const [first, second] = site.three;
  await site.visit(second);
  await pass(STORED_WITHIN_SECONDS);
  await first.stop();
  const body = JSON.stringify({ username: "ann", password: PASSWORD });
  const login = await fetch(`${second.url}/api/auth/login`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body,
  });
  assert.match(`${login.status} ${await login.text()}`, /^503 .*"overloaded"/);
  assert.match(await (await fetch(`${second.url}/api/auth/oidc/callback`, AS_BROWSER)).text(), /Back soon/);
  await within(5, "the node serves the page", async () =>
    (await ask(second.url, AS_BROWSER)).text.includes('id="app"'),
  );

  const heir = site.newMachine();
  const said = await heir.must(`join --replace ${first.address}`, { input: await second.must("join-token") });
  assert.match(said, /node1 had the only copy of the accounts/);
  heir.write("backup.key", site.safe.key);
  await heir.must(`restore ${site.store.url} --accounts --key backup.key`);
  await heir.start();
  site.machines = [...site.others(first), heir];
  await settle(site);
  await site.audit();
});

story("a member that has just started admits a machine only once it has caught up", async () => {
  const site = await Site.open({ machines: 1 });
  await site.grow(1);
  const second = await site.join();
  after(3_000, cut([site.first], [second]));
  second.boot();
  await pass(1);
  const third = await site.join("join", second);
  await third.start();
  site.machines.push(second, third);
  await within(30, "all three vote", () => site.doAllVote());
});

story("a join that is given up and repeated at another member leaves no learner behind", async () => {
  const site = await Site.open();
  const [first, , third] = site.three;
  const [fourth, input] = [site.newMachine(), await third.must("join-token")];
  const mend = cut([third], site.others(third));
  await pass(3);
  fourth.launch("join", { input });
  await pass(1);
  fourth.kill();
  await fourth.must("join", { input: await first.must("join-token") });
  // By then the node has given up the first try, and only its launcher could make another.
  await pass(6);
  mend();
  await pass(8);
  assert.equal((await first.view())?.nodes.length, 4);
  await fourth.start();
  site.machines.push(fourth);
  await settle(site);
});

story("a join that reaches the log after its repeat leaves no learner behind", async () => {
  const site = await Site.open({ machines: 2 });
  const [first, second] = site.three;
  await first.must(`members add node-late ${second.address}:8101`);
  await second.says(/node-late is replaced/, 5);
  await settle(site);
});
