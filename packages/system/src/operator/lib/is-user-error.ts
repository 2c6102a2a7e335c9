import {
  CommandError as AccountError,
  ConfigError,
  KeyStoreError,
  SiteEndedError,
  StoreError,
} from "@quorumbook/auth-server";
import { ArchiveError, CodecError, InvariantError } from "@quorumbook/betting-core";
import { PlaceError } from "@quorumbook/node-server/operations";
import { RaftError } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";

const KINDS = [
  CommandError,
  AccountError,
  ConfigError,
  KeyStoreError,
  SiteEndedError,
  StoreError,
  ArchiveError,
  CodecError,
  InvariantError,
  RaftError,
  PlaceError,
];

/** Whether the message is enough for the user. Other errors are bugs, and are printed with their stack. */
export function isUserError(error: Error): boolean {
  return KINDS.some((kind) => error instanceof kind) || "syscall" in error;
}
