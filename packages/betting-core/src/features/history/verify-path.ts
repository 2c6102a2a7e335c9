// Verifies proofs from hashes alone (RFC 9162 §2.1.3.2 and §2.1.4.2).

import { checkList, checkObject } from "../../kernel/base/arguments.ts";
import { HASH_BYTES, HASH_WORDS, hashPair, type HashWords, wordsOf } from "../../kernel/base/hash/sha256.ts";
import { NODE_PREFIX } from "../../kernel/snapshot/history-table.ts";

/** A tree by its size and root, 32 bytes. */
export interface TreeHead {
  readonly size: number;
  readonly root: Uint8Array;
}

/** Whether the leaf with that hash is the one at that place of the tree. */
export function leafIsAt(
  leafHash: HashWords,
  leafIndex: number,
  { size, root }: TreeHead,
  path: readonly Uint8Array[],
): boolean {
  if (!isPath(path) || !(leafIndex >= 0 && leafIndex < size) || root.length !== HASH_BYTES) return false;
  const top = climb(leafHash, leafIndex, size - 1, path);
  return top !== undefined && same(top.whole, wordsOf(root));
}

/**
 * Whether the larger tree begins with all of the smaller one: nothing was taken back or put in between.
 *
 * @param path as `proveConsistency` gives it
 */
export function verifyConsistency(smaller: TreeHead, larger: TreeHead, path: readonly Uint8Array[]): boolean {
  checkObject(smaller, "smaller", "a tree's { size, root }", "root");
  checkObject(larger, "larger", "a tree's { size, root }", "root");
  checkList(path, "path", "a list of hashes");
  const { size, root } = smaller;
  if (!isPath(path) || root.length !== HASH_BYTES || larger.root.length !== HASH_BYTES) return false;
  if (!(size >= 1 && size <= larger.size)) return false;
  if (size === larger.size) return path.length === 0 && same(wordsOf(root), wordsOf(larger.root));
  // Where the smaller tree is one whole subtree its root is known already, and not in the path.
  const [start, ...rest] = isPowerOfTwo(size) ? [root, ...path] : path;
  if (start === undefined) return false;
  let first = size - 1;
  let last = larger.size - 1;
  while (isOdd(first)) [first, last] = [half(first), half(last)];
  const top = climb(wordsOf(start), first, last, rest);
  return top !== undefined && same(top.leftOnly, wordsOf(root)) && same(top.whole, wordsOf(larger.root));
}

/**
 * Hashes a node with its path up to the root. `leftOnly` leaves out the siblings on the right, so it is the root of the
 * tree that ends with the node. The result is undefined if the path is too long or too short.
 *
 * @param first the node's place in its level
 * @param last the last place in that level
 */
function climb(node: HashWords, first: number, last: number, path: readonly Uint8Array[]) {
  let [whole, leftOnly] = [node, node];
  for (const sibling of path.map((bytes) => wordsOf(bytes))) {
    if (last === 0) return undefined;
    if (isOdd(first) || first === last) {
      [whole, leftOnly] = [parent(sibling, whole), parent(sibling, leftOnly)];
      while (!isOdd(first) && first !== 0) [first, last] = [half(first), half(last)];
    } else whole = parent(whole, sibling);
    [first, last] = [half(first), half(last)];
  }
  return last === 0 ? { whole, leftOnly } : undefined;
}

/** A tree of 2^53 leaves has paths of 53 hashes. A much longer path is refused before it is hashed. */
const PATH_MAX = 64;

function isPath(path: readonly Uint8Array[]): boolean {
  return path.length <= PATH_MAX && path.every(({ length }) => length === HASH_BYTES);
}

function parent(left: HashWords, right: HashWords): HashWords {
  const root = new Int32Array(HASH_WORDS);
  hashPair(NODE_PREFIX, left, right, root);
  return root;
}

function same(one: HashWords, other: HashWords): boolean {
  return one.every((word, at) => word === other[at]);
}

function isOdd(value: number): boolean {
  return value % 2 === 1;
}

function half(value: number): number {
  return Math.floor(value / 2);
}

function isPowerOfTwo(value: number): boolean {
  let power = 1;
  while (power < value) power *= 2;
  return power === value;
}
