// @module-tag feature
import { CodecError, InvariantError } from "@quorumbook/betting-core";
import { RaftError } from "@quorumbook/raft-store";
import { expect, it } from "vitest";
import { exitCodeOf } from "../../src/operator/lib/exit-code-of.ts";

it.each([
  new RaftError("RAFT_STORAGE_CORRUPT", "a checksum is wrong"),
  new CodecError("CODEC_MALFORMED", "a section is missing"),
  new InvariantError("a balance is not what its entries add up to"),
])("%s is reported as damage", (error) => {
  expect(exitCodeOf(error)).toBe(65);
});

it("a folder in use is not reported as damage", () => {
  expect(exitCodeOf(new RaftError("RAFT_CONFIG_INVALID", "another process has it"))).toBe(1);
});
