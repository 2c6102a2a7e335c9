// The parts of the product that the world calls by itself. They are bundled with the programs, so a planted fault reaches them.
export { QuorumbookClient } from "@quorumbook/client";
export { SqliteFile } from "../../../packages/auth-server/src/storage/sqlite/sqlite-file.ts";
export { Turns } from "../../../packages/auth-server/src/storage/sqlite/turns.ts";
export { createAuthority } from "../../../packages/system/src/cluster-machine/join/certificates.ts";
export { tokenIn, tokenText } from "../../../packages/system/src/cluster-machine/join/token.ts";
export { markJoining } from "../../../packages/system/src/data-folder/data-folder.ts";
export { signerAt } from "../../../packages/system/src/operator/offline/ask-the-book.ts";
export { IssuedTokens } from "../../../packages/system/src/cluster-machine/join/issued-tokens.ts";
