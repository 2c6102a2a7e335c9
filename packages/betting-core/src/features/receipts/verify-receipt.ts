// Checks that a receipt proves its bet, by hashes and one signature and without asking the house.

import { checkText } from "../../kernel/base/arguments.ts";
import { CodecError } from "../../kernel/base/errors.ts";
import { fromBase64 } from "../../kernel/base/hash/base64.ts";
import { type BetStatement, decodeBetLeaf, KIND, SALT_BYTES } from "../history/leaf.ts";
import { decodeMultipleLeaf, type MultipleStatement, picksIn } from "../history/multiple-leaf.ts";
import { leafHashOf } from "../history/tree.ts";
import { leafIsAt } from "../history/verify-path.ts";
import { type Checkpoint, type CheckpointFault, openCheckpoint } from "./checkpoint.ts";
import { bindsNames, type NamedPick, namedPicks } from "./named-picks.ts";
import { type RetiredKey, verifyHandovers } from "./retired-keys.ts";

/** A book lists far fewer. Each handover in a stranger's receipt costs the check of a signature. */
const HANDOVERS_MAX = 256;

/** A bettor saves this as proof of a bet. Binary fields are base64. */
export interface Receipt {
  /** The leaf has the bet as it was agreed. {@link verifyReceipt} decodes it. */
  readonly leaf: string;
  readonly leafIndex: number;
  /** These hashes lead from the leaf to the root of the checkpoint. */
  readonly path: readonly string[];
  /** This note has the signed size and root of the history. */
  readonly checkpoint: string;
  /** The names of the sides and markets, which the leaf binds. A bet from before version 4 of the book has none. */
  readonly names?: string;
  /** Once the house has replaced its key: the one that has signed, and the handovers that lead to it, the oldest first. */
  readonly keys?: { readonly key: string; readonly retired: readonly RetiredKey[] };
}

/** What is wrong with a receipt. */
export type ReceiptFault =
  CheckpointFault | /** The leaf or its names are not in the tree that was signed. */ "not_in_history";

/** A valid receipt proves this. Compare it with what you believe you have bet. */
interface Proven {
  readonly bet: { readonly bet: BetStatement };
  readonly multiple: { readonly multiple: MultipleStatement };
}

interface Named {
  /** What was picked, in the words of that moment. It is absent if the receipt has no `names`. */
  readonly picks?: readonly NamedPick[];
  /** The key that has signed, if that is a successor of the one that was given. */
  readonly signedBy?: string;
}

/** What a receipt proves, or why it does not. */
export type ReceiptVerdict<Kind extends keyof Proven = "bet"> =
  | ({ readonly valid: true; readonly checkpoint: Checkpoint } & Named & Proven[Kind])
  | { readonly valid: false; readonly fault: ReceiptFault };

/**
 * Checks that the owner of the key has signed a history in which the bet was accepted. For the receipt of a multiple, the
 * verdict has `multiple` in place of `bet`.
 *
 * @template Kind     what the caller expects; give `"bet" | "multiple"` for a receipt from somebody else
 * @param receipt may be any value; one that is not a receipt is `malformed`
 * @param verifierKey the house's public key, `<name>+<key id>+<key>`; fetch it once and save it. A later key counts too,
 *   if the receipt has the handovers that lead to it
 * @throws Error where the platform cannot check Ed25519 signatures
 *
 * @example
 * const verdict = await verifyReceipt(receipt, "quorumbook.example+7b2f0b1c+AQ…");
 * if (verdict.valid) console.log(verdict.bet.stake, verdict.bet.odds);
 */
export async function verifyReceipt<Kind extends keyof Proven = "bet">(
  receipt: Receipt,
  verifierKey: string,
): Promise<ReceiptVerdict<Kind>> {
  const parsed = parse(receipt);
  if (parsed === undefined) return { valid: false, fault: "malformed" };
  checkText(verifierKey, "verifierKey");
  const { leaf, proven, path, names } = parsed;
  const direct = await openCheckpoint(receipt.checkpoint, verifierKey);
  const signedBy = direct === "unknown_key" ? await successorIn(receipt, verifierKey) : undefined;
  const checkpoint = signedBy === undefined ? direct : await openCheckpoint(receipt.checkpoint, signedBy);
  if (typeof checkpoint === "string") return { valid: false, fault: checkpoint };
  if (
    !leafIsAt(leafHashOf(leaf), receipt.leafIndex, checkpoint, path) ||
    (names && !bindsNames(leaf, names))
  ) {
    return { valid: false, fault: "not_in_history" };
  }
  // Names are put into words only now that they are known to be the house's.
  const picks =
    names && decoded(() => namedPicks("bet" in proven ? [proven.bet] : picksIn(proven.multiple), names));
  if (names !== undefined && picks === undefined) return { valid: false, fault: "malformed" };
  return {
    valid: true,
    ...proven,
    ...(picks && { picks }),
    ...(signedBy && { signedBy }),
    checkpoint,
  } as unknown as ReceiptVerdict<Kind>;
}

/** The receipt's own key, if its handovers lead there from the trusted one. */
async function successorIn({ keys }: Receipt, trusted: string): Promise<string | undefined> {
  const isHandover = (one: Partial<RetiredKey> | null) =>
    typeof one?.key === "string" && typeof one.handover === "string";
  if (typeof keys?.key !== "string" || !Array.isArray(keys.retired)) return undefined;
  if (keys.retired.length > HANDOVERS_MAX || !keys.retired.every(isHandover)) return undefined;
  return (await verifyHandovers(trusted, keys)) ? keys.key : undefined;
}

interface Parsed {
  readonly leaf: Uint8Array;
  readonly proven: Proven[keyof Proven];
  readonly path: readonly Uint8Array[];
  readonly names: Uint8Array | undefined;
}

function parse(receipt: Receipt | null | undefined): Parsed | undefined {
  if (typeof receipt !== "object" || receipt === null) return undefined;
  const { leaf: leafText, leafIndex, path: texts, checkpoint } = receipt;
  if (typeof leafText !== "string" || typeof checkpoint !== "string") return undefined;
  if (!Number.isSafeInteger(leafIndex) || !Array.isArray(texts)) return undefined;
  const leaf = fromBase64(leafText);
  const path: Uint8Array[] = [];
  for (const text of texts as readonly unknown[]) {
    const hash = typeof text === "string" ? fromBase64(text) : undefined;
    if (hash === undefined) return undefined;
    path.push(hash);
  }
  if (leaf === undefined) return undefined;
  const names = typeof receipt.names === "string" ? fromBase64(receipt.names) : undefined;
  if (receipt.names !== undefined && (names?.length ?? 0) <= SALT_BYTES) return undefined;
  const proven = decoded(() =>
    leaf[1] === KIND.multiple ? { multiple: decodeMultipleLeaf(leaf) } : { bet: decodeBetLeaf(leaf) },
  );
  return proven && { leaf, proven, path, names };
}

function decoded<Value>(decode: () => Value): Value | undefined {
  try {
    return decode();
  } catch (error) {
    if (error instanceof CodecError) return undefined;
    throw error;
  }
}
