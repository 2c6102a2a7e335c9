// The stories of a cluster that keeps its rules. Each begins with node1 as the leader.
import { BETTORS } from "../model/run.ts";
import { FIGURE_8 } from "./figure-8.ts";
import { type Story, YOUR_BET } from "./story.ts";

const wayOfABet: Story = {
  id: "way-of-a-bet",
  title: "The life of a bet",
  seed: 1,
  steps: [
    {
      says: "Three nodes each keep a log on their disk, and a book of odds and balances. node1 is their leader: it decides the order of the log, and its heartbeats tell the others that it is alive.",
      until: (scene) => scene.ms >= 105,
      claim: (scene) => scene.node(1).role === "leader" && scene.agree(100, 1, 2, 3),
    },
    {
      says: "You bet 10.00 on Yes. The leader adds your bet to its log and sends copies to the others, but it does not answer you yet.",
      acts: [YOUR_BET],
      until: (scene) => scene.saw("stored", 1),
      claim: (scene) => scene.yours(1) === "stored" && scene.yours(2) === "" && !scene.isAnswered,
    },
    {
      says: "Each follower writes the bet to its disk, and only then reports it as stored. No balance has changed so far.",
      until: (scene) => scene.yours(2) === "stored" && scene.yours(3) === "stored",
      claim: (scene) => [1, 2, 3].every((place) => scene.node(place).book?.balances.you === 100),
    },
    {
      says: "With the first report, the leader knows that two of the three disks have your bet. That is a majority for an entry of its own term, so the bet is committed: from now on, nothing can remove it from the log.",
      until: (scene) => scene.saw("committed", 1),
      claim: (scene) => scene.yours(1) === "committed" && !scene.isAnswered,
    },
    {
      says: "The leader applies the committed entry to its book, which takes your stake at slightly lower odds than it showed, because every stake moves them. Only now are you told that your bet is accepted.",
      until: (scene) => scene.isAnswered,
      claim: (scene) => scene.agree(90, 1) && scene.counts(1, 0, 0),
    },
    {
      says: "The followers have heard that the entry is committed, and apply it too. The same entries in the same order give the same book, so all three show the same odds and balances.",
      until: (scene) => scene.ms >= 60,
      claim: (scene) => scene.agree(90, 1, 2, 3),
    },
  ],
};

const leaderDies: Story = {
  id: "leader-dies",
  title: "The leader dies",
  seed: 46,
  steps: [
    {
      says: "You bet 10.00 on Yes while the wire from the leader to node3 is cut. So only node1 and node2 store your bet, but that is a majority in the leader’s own term, and it is committed.",
      acts: [{ type: "cut", from: 1, to: 3 }, YOUR_BET],
      until: (scene) => scene.saw("committed", 1),
      claim: (scene) =>
        scene.yours(1) === "committed" && scene.yours(2) === "stored" && scene.yours(3) === "",
    },
    {
      says: "The leader dies before it can answer you. Its heartbeats stop, so the election timers around the other two nodes run down.",
      acts: [{ type: "kill", node: 1 }],
      until: (scene) => scene.saw("polls"),
      claim: (scene) => !scene.isAnswered && scene.saw("polls", 3),
    },
    {
      says: "node3 is the first to ask whether it may lead, but it lacks your bet. node2 says no, because a node never votes for a log that is behind its own.",
      until: (scene) => scene.ms >= 36,
      claim: (scene) => scene.saw("refuses", 2) && scene.yours(3) === "" && scene.node(2).role === "follower",
    },
    {
      says: "Then node2 asks, and wins. A majority stored your bet in the term in which it was added, so every log that lacks it is behind theirs, and no candidate can win without one of their votes.",
      until: (scene) => scene.hasLeader,
      claim: (scene) => scene.node(2).role === "leader" && scene.node(2).term === 2 && scene.yours(2) !== "",
    },
    {
      says: "The new leader copies its log to node3. Your bet is now in both books, although you still have no answer.",
      until: (scene) => scene.agree(90, 2, 3),
      claim: (scene) => !scene.isAnswered,
    },
    {
      says: "So your browser sends the bet again, with the same key. The book knows that key and gives its first answer: your bet has survived the leader, and it stands exactly once.",
      acts: [{ type: "repeat", key: 1 }],
      until: (scene) => scene.isAnswered && scene.agree(90, 2, 3),
      claim: (scene) => scene.yours(2) === "applied applied" && scene.counts(1, 0, 0),
    },
  ],
};

