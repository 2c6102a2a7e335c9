// Snapshots and replays can have any size, so they are encoded and sent one part at a time.
import type { SocketConnection } from "./socket-server.ts";

/** A part has this many characters, which take about a millisecond to encode. */
export const PART_LENGTH = 65_536;

/** A piece that ends its part early. A source yields it after a long search that found little. */
export const PAUSE = "";

/** Sends the next part. Returns true after the last one. */
export type LongAnswer = (connection: SocketConnection) => boolean;

/** One message, joined from the pieces. It travels as fragments (RFC 6455 §5.4), which the client's WebSocket joins. */
export function oneMessage(pieces: Iterator<string>): LongAnswer {
  let isFirst = true;
  return (connection) => {
    const { texts, isLast } = nextPart(pieces);
    const text = texts.join("");
    if (isFirst && isLast) connection.send(text);
    else if (isLast) connection.sendFragment(text, "last");
    else if (text !== "") {
      connection.sendFragment(text, isFirst ? "first" : "middle");
      isFirst = false;
    }
    return isLast;
  };
}

/** One message for each item. */
export function manyMessages<Item>(items: readonly Item[], encode: (item: Item) => string): LongAnswer {
  const messages = (function* () {
    for (const item of items) yield encode(item);
  })();
  return (connection) => {
    const { texts, isLast } = nextPart(messages);
    for (const text of texts) connection.send(text);
    return isLast;
  };
}

/** The JSON of `{ ...head, ...lists }`, in pieces. `head` must have a field. An item that is a text is JSON already. */
export function* jsonPieces(
  head: object,
  lists: Readonly<Record<string, Iterable<object | string>>>,
): Generator<string> {
  let before = JSON.stringify(head).slice(0, -1);
  for (const [name, items] of Object.entries(lists)) {
    yield `${before},"${name}":[`;
    before = "]";
    let separator = "";
    for (const item of items) {
      if (item === PAUSE) yield PAUSE;
      else {
        yield separator + (typeof item === "string" ? item : JSON.stringify(item));
        separator = ",";
      }
    }
  }
  yield `${before}}`;
}

function nextPart(source: Iterator<string>): { texts: string[]; isLast: boolean } {
  const texts: string[] = [];
  let length = 0;
  while (length < PART_LENGTH) {
    const next = source.next();
    if (next.done === true) return { texts, isLast: true };
    if (next.value === PAUSE) break;
    texts.push(next.value);
    length += next.value.length;
  }
  return { texts, isLast: false };
}
