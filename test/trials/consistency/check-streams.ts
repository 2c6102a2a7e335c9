// Checks that all connections get the same messages in the same order, without gaps or repeats, from any node and index.
import { noteViolation } from "@quorumbook/test-support";
import type { History, Quote, Segment } from "./history.ts";

export function checkStreams(segments: readonly Segment[]): string[] {
  const byStream = Map.groupBy(segments, ({ stream }) => stream);
  return [...byStream]
    .flatMap(([stream, some]) => checkStream(stream, some))
    .map((fault) => noteViolation("gap in a stream", fault));
}

/** Finds a gap that all connections have: each change of a ledger must be in its owner's stream. */
export function checkBalances(segments: readonly Segment[], ledgers: History["ledgers"]): string[] {
  return segments.flatMap(({ node, stream, from, through, messages }) => {
    const [rows = []] = ledgers.get(stream)?.values() ?? [];
    const told = new Set(messages.map(({ index, balance }) => `${index} ${balance}`));
    // An entry that makes several rows tells only the last balance.
    return rows
      .filter(({ index }, at) => index > from && index <= through && index !== rows[at + 1]?.index)
      .filter(({ index, balance }) => !told.has(`${index} ${balance}`))
      .map(({ index, seq, cause }) =>
        noteViolation(
          "gap in a stream",
          `${stream} from ${from} at ${node}: at ${index} it was not told row ${seq}, a ${cause}`,
        ),
      );
  });
}

export function checkQuotes(quotes: readonly Quote[]): string[] {
  const faults: string[] = [];
  const known = new Map<string, Quote>();
  for (const quote of quotes) {
    const id = `${quote.gameId} ${quote.version}`;
    const other = known.get(id);
    if (other === undefined) known.set(id, quote);
    else if (other.text !== quote.text) {
      const { gameId, version, node } = quote;
      faults.push(`game ${gameId}, version ${version}: ${node} tells other odds than ${other.node}`);
    }
  }
  return faults;
}

function checkStream(stream: string, segments: readonly Segment[]): string[] {
  const faults: string[] = [];
  /** The longest list of messages seen for each index. A connection may be cut within an index. */
  const truth = new Map<number, { readonly texts: readonly string[]; readonly node: string }>();
  const received = segments.map((segment) => ({ segment, byIndex: byIndexOf(segment, stream, faults) }));
  for (const { segment, byIndex } of received) {
    for (const [index, texts] of byIndex) {
      const known = truth.get(index);
      if (known === undefined || known.texts.length < texts.length) {
        truth.set(index, { texts, node: segment.node });
      }
    }
  }
  const indexes = [...truth.keys()].toSorted((a, b) => a - b);
  for (const { segment, byIndex } of received) {
    const { node, from, through } = segment;
    for (const index of indexes) {
      if (index <= from || index > Math.max(through, segment.messages.at(-1)?.index ?? 0)) continue;
      const all = truth.get(index)?.texts ?? [];
      const told = byIndex.get(index) ?? [];
      const whole = index <= through;
      const agrees = told.every((text, at) => text === all[at]) && (!whole || told.length === all.length);
      if (agrees) continue;
      faults.push(
        `${stream} from ${from} at ${node}: at ${index} it was told ${told.length} of ${all.length} messages, ` +
          `as ${truth.get(index)?.node} tells them: ${told.join(" ").slice(0, 300)} | ${all.join(" ").slice(0, 300)}`,
      );
    }
  }
  return faults;
}

function byIndexOf(
  { node, from, messages }: Segment,
  stream: string,
  faults: string[],
): ReadonlyMap<number, readonly string[]> {
  const byIndex = new Map<number, string[]>();
  let last = from;
  for (const { index, text } of messages) {
    if (index <= from) faults.push(`${stream} from ${from} at ${node} begins with ${index}`);
    if (index < last) faults.push(`${stream} from ${from} at ${node}: ${index} comes after ${last}`);
    last = index;
    const texts = byIndex.get(index);
    if (texts === undefined) byIndex.set(index, [text]);
    else texts.push(text);
  }
  return byIndex;
}
