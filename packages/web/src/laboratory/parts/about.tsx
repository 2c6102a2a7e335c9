// The words of the picture, and what in it is real.

const TERMS: readonly [word: string, meaning: string][] = [
  [
    "Log and book",
    "The log lists the bets in the same order on every node. A node’s book is the result of applying them: the odds and balances.",
  ],
  [
    "Majority",
    "More than half of the nodes: two out of three, or three out of five. Raft relies on the fact that any two majorities have a node in common.",
  ],
  [
    "Committed",
    "The leader commits an entry from its own term once a majority has stored it, which also commits all earlier entries. For an entry from an older term, a majority alone is not enough. Each log shows what that node knows, so commits appear slightly later on followers.",
  ],
  [
    "Leader and term",
    "Only the leader adds entries. Each election starts a new numbered term. A node votes only once per term, so each term has at most one leader.",
  ],
  [
    "Heartbeat and timer",
    "The small dots are the leader’s heartbeats and the replies to them. Each heartbeat resets the follower’s election timer, shown as a blue ring.",
  ],
  [
    "Election",
    "When a node’s timer runs out, it asks the others “may I?” If a majority says yes, it starts a new term and requests their votes.",
  ],
  [
    "Behind",
    "A log is behind another if its last entry has an older term, or if it has the same term and the log is shorter.",
  ],
  ["New term", "A new leader adds an empty entry. Once that is committed, so is everything before it."],
  [
    "Key",
    "A bettor who gets no response retries with the same idempotency key. The book remembers each key, so the bet is only placed once.",
  ],
];

export function About() {
  return (
    <div class="about">
      <section>
        <h2>Glossary</h2>
        <dl>
          {TERMS.map(([word, meaning]) => (
            <div key={word}>
              <dt>{word}</dt>
              <dd>{meaning}</dd>
            </div>
          ))}
        </dl>
      </section>
      <section>
        <h2>How realistic is this?</h2>
        <p>
          Quorumbook is a bookmaker that replicates its bets with Raft. Each node on this page runs the same
          Raft core and betting rules as a real server. The wires, disks, clocks and bettors are simulated,
          and nothing leaves your browser.
        </p>
        <p>
          The “lost” and “doubled” counters compare what the bettors were told with each node’s book. The
          switches do not change the production code: they make the simulation around it cheat.
        </p>
        <p>
          Killing a node here simulates a power cut, so the others must wait for their timers. When a real
          process crashes, its connections close and an election starts immediately. Snapshots and membership
          changes are not simulated.
        </p>
        <p>
          Raft is described by Diego Ongaro and John Ousterhout in{" "}
          <cite>In Search of an Understandable Consensus Algorithm</cite> (2014). The “may I?” message is the
          pre-vote from Ongaro’s thesis. <a href="licenses.txt">Licences</a>
        </p>
      </section>
    </div>
  );
}
