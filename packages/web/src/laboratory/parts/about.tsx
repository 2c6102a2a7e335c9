// The words of the picture, and what in it is real.

const TERMS: readonly [word: string, meaning: string][] = [
  [
    "Log and book",
    "The log is the list of bets, in one order for all nodes. A node’s book is what those bets lead to: the odds and the balances.",
  ],
  [
    "Majority",
    "More than half of the nodes: two of three, or three of five. Any two majorities share a node, and all of Raft rests on that.",
  ],
  [
    "Committed",
    "The leader commits an entry of its own term once a majority has stored it, and with it all entries before it. For an entry of an older term, a majority alone is not enough. Each log shows what its own node knows, so a follower learns that a little later.",
  ],
  [
    "Leader and term",
    "Only the leader adds entries. Terms number the elections, and each node votes once in a term, so a term has one leader at most.",
  ],
  [
    "Heartbeat and timer",
    "The small dots are the leader’s heartbeats and their replies. Each resets a follower’s timer, which is the blue ring around it.",
  ],
  [
    "Election",
    "A node whose timer runs out first asks “may I?”. If a majority says yes, it begins a new term and asks for their votes.",
  ],
  [
    "Behind",
    "A log is behind another if its last entry has an older term, or if it has the same term and the log is shorter.",
  ],
  [
    "New term",
    "A new leader adds an entry without a bet. Once that is committed, so is everything before it.",
  ],
  [
    "Key",
    "A bettor who gets no answer retries the bet with the same key. The book remembers each key, and takes its bet once.",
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
        <h2>What is real here</h2>
        <p>
          Quorumbook is a bookmaker that replicates its bets with Raft. Each node in this page runs the same
          Raft core and the same betting rules as its servers do. The wires, disks, clocks and bettors are
          simulated, and nothing leaves your browser.
        </p>
        <p>
          “Lost” and “doubled” come from comparing the answers that the bettors got with each node’s book. The
          switches do not touch the shipped code: they let the simulation around it cheat.
        </p>
        <p>
          A kill here is a power cut, so the others must wait for their timers. A real process that dies also
          closes its connections, and the election begins at once. Snapshots and changes of membership are
          left out.
        </p>
        <p>
          Raft is described by Diego Ongaro and John Ousterhout in{" "}
          <cite>In Search of an Understandable Consensus Algorithm</cite> (2014). The question “may I?” is the
          pre-vote of Ongaro’s thesis. <a href="licenses.txt">Licences</a>
        </p>
      </section>
    </div>
  );
}
