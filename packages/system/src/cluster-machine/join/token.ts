// A join token as text: qbjoin1/ADDRESS/NODE_ID/AUTHORITY/SECRET/CHECK
import { hash, randomBytes } from "node:crypto";
import { decodeLeniently } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import { type Address, addressIn, textOf } from "./addresses.ts";

export interface Token {
  /** The join port of the member that has printed it. */
  readonly address: Address;
  /** The new member gets this id. The log takes an id once, and so records the token's use. */
  readonly nodeId: string;
  /** The fingerprint of the cluster's authority. */
  readonly authority: string;
  readonly secret: string;
}

const FORM = /qbjoin1\/([\da-z.:[\]-]+:\d{1,5})\/(node-[\da-f]{6})\/([\w-]{43})\/([\w-]{43})\/[\da-f]{6}/i;

export function newNodeId(): string {
  return `node-${randomBytes(3).toString("hex")}`;
}

export function fingerprintOf(certificate: Uint8Array): string {
  return hash("sha256", certificate, "base64url");
}

export function tokenText({ address, nodeId, authority, secret }: Token): string {
  const text = ["qbjoin1", textOf(address), nodeId, authority, secret].join("/");
  // The check finds a mistake in copying, before the token goes to a wrong address. It is no defence.
  return `${text}/${hash("sha256", text).slice(0, 6)}`;
}

/** Finds the token in pasted text. Returns undefined if there is no whole, unchanged one. */
export function tokenIn(text: string): Token | undefined {
  const [whole, address = "", nodeId = "", authority = "", secret = ""] = FORM.exec(text) ?? [];
  const token = { address: addressIn(address), nodeId, authority, secret };
  return whole === tokenText(token) ? token : undefined;
}

/** No real paste is longer. */
const INPUT_BYTES_MAX = 16_384;

/** Reads until it has a token, so a person need not end the input. Lines may be broken. @throws CommandError */
export async function readToken(input: AsyncIterable<Buffer | string>): Promise<Token> {
  let [bytes, text] = [Buffer.alloc(0), ""];
  for await (const chunk of input) {
    bytes = Buffer.concat([bytes, Buffer.from(chunk)]);
    text = decodeLeniently(bytes).replaceAll(/\s/g, "");
    const token = tokenIn(text);
    if (token !== undefined) return token;
    if (FORM.test(text) || bytes.length > INPUT_BYTES_MAX) break;
  }
  throw new CommandError(
    /qbjoin/i.test(text)
      ? "the token is incomplete or was changed. Copy the whole line that begins with qbjoin1"
      : "there is no token on standard input. Print one on a member with: quorumbook join-token",
  );
}
