// Posts the items of a page in order, and notes how far the receiver has come.
import type { Change } from "@quorumbook/client";
import { deliver, type Message, type Receiver } from "./webhook.ts";

/** @param batchSize undefined for one request an item */
export async function postItems(
  receiver: Receiver,
  items: readonly Change[],
  batchSize: number | undefined,
  onDelivered: (cursor: string) => void,
): Promise<void> {
  const size = batchSize ?? 1;
  for (let at = 0; at < items.length; at += size) {
    const data = items.slice(at, at + size);
    const [first, last] = [data[0]!, data.at(-1)!];
    const message: Message =
      batchSize === undefined
        ? { id: first.id, type: first.type, timestamp: first.at, data: first }
        : { id: `${first.id}_${last.id}_${data.length}`, type: "batch", timestamp: last.at, data };
    await deliver(receiver, message);
    onDelivered(last.cursor);
  }
}
