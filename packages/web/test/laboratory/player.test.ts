import { expect, test } from "vitest";
import { ACTS_MAX } from "../../src/laboratory/model/run.ts";
import { Player } from "../../src/laboratory/player.ts";

const BET = { type: "bet", customer: "you", answer: "yes", stake: 10 } as const;

function opened(address: string, prefersStill = false): Player {
  const player = new Player(() => prefersStill);
  player.open(address);
  return player;
}

test("what a visitor has done is in the address, and the link repeats it", () => {
  const player = opened("seed=5&nodes=5");
  player.act(BET);
  player.pass(2_050);
  player.act({ type: "kill", node: 1 });
  player.seek(2_000);
  expect(player.address.value).toBe("seed=5&nodes=5&acts=300.bet.you.yes.10,361.kill.1");
  const again = opened(player.address.value);
  again.seek(2_000);
  expect([again.world.hash, again.world.counts.accepted]).toEqual([player.world.hash, 1]);
});

test("rewinding shows the world as it was, and an act there replaces the later ones", () => {
  const player = opened("acts=300.bet.you.yes.10,500.kill.1");
  player.seek(400);
  const { hash } = player.world;
  player.seek(900);
  player.seek(400);
  expect(player.world.hash).toBe(hash);
  player.act({ type: "pause", node: 2 });
  player.seek(900);
  expect(player.world.machines.map(({ state }) => state)).toEqual(["up", "paused", "up"]);
  expect(player.address.value).toMatch(/yes\.10,400\.pause\.2$/);
});

test("single steps stop at each note, in both directions", () => {
  const player = opened("acts=300.bet.you.yes.10");
  const latest = () => player.world.journal.notes.at(-1)?.what;
  const move = (step: () => void) => (step(), latest());
  expect([1, 2].map(() => move(() => player.stepForward()))).toEqual(["received", "stored"]);
  expect([1, 2].map(() => move(() => player.stepBack()))).toEqual(["received", "sent"]);
  expect(player.isPlaying.value).toBe(false);
});

test("a story stops at the end of each step, and the visitor can take it over there", () => {
  const player = opened("story=leader-dies");
  player.pass(60_000);
  expect([player.step.value, player.isPlaying.value, player.world.node(1).state]).toEqual([0, false, "up"]);
  player.takeOver();
  player.seek(2_000);
  expect([player.world.node(1).state, player.world.counts.accepted]).toEqual(["up", 1]);
});

test("with reduced motion nothing plays by itself, and a step of a story shows its end", () => {
  const player = opened("story=way-of-a-bet&step=5", true);
  expect([player.isPlaying.value, player.world.counts.accepted]).toEqual([false, 1]);
  expect(opened("seed=1", true).isPlaying.value).toBe(false);
});

test("a faulty link begins a new run and says why, and so does an act too many", () => {
  expect(opened("story=none").trouble.value).toContain("Available stories: way-of-a-bet,");
  const player = opened("seed=x");
  expect([player.trouble.value, player.address.value]).toEqual([
    expect.stringContaining("The seed"),
    "seed=1&nodes=3",
  ]);
  for (let count = 0; count <= ACTS_MAX; count++) player.act({ type: "mend", from: 1, to: 2 });
  expect([player.run.value.acts.length, player.trouble.value]).toEqual([
    ACTS_MAX,
    expect.stringContaining("limited to"),
  ]);
});
