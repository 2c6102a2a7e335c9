// Figure 8 of the Raft paper (§5.4.2): an entry of an older term is on a majority, and is still overwritten.
import type { Act, Place } from "../model/run.ts";
import { progressOf } from "../model/views.ts";
import { type Scene, type Story, YOUR_BET } from "./story.ts";

const wires = (type: "cut" | "mend", from: Place, ...others: Place[]): Act[] =>
  others.map((to) => ({ type, from, to }));

/** The terms of a node's entries, such as "1,1,3". */
const termsAt = (scene: Scene, place: Place): string =>
  scene
    .node(place)
    .log.map(({ term }) => term)
    .join();

function isUncommittedOn({ world }: Scene, diskCount: number): boolean {
  const { disks, isCommitted } = progressOf(world, 1);
  return disks === diskCount && !isCommitted;
}

export const FIGURE_8: Story = {
  id: "figure-8",
  title: "Figure 8",
  seed: 45,
  size: 5,
  steps: [
    {
      says: "Figure 8 of the Raft paper shows why a majority of disks is not always enough. node1, the leader for term 1, can only replicate your bet to node2: two disks out of five.",
      acts: [...wires("cut", 1, 3, 4, 5), YOUR_BET],
      until: (scene) => scene.saw("stored", 2),
      claim: (scene) => isUncommittedOn(scene, 2),
    },
    {
      says: "node1 dies. node5 wins term 2 with votes from node3 and node4, which have never seen your bet.",
      acts: [{ type: "kill", node: 1 }],
      until: (scene) => scene.hasLeader,
      claim: (scene) => scene.saw("elected", 5) && scene.saw("votes", 3) && scene.saw("votes", 4),
    },
    {
      says: "node5 stores the first entry of its term but is cut off before it can replicate it. Entry 2 is now your term 1 bet on two disks, and a term 2 entry on another.",
      acts: wires("cut", 5, 2, 3, 4),
      until: (scene) => scene.node(5).log[1]?.state === "stored",
      claim: (scene) => termsAt(scene, 5) === "1,2" && isUncommittedOn(scene, 2),
    },
    {
      says: "node5 dies too. node2, which has your bet, wins term 3.",
      acts: [{ type: "kill", node: 5 }],
      until: (scene) => scene.hasLeader,
      claim: (scene) => scene.saw("elected", 2) && scene.node(2).term === 3,
    },
    {
      says: "node2 can only reach node3, which puts your bet on three disks out of five: a majority. It is still not committed, because a leader only counts copies of an entry from its own term, and that entry has just two.",
      acts: wires("cut", 2, 4),
      until: (scene) => scene.ms >= 113,
      claim: (scene) =>
        isUncommittedOn(scene, 3) && termsAt(scene, 3) === "1,1,3" && termsAt(scene, 4) === "1",
    },
    {
      says: "Here is why: node2 and node3 die, and node1 and node5 come back. node1 has your bet and still votes for node5, because a log that ends in term 2 is ahead of one that ends in term 1.",
      acts: [
        { type: "kill", node: 2 },
        { type: "kill", node: 3 },
        { type: "restart", node: 1 },
        { type: "restart", node: 5 },
        ...wires("mend", 5, 1, 4),
      ],
      until: (scene) => scene.hasLeader,
      claim: (scene) =>
        scene.saw("elected", 5) && scene.node(1).votedFor === "node5" && isUncommittedOn(scene, 3),
    },
    {
      says: "node5 overwrites entry 2 on node1, even though a majority had stored it. Had that majority been enough to confirm your bet, an accepted bet would now be lost.",
      until: (scene) => scene.saw("overwritten", 1),
      claim: (scene) => scene.node(1).log[1]?.term === 2 && !scene.isAnswered,
    },
    {
      says: "With no response, your browser has retried, and your bet is now an entry from node5’s own term. This time a majority is enough to commit it, and it counts exactly once.",
      until: (scene) => scene.isAnswered && scene.agree(90, 1, 4, 5),
      claim: (scene) => scene.counts(1, 0, 0) && termsAt(scene, 5) === "1,2,4,4",
    },
  ],
};
