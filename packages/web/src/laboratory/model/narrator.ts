// Puts into words what one process does. It only watches: nothing here changes the run.
import type { Message, Role } from "@quorumbook/raft-store/core";
import type { Verdict } from "./book.ts";
import type { Happening, Journal } from "./journal.ts";
import { type Logged, loggedOf, orderIn } from "./logged.ts";
import type { Look } from "./network.ts";
import { nameOf, type Order, type Place } from "./run.ts";
import { verdictText, whose } from "./words.ts";

const BEAT: Look = { kind: "beat", label: "" };

export class Narrator {
  readonly #journal: Journal;
  readonly #place: Place;
  #role: Role = "follower";
  /** The highest index that each other node was told of, as committed or as stored. Telling it again is no news. */
  readonly #told = { committed: new Map<Place, number>(), stored: new Map<Place, number>() };
  /** The end of the log of each node that has asked for a vote. */
  readonly #candidates = new Map<Place, { readonly index: number; readonly term: number }>();

  constructor(journal: Journal, place: Place) {
    this.#journal = journal;
    this.#place = place;
  }

  heard(from: Place, message: Message): void {
    if (message.type === "PreVote" || message.type === "RequestVote")
      this.#candidates.set(from, { index: message.lastLogIndex, term: message.lastLogTerm });
  }

  /** Notes a vote or a refusal. @returns how the message looks on its way */
  sends(to: Place, message: Message, log: readonly Logged[]): Look {
    switch (message.type) {
      case "PreVote":
        return { kind: "ask", label: "may I?" };
      case "RequestVote":
        return { kind: "ask", label: "vote?" };
      case "PreVoteReply":
      case "RequestVoteReply": {
        if (!message.granted)
          this.#say("refuses", `refuses to vote for ${nameOf(to)}${this.#differenceTo(to, log)}.`);
        else if (message.type === "RequestVoteReply") this.#say("votes", `votes for ${nameOf(to)}.`);
        const yes = message.type === "PreVoteReply" ? "yes" : "vote";
        return message.granted ? { kind: "yes", label: yes } : { kind: "no", label: "no" };
      }
      case "AppendEntries": {
        const keys = [...message.entries].flatMap((entry) => loggedOf(entry).order?.key ?? []);
        const hasCommitted = this.#isNews("committed", to, message.leaderCommit);
        if (keys.length > 0) return { kind: "bet", label: keys.length > 1 ? "bets" : "bet", keys };
        if (message.entries.length > 0) return { kind: "entry", label: "entry" };
        return hasCommitted ? { kind: "yes", label: "committed" } : BEAT;
      }
      case "AppendEntriesReply":
        if (!message.success) return { kind: "no", label: "no match" };
        return this.#isNews("stored", to, message.matchIndex) ? { kind: "yes", label: "stored" } : BEAT;
      case "Forward":
        return { kind: "bet", label: "bet", keys: message.proposals.map(({ data }) => orderIn(data).key) };
      // Only reads, transfers, digests and overload cause these, and the laboratory has none of them.
      case "ForwardRejected":
      case "ReadIndex":
      case "ReadIndexReply":
      case "TimeoutNow":
      case "DigestReport":
        return BEAT;
      default:
        return message satisfies never;
    }
  }

  becomes(role: Role, term: number): void {
    if (this.#role === "leader") this.#say("resigns", "steps down as leader.");
    this.#role = role;
    if (role === "pre-candidate")
      this.#say("polls", "has not heard from a leader and asks whether the others would vote for it.");
    if (role === "candidate") this.#say("campaigns", `starts term ${term} and requests votes.`);
    if (role === "leader") this.#say("elected", `wins a majority and becomes leader for term ${term}.`);
  }

  received(order: Order, leader: string | null): void {
    const next =
      leader === null
        ? "but does not know of a leader"
        : this.#role === "leader"
          ? "and appends it to its log"
          : `and forwards it to ${leader}`;
    this.#say("received", `receives ${whose(order)}, ${next}.`, order);
  }

  stored({ order, index }: Logged): void {
    if (order) this.#say("stored", `has written ${whose(order)} to disk as entry ${index}.`, order);
  }

  overwritten({ order, index }: Logged): void {
    const what = order ? `${whose(order)} in entry ${index}` : `entry ${index}`;
    this.#say("overwritten", `deletes ${what} because it conflicts with the leader’s log.`, order);
  }

  committed({ order }: Logged): void {
    if (!order) return;
    const text =
      this.#role === "leader"
        ? `commits ${whose(order)}: a majority has stored the log up to an entry from the current term.`
        : `learns that the leader has committed ${whose(order)}.`;
    this.#say("committed", text, order);
  }

  applied(order: Order, verdict: Verdict): void {
    const text = verdict.isRepeat
      ? `applies a retry of ${whose(order)}. Its book recognises the key, so nothing changes.`
      : `applies ${whose(order)} to its book: ${verdictText(verdict)}.`;
    this.#say("applied", text, order);
  }

  halts(promise: string): void {
    this.#say("halts", `halts because a Raft invariant has been violated: “${promise}”.`);
  }

  #differenceTo(candidate: Place, log: readonly Logged[]): string {
    const [theirs, ours] = [this.#candidates.get(candidate), log.at(-1)];
    if (!theirs || !ours || (theirs.index === ours.index && theirs.term === ours.term)) return "";
    const end = ({ index, term }: typeof theirs) => `entry ${index} from term ${term}`;
    return `. Its own log ends with ${end(ours)}, while ${nameOf(candidate)}’s ends with ${end(theirs)}`;
  }

  #isNews(fact: "committed" | "stored", to: Place, index: number): boolean {
    if (index <= (this.#told[fact].get(to) ?? 0)) return false;
    this.#told[fact].set(to, index);
    return true;
  }

  #say(what: Happening, text: string, order?: Order): void {
    this.#journal.note(what, this.#place, `${nameOf(this.#place)} ${text}`, order);
  }
}