const cutOffLeader: Story = {
  id: "cut-off-leader",
  title: "A leader is cut off",
  seed: 1,
  steps: [
    {
      says: "The leader loses its wires to both followers, but your bet still reaches it. It stores the bet, and the copies get nowhere.",
      acts: [{ type: "cut", from: 1, to: 2 }, { type: "cut", from: 1, to: 3 }, YOUR_BET],
      until: (scene) => scene.saw("stored", 1),
      claim: (scene) => scene.yours(1) === "stored" && scene.yours(2) === "" && scene.yours(3) === "",
    },
    {
      says: "One disk of three is not a majority, so node1 neither commits your bet nor answers you, and it soon steps down. The other two are a majority, and elect a leader for term 2.",
      until: (scene) => scene.saw("resigns", 1) && scene.saw("elected"),
      claim: (scene) => scene.yours(1) === "stored" && !scene.isAnswered && scene.node(2).term === 2,
    },
    {
      says: "Ann bets at the new leader, and is accepted. The logs now disagree: entry 2 is your bet on node1, but the start of term 2 on the others.",
      acts: [{ type: "bet", customer: "ann", answer: "no", stake: 20 }],
      until: (scene) => scene.counts(1, 0, 0) && scene.agree(100, 2, 3),
      claim: (scene) => scene.node(1).log[1]?.order?.key === 1 && scene.node(2).log[1]?.term === 2,
    },
    {
      says: "The wires are reconnected, and node1 adopts the log of the newer leader. Your entry is overwritten, but no bet is lost, because you were never told that it was accepted.",
      acts: [
        { type: "mend", from: 1, to: 2 },
        { type: "mend", from: 1, to: 3 },
      ],
      until: (scene) => scene.saw("overwritten", 1),
      claim: (scene) => scene.yours(1) === "" && !scene.isAnswered && scene.counts(1, 0, 0),
    },
    {
      says: "node1 sees in its own log that your bet was dropped, and forwards it to the new leader. This time a majority stores it, and it is accepted at the odds that Ann’s bet has left.",
      until: (scene) => scene.isAnswered && scene.agree(90, 1, 2, 3),
      claim: (scene) => scene.counts(2, 0, 0) && scene.world.bettors.tickets[0]?.attempts === 1,
    },
  ],
};

const noMajority: Story = {
  id: "no-majority",
  title: "The majority is lost",
  seed: 1,
  steps: [
    {
      says: "Both followers die, and then you bet. The leader stores your bet, but one disk of three is not a majority, so it cannot commit it.",
      acts: [{ type: "kill", node: 2 }, { type: "kill", node: 3 }, YOUR_BET],
      until: (scene) => scene.ms >= 90,
      claim: (scene) => scene.yours(1) === "stored" && !scene.isAnswered,
    },
    {
      says: "node1 cannot tell dead nodes from cut wires. The other two might be alive and elect a leader that has never seen your bet, so an “accepted” from node1 could turn out to be a lie.",
      until: (scene) => scene.saw("resigns", 1),
      claim: (scene) => !scene.isAnswered && scene.node(1).book?.balances.you === 100,
    },
    {
      says: "node1 has stepped down, and it cannot be elected again with only its own vote. The book confirms no bets at all: it makes you wait rather than risk losing one.",
      until: (scene) => scene.saw("polls", 1),
      claim: (scene) => !scene.hasLeader && scene.counts(0, 0, 0),
    },
    {
      says: "node2 starts again from its disk, and two of three can hold an election. Only node1 can win it, because its log is ahead.",
      acts: [{ type: "restart", node: 2 }],
      until: (scene) => scene.hasLeader,
      claim: (scene) => scene.node(1).role === "leader" && !scene.isAnswered,
    },
    {
      says: "Your bet is from an older term, so it is committed only when the entry that begins node1’s new term is on a second disk too. You get your answer at last: the outage has cost time, but no bet.",
      until: (scene) => scene.isAnswered && scene.agree(90, 1, 2),
      claim: (scene) =>
        scene.counts(1, 0, 0) &&
        scene.yours(2) === "applied" &&
        scene
          .node(2)
          .log.map(({ term }) => term)
          .join() === "1,1,2",
    },
  ],
};

const repeat: Story = {
  id: "repeat",
  title: "A retry counts once",
  seed: 1,
  steps: [
    {
      says: "Your browser gives each bet a key of its own before it sends it. This bet has key 1, and the nodes store, commit and apply it as usual.",
      acts: [YOUR_BET],
      until: (scene) => scene.saw("applied", 1),
      claim: (scene) => scene.agree(90, 1) && !scene.isAnswered,
    },
    {
      says: "Your connection breaks, and the answer is lost. The books have taken your stake, but for all you know, your bet never arrived.",
      acts: [{ type: "cut", from: BETTORS, to: 1 }],
      until: (scene) => scene.ms >= 60,
      claim: (scene) => scene.agree(90, 1, 2, 3) && !scene.isAnswered,
    },
    {
      says: "So your browser sends the bet again with the same key, and node2 forwards it to the leader. Raft does not look into entries, so the logs now hold your bet twice.",
      acts: [{ type: "repeat", key: 1 }],
      until: (scene) => scene.yours(2) === "applied stored" && scene.yours(3) === "applied stored",
      claim: (scene) => scene.saw("received", 2) && scene.yours(1) === "applied stored",
    },
    {
      says: "Each book remembers key 1, so the second entry changes nothing. Your balance stays at 90.00, and the odds do not move.",
      until: (scene) => scene.agree(90, 1, 2, 3),
      claim: (scene) => scene.node(3).log.at(-1)?.verdict?.isRepeat === true,
    },
    {
      says: "You get the answer that was lost, with the same odds. The log makes sure that an accepted bet is never lost, and the key makes sure that it never counts twice.",
      until: (scene) => scene.isAnswered && scene.ms >= 30,
      claim: (scene) =>
        scene.counts(1, 0, 0) && scene.world.bettors.tickets[0]?.told?.verdict?.isRepeat === true,
    },
  ],
};

export const GUIDED: readonly Story[] = [wayOfABet, leaderDies, cutOffLeader, noMajority, repeat, FIGURE_8];
