// Every machine of a cluster has a folder node1, but only the first has the member node1.
import assert from "node:assert/strict";
import { settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { mainStory } from "../story.ts";

mainStory("a node has one name, and a command for a member elsewhere says where to go", async () => {
  const site = await Site.open();
  const [first, second, third] = site.three;
  await site.makeLeader(first);
  const way = (machine: typeof first, command: string) =>
    new RegExp(
      `${machine.nodeId} runs on the machine ${machine.address}.*quorumbook ${command} ${machine.nodeId}`,
    );
  assert.match(second.server!.output, new RegExp(`${second.nodeId} is ready`));
  await second.refuses("cluster kill leader", 1, way(first, "cluster kill"));
  await second.refuses(`cluster restart all ${third.nodeId}`, 1, way(third, "cluster restart"));
  await second.refuses(`logs ${third.nodeId}`, 1, way(third, "logs"));
  assert.doesNotMatch(await second.must("logs launcher"), /on request/);
  assert.match(await second.must(`logs ${second.nodeId}`), new RegExp(`Z info +${second.nodeId}: `));
  assert.match(
    await second.must(`logs ${second.nodeId} --json`),
    new RegExp(`"part":"node1".*"nodeId":"${second.nodeId}"`),
  );

  await second.refuses("cluster kill node1", 1, way(first, "cluster kill"));
  const { output } = await second.run(`cluster kill ${second.nodeId}`);
  assert.match(output, new RegExp(`${second.nodeId} was killed.*cluster restart ${second.nodeId}`));
  await second.refuses(`cluster restart ${third.nodeId}`, 1, way(third, "cluster restart"));
  await second.refuses("cluster kill leader", 1, /does not know the leader/);
  await second.must(`cluster restart ${second.nodeId}`);
  await settle(site);
  await site.audit();
});
