// Makes a bet's receipt from a book and a checkpoint of its history.

import { checkObject } from "../../kernel/base/arguments.ts";
import type { Book } from "../../book.ts";
import { toBase64 } from "../../kernel/base/hash/base64.ts";
import type { BetId } from "../../kernel/base/units.ts";
import type { Receipt } from "./verify-receipt.ts";

/**
 * @param size the number of leaves in the checkpoint's tree
 * @param checkpoint the signed note
 * @returns undefined where there is no such bet, or where it is not in that tree
 */
export function makeReceipt(book: Book, bet: BetId, size: number, checkpoint: string): Receipt | undefined {
  checkObject(book, "book", "a book from createBook, or the core of a bookmaker", "history");
  const proof = book.history.proveBet(bet, size);
  if (proof === undefined) return undefined;
  const { leaf, leafIndex, path, names } = proof;
  return {
    leaf: toBase64(leaf),
    leafIndex,
    path: path.map(toBase64),
    checkpoint,
    ...(names && { names: toBase64(names) }),
  };
}
