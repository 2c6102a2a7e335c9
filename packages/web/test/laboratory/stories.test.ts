import { expect, test } from "vitest";
import { addressOf, runAt } from "../../src/laboratory/model/address.ts";
import { OPENING_MS, RULES } from "../../src/laboratory/model/run.ts";
import { World } from "../../src/laboratory/model/world.ts";
import { BROKEN } from "../../src/laboratory/stories/broken.ts";
import { GUIDED } from "../../src/laboratory/stories/guided.ts";
import { Scene, stage, type Story } from "../../src/laboratory/stories/story.ts";

const ALL = [...GUIDED, ...Object.values(BROKEN)];

function untrueIn(story: Story): string[] {
  try {
    const { run, ends } = stage(story);
    const world = new World(run);
    return story.steps.flatMap(({ says, until, claim }, step) => {
      const scene = new Scene(world.runTo(ends[step]!), (ends[step - 1] ?? OPENING_MS) + 1);
      return until(scene) && claim(scene) ? [] : [says];
    });
  } catch (error) {
    return [String(error)];
  }
}

test.each(ALL)("all that the story $id says is true", (story) => {
  const untrue = untrueIn(story);
  // A story needs a certain node to time out first. When the core draws its numbers differently, it needs another seed.
  const seeds = Array.from({ length: untrue.length > 0 ? 1_000 : 0 }, (_, seed) => seed);
  expect(
    untrue,
    `a seed that fits: ${seeds.find((seed) => untrueIn({ ...story, seed }).length === 0)}`,
  ).toEqual([]);
});

test("a step has one or two sentences", () => {
  const sentences = ALL.flatMap(({ steps }) => steps.map(({ says }) => says.match(/[.?](?: |$)/g)?.length));
  expect(new Set(sentences)).toEqual(new Set([1, 2].filter((count) => sentences.includes(count))));
});

test.each(RULES)("the link of the switch %s costs a bet, and the same acts cost none without it", (rule) => {
  const run = runAt(addressOf(stage(BROKEN[rule]).run));
  const faultsWith = (broken: typeof run.broken) => {
    const { lost, doubled } = new World({ ...run, broken }).runTo(4_000).counts;
    return lost + doubled;
  };
  expect([faultsWith(run.broken), faultsWith([])]).toEqual([1, 0]);
});
