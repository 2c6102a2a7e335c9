// For each rule that can be broken, a story in which that costs a bet.
import { BETTORS, type Rule } from "../model/run.ts";
import { type Story, YOUR_BET } from "./story.ts";

export const BROKEN: Readonly<Record<Rule, Story>> = {
  "early-answer": {
    id: "early-answer",
    title: "Confirm before a majority has stored the bet",
    seed: 1,
    breaks: "early-answer",
    steps: [
      {
        says: "This leader says “accepted” as soon as a bet is in its own log. It is cut off from its followers, but confirms your bet anyway.",
        acts: [{ type: "cut", from: 1, to: 2 }, { type: "cut", from: 1, to: 3 }, YOUR_BET],
        until: (scene) => scene.isAnswered,
        claim: (scene) => scene.counts(1, 0, 0) && scene.yours(2) === "" && scene.yours(3) === "",
      },
      {
        says: "The other two elect a leader and carry on without ever seeing your bet. It was confirmed but is missing from their books, so it has been lost.",
        until: (scene) => scene.counts(1, 1, 0),
        claim: (scene) => scene.saw("elected") && scene.node(2).book?.balances.you === 100,
      },
      {
        says: "When the wires are reconnected, the only copy is overwritten. That is why a leader must wait for a majority before it responds.",
        acts: [
          { type: "mend", from: 1, to: 2 },
          { type: "mend", from: 1, to: 3 },
        ],
        until: (scene) => scene.saw("overwritten", 1) && scene.agree(100, 1, 2, 3),
        claim: (scene) => scene.yours(1) === "" && scene.counts(1, 1, 0),
      },
    ],
  },
  "any-vote": {
    id: "any-vote",
    title: "Vote for a shorter log",
    seed: 5,
    breaks: "any-vote",
    steps: [
      {
        says: "These nodes vote for any candidate, regardless of its log. Your bet never reaches node3, but node1 and node2 store it, which makes a majority.",
        acts: [{ type: "cut", from: 1, to: 3 }, YOUR_BET],
        until: (scene) => scene.saw("committed", 1),
        claim: (scene) => scene.yours(2) === "stored" && scene.yours(3) === "",
      },
      {
        says: "The leader’s other wire is cut too, so node2 never learns of the commit. You are told, correctly, that your bet is accepted.",
        acts: [{ type: "cut", from: 1, to: 2 }],
        until: (scene) => scene.isAnswered,
        claim: (scene) => scene.counts(1, 0, 0) && scene.yours(2) === "stored",
      },
      {
        says: "The leader dies, and node3 is the first to request votes. node2 should refuse because node3 is missing your bet, but votes for it anyway.",
        acts: [{ type: "kill", node: 1 }],
        until: (scene) => scene.hasLeader,
        claim: (scene) => scene.node(3).role === "leader" && scene.saw("votes", 2),
      },
      {
        says: "The new leader’s log overwrites your bet on node2, and an accepted bet is lost. That is why a node never votes for a log that is behind its own.",
        until: (scene) => scene.counts(1, 1, 0) && scene.agree(100, 2, 3),
        claim: (scene) => scene.saw("overwritten", 2) && scene.yours(2) === "",
      },
    ],
  },
  "no-keys": {
    id: "no-keys",
    title: "Forget idempotency keys",
    seed: 1,
    breaks: "no-keys",
    steps: [
      {
        says: "These books do not remember idempotency keys. Your bet is stored, committed and applied as usual.",
        acts: [YOUR_BET],
        until: (scene) => scene.saw("applied", 1),
        claim: (scene) => scene.agree(90, 1),
      },
      {
        says: "Your connection drops and the response is lost. You have no way of knowing whether your bet was placed.",
        acts: [{ type: "cut", from: BETTORS, to: 1 }],
        until: (scene) => scene.ms >= 60,
        claim: (scene) => !scene.isAnswered,
      },
      {
        says: "Your browser resends it and the books treat it as a new bet, so you pay twice. Raft did nothing wrong: only the key can distinguish a retry from a second bet.",
        acts: [{ type: "repeat", key: 1 }],
        until: (scene) => scene.isAnswered,
        claim: (scene) => scene.agree(80, 1, 2, 3) && scene.counts(1, 0, 1),
      },
    ],
  },
};
