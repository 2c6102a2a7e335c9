// The core without its driver, for a shell that brings its own disk and network. It is not published.
export { type LogIndex, logIndex, type NodeId, nodeId, term, unixMillis } from "../units.ts";
export { RaftInvariantError } from "../errors.ts";
export { configuration } from "./configuration.ts";
export type { Effects, Input, PersistOp } from "./effects.ts";
export type { Entry, HardState } from "./entry.ts";
export type { Message } from "./messages.ts";
export { type Pending, ProposalTracker } from "./proposals.ts";
export { majority } from "./quorum.ts";
export { type CoreOptions, RaftCore } from "./raft-core.ts";
export { below, type Random, seededRandom } from "./random.ts";
export type { Role } from "./role.ts";
