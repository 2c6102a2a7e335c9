// The global log that all nodes must agree on, assembled from the entries that they store and apply.

export class AgreementViolation extends Error {}

export function check(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AgreementViolation(message);
}

interface KnownEntry {
  readonly fingerprint: string;
  /** The term of the entry before it. */
  readonly prevTerm: number;
}

/**
 * Remembers every entry ever seen in any log, by (index, term), and every entry ever applied, by index, across crashes.
 * Each is compared when it is seen again, so that one pass over what changed is enough to check Log Matching and State
 * Machine Safety over the whole run.
 */
export class ClusterLog {
  readonly #entries = new Map<string, KnownEntry>();
  readonly #applied: {
    readonly term: number;
    readonly fingerprint: string;
    /** The term of the leader that committed it, which may be later than the entry's. */
    readonly committedIn: number;
  }[] = [];
  readonly #leaders = new Map<number, string>();
  /** By term, who voted for whom. */
  readonly #votesByTerm = new Map<number, Map<string, string>>();
  readonly #votes = new Map<string, { term: number; votedFor: string | null }>();

  /** The highest index applied anywhere. */
  get appliedIndex(): number {
    return this.#applied.length;
  }

  /**
   * Log Matching (§5.3): an index and a term identify an entry and its predecessor.
   *
   * @param fingerprint of the entry's content
   */
  held(node: string, index: number, term: number, prevTerm: number, fingerprint: string): void {
    const key = `${index}/${term}`;
    const known = this.#entries.get(key);
    if (known === undefined) {
      this.#entries.set(key, { fingerprint, prevTerm });
    } else if (known.fingerprint !== fingerprint || known.prevTerm !== prevTerm) {
      throw new AgreementViolation(
        `Log Matching: ${node} holds another entry at index ${index} of term ${term}, ` +
          `or another before it (term ${prevTerm}, elsewhere ${known.prevTerm})`,
      );
    }
  }

  /**
   * State Machine Safety (§5.4.3): no two nodes apply different entries at one index; each in order.
   *
   * @param currentTerm the node's term. The first node to report an entry is the leader that committed it
   */
  applied(node: string, index: number, term: number, fingerprint: string, currentTerm: number): void {
    const known = this.#applied[index - 1];
    if (known === undefined) {
      if (index !== this.#applied.length + 1) {
        throw new AgreementViolation(`${node} applied ${index} though nobody applied ${index - 1}`);
      }
      this.#applied.push({ term, fingerprint, committedIn: currentTerm });
    } else if (known.term !== term || known.fingerprint !== fingerprint) {
      throw new AgreementViolation(
        `State Machine Safety: ${node} applied an entry of term ${term} at index ${index}, ` +
          `elsewhere one of term ${known.term} was applied`,
      );
    }
  }

  /** Election Safety (§5.2): a term has at most one leader. */
  leads(node: string, term: number): void {
    const known = this.#leaders.get(term);
    if (known !== undefined && known !== node) {
      throw new AgreementViolation(`Election Safety: ${known} and ${node} both lead term ${term}`);
    }
    this.#leaders.set(term, node);
  }

  /**
   * Leader Completeness (§5.4): an entry committed in one term is in the log of the leader of every later term. A stale
   * leader, elected after a later term has committed entries, need not have those: it will step down.
   *
   * @param firstIndex where the leader's log begins; earlier entries are in its snapshot
   * @param termAt the term of the leader's entry at an index, undefined where it has none
   */
  leaderHolds(
    node: string,
    term: number,
    firstIndex: number,
    termAt: (index: number) => number | undefined,
  ): void {
    for (let index = firstIndex; index <= this.#applied.length; index++) {
      const committed = this.#applied[index - 1];
      if (committed === undefined || committed.committedIn >= term) return;
      if (termAt(index) !== committed.term) {
        throw new AgreementViolation(
          `Leader Completeness: ${node}, leader of term ${term}, lacks the entry of term ${committed.term} ` +
            `committed at index ${index} (it has term ${termAt(index) ?? "none"} there)`,
        );
      }
    }
  }

  /** The machines' states by index: after the same commands, the same state, whatever snapshots came in between. */
  readonly #states: (number | undefined)[] = [];

  /** @throws AgreementViolation if another machine, or this one before, had another state there */
  reached(node: string, index: number, state: number): void {
    const known = this.#states[index];
    if (known === undefined) this.#states[index] = state;
    else if (known !== state)
      throw new AgreementViolation(`${node} is in another state than others after ${index}`);
  }

  /** §5.2: a leader has received the votes of a majority in its term. */
  elected(node: string, term: number, voters: readonly string[]): void {
    const given = this.#votesByTerm.get(term);
    const votes = voters.filter((voter) => voter === node || given?.get(voter) === node).length;
    if (votes * 2 > voters.length) return;
    throw new AgreementViolation(
      `${node} leads term ${term}, in which ${votes} of ${voters.length} voted for it`,
    );
  }

  /** The node's disk was wiped, so its earlier terms and votes are not checked. */
  forget(node: string): void {
    this.#votes.delete(node);
  }

  /** §5.1, §5.2: a node's term never goes back, and it votes once per term, across crashes. */
  hardState(node: string, term: number, votedFor: string | null): void {
    const before = this.#votes.get(node);
    if (before !== undefined) {
      if (term < before.term) {
        throw new AgreementViolation(`${node} went back from term ${before.term} to ${term}`);
      }
      if (term === before.term && before.votedFor !== null && votedFor !== before.votedFor) {
        throw new AgreementViolation(
          `${node} voted for ${before.votedFor} and then ${votedFor ?? "forgot it"} in term ${term}`,
        );
      }
    }
    this.#votes.set(node, { term, votedFor });
    if (votedFor === null) return;
    const given = this.#votesByTerm.get(term);
    if (given === undefined) this.#votesByTerm.set(term, new Map([[node, votedFor]]));
    else given.set(node, votedFor);
  }
}
