// Hashes the request of any command.

import { writeBody } from "../apply/command-codec.ts";
import type { AnyCommand } from "../apply/declaration.ts";
import { TAG } from "../base/tags.ts";
import { isBet } from "../bets/numbered-bet.ts";
import type { KernelState } from "../state.ts";
import { hashBet, hashRequest, type RequestHash } from "./hash-request.ts";

export function hashCommand(
  { hasher, features: { commands } }: KernelState,
  command: AnyCommand,
  key: string,
): RequestHash {
  if (isBet(command)) return hashBet(hasher, command, key);
  const own = commands.declarationOf(command.type).request?.(command) ?? command;
  // The first attempt may be from before the upgrade that brought `partOf`, and a retry is based on a later reading.
  const asked = "partOf" in own || "basedOn" in own ? { ...own, partOf: undefined, basedOn: undefined } : own;
  const body = hasher.start(TAG.fingerprint).bytes(writeBody(commands, asked)).finish().low;
  return hashRequest(hasher, command.actor, key, body);
}
