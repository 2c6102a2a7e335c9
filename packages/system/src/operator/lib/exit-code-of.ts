import { ConfigError } from "@quorumbook/auth-server";
import { CodecError, InvariantError } from "@quorumbook/betting-core";
import { RaftError } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";

/** The exit code for an error that a command threw. */
export function exitCodeOf(error: unknown): number {
  if (error instanceof CommandError) return error.exitCode;
  if (error instanceof ConfigError) return exitCodes.config;
  return isDamage(error) ? exitCodes.damaged : exitCodes.failed;
}

function isDamage(error: unknown): boolean {
  if (error instanceof RaftError) return error.code === "RAFT_STORAGE_CORRUPT";
  return error instanceof CodecError || error instanceof InvariantError;
}
