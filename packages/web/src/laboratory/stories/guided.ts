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
      says: "Each of the three nodes keeps a log on disk and a book of odds and balances. node1 is the leader: it decides the order of the log and sends heartbeats to show that it is alive.",
      until: (scene) => scene.ms >= 105,
      claim: (scene) => scene.node(1).role === "leader" && scene.agree(100, 1, 2, 3),
    },
    {
      says: "You bet 10.00 on Yes. The leader adds your bet to its log and sends copies to the others, but does not confirm it yet.",
      acts: [YOUR_BET],
      until: (scene) => scene.saw("stored", 1),
      claim: (scene) => scene.yours(1) === "stored" && scene.yours(2) === "" && !scene.isAnswered,
    },
    {
      says: "Each follower writes the bet to disk before acknowledging it. No balances have changed yet.",
      until: (scene) => scene.yours(2) === "stored" && scene.yours(3) === "stored",
      claim: (scene) => [1, 2, 3].every((place) => scene.node(place).book?.balances.you === 100),
    },
    {
      says: "After the first acknowledgement, the leader knows your bet is on two of the three disks. That is a majority for an entry from its own term, so the bet is committed and can never be removed from the log.",
      until: (scene) => scene.saw("committed", 1),
      claim: (scene) => scene.yours(1) === "committed" && !scene.isAnswered,
    },
    {
      says: "The leader applies the committed entry to its book, at slightly lower odds than shown because every stake moves the price. Only now are you told that your bet is accepted.",
      until: (scene) => scene.isAnswered,
      claim: (scene) => scene.agree(90, 1) && scene.counts(1, 0, 0),
    },
    {
      says: "Meanwhile the followers have learned that the entry is committed, and have applied it too. The same entries in the same order produce the same book, so all three show the same odds and balances.",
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
      says: "You bet 10.00 on Yes while the wire from the leader to node3 is cut. Only node1 and node2 store your bet, but that is a majority in the leader’s own term, so it is committed.",
      acts: [{ type: "cut", from: 1, to: 3 }, YOUR_BET],
      until: (scene) => scene.saw("committed", 1),
      claim: (scene) =>
        scene.yours(1) === "committed" && scene.yours(2) === "stored" && scene.yours(3) === "",
    },
    {
      says: "The leader dies before it can respond. Its heartbeats stop, so the election timers on the other two nodes run down.",
      acts: [{ type: "kill", node: 1 }],
      until: (scene) => scene.saw("polls"),
      claim: (scene) => !scene.isAnswered && scene.saw("polls", 3),
    },
    {
      says: "node3 is the first to ask for votes, but it is missing your bet. node2 refuses, because a node never votes for a log that is behind its own.",
      until: (scene) => scene.ms >= 36,
      claim: (scene) => scene.saw("refuses", 2) && scene.yours(3) === "" && scene.node(2).role === "follower",
    },
    {
      says: "Then node2 stands for election and wins. A majority stored your bet in its original term, so any log without it is behind theirs, and no candidate can win without one of their votes.",
      until: (scene) => scene.hasLeader,
      claim: (scene) => scene.node(2).role === "leader" && scene.node(2).term === 2 && scene.yours(2) !== "",
    },
    {
      says: "The new leader replicates its log to node3. Your bet is now in both books, but you still have no response.",
      until: (scene) => scene.agree(90, 2, 3),
      claim: (scene) => !scene.isAnswered,
    },
    {
      says: "Your browser resends the bet with the same key. The book recognises the key and returns the original response: your bet has survived the crash and counts exactly once.",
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
      says: "The leader is cut off from both followers, but your bet still reaches it. It stores the bet but cannot replicate it.",
      acts: [{ type: "cut", from: 1, to: 2 }, { type: "cut", from: 1, to: 3 }, YOUR_BET],
      until: (scene) => scene.saw("stored", 1),
      claim: (scene) => scene.yours(1) === "stored" && scene.yours(2) === "" && scene.yours(3) === "",
    },
    {
      says: "One disk out of three is not a majority, so node1 cannot commit or confirm your bet, and soon steps down. The other two form a majority and elect a leader for term 2.",
      until: (scene) => scene.saw("resigns", 1) && scene.saw("elected"),
      claim: (scene) => scene.yours(1) === "stored" && !scene.isAnswered && scene.node(2).term === 2,
    },
    {
      says: "Ann sends a bet to the new leader, which accepts it. The logs now disagree: entry 2 is your bet on node1, but the start of term 2 on the others.",
      acts: [{ type: "bet", customer: "ann", answer: "no", stake: 20 }],
      until: (scene) => scene.counts(1, 0, 0) && scene.agree(100, 2, 3),
      claim: (scene) => scene.node(1).log[1]?.order?.key === 1 && scene.node(2).log[1]?.term === 2,
    },
    {
      says: "The wires are reconnected, and node1 adopts the new leader’s log. Your entry is overwritten, but the bet does not count as lost because it was never confirmed.",
      acts: [
        { type: "mend", from: 1, to: 2 },
        { type: "mend", from: 1, to: 3 },
      ],
      until: (scene) => scene.saw("overwritten", 1),
      claim: (scene) => scene.yours(1) === "" && !scene.isAnswered && scene.counts(1, 0, 0),
    },
    {
      says: "node1 sees that your bet was dropped from its log and forwards it to the new leader. This time a majority stores it, and it is accepted at the new odds following Ann’s bet.",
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
      says: "Both followers die, and then you place a bet. The leader stores it but cannot commit it, because one disk out of three is not a majority.",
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
      says: "node1 has stepped down and cannot be re-elected on its own vote alone. No bets are confirmed: the cluster would rather make you wait than risk losing one.",
      until: (scene) => scene.saw("polls", 1),
      claim: (scene) => !scene.hasLeader && scene.counts(0, 0, 0),
    },
    {
      says: "node2 restarts from disk, and two nodes out of three are enough for an election. Only node1 can win, because its log is ahead.",
      acts: [{ type: "restart", node: 2 }],
      until: (scene) => scene.hasLeader,
      claim: (scene) => scene.node(1).role === "leader" && !scene.isAnswered,
    },
    {
      says: "Your bet is from an older term, so it is only committed once the first entry of node1’s new term reaches a second disk. You finally get your confirmation: the outage caused a delay, but no bet was lost.",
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
      says: "Your browser gives each bet a unique key before sending it. This bet has key 1, and the nodes store, commit and apply it as usual.",
      acts: [YOUR_BET],
      until: (scene) => scene.saw("applied", 1),
      claim: (scene) => scene.agree(90, 1) && !scene.isAnswered,
    },
    {
      says: "Your connection drops and the response is lost. Your stake has been taken, but for all you know, your bet never arrived.",
      acts: [{ type: "cut", from: BETTORS, to: 1 }],
      until: (scene) => scene.ms >= 60,
      claim: (scene) => scene.agree(90, 1, 2, 3) && !scene.isAnswered,
    },
    {
      says: "Your browser resends the bet with the same key, and node2 forwards it to the leader. Raft does not inspect entries, so the logs now contain your bet twice.",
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
      says: "You receive the original response, with the same odds. The log ensures that an accepted bet is never lost, and the key ensures that it never counts twice.",
      until: (scene) => scene.isAnswered && scene.ms >= 30,
      claim: (scene) =>
        scene.counts(1, 0, 0) && scene.world.bettors.tickets[0]?.told?.verdict?.isRepeat === true,
    },
  ],
};

export const GUIDED: readonly Story[] = [wayOfABet, leaderDies, cutOffLeader, noMajority, repeat, FIGURE_8];
