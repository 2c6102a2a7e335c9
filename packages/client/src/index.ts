// A client of Quorumbook: see README.md.
export { fetchOverHttp1 } from "@quorumbook/server-kit/http1";
export { addressOf } from "./address-of.ts";
export { type Approval, readApproval } from "./approval.ts";
export { refusalsIn } from "./refusals-in.ts";
export { type ApprovalPreview, previewApproval } from "./preview-approval.ts";
export type { BookHistory } from "./book-history.ts";
export type * from "./bookmaker/plain-values.ts";
export { Refusal } from "./bookmaker/refusal.ts";
export { RemoteBookmaker } from "./bookmaker/remote-bookmaker.ts";
export { Commands } from "./commands.ts";
export type * from "./demo-state.ts";
export type * from "./door-commands.ts";
export {
  EventStream,
  type EventStreamHandlers,
  type EventStreamPorts,
  type Socket,
  type StreamState,
} from "./event-stream.ts";
export { type ChangesOptions, ChangesRefused, followChanges } from "./follow-changes.ts";
export { type Answer, HttpClient, type HttpPorts, type RequestOptions, retryPause } from "./http-client.ts";
export type { MarketCommands } from "./market-commands.ts";
export type * from "./messages.ts";
export { leastOdds } from "./least-odds.ts";
export { newKey } from "./new-key.ts";
export { PasswordSession, type PasswordSessionPorts } from "./password-session.ts";
export {
  BET_WAITING,
  factNumber,
  isSafeToRetry,
  isStoredRefusal,
  leavesOutcomeOpen,
  NETWORK_FAILED,
  networkProblem,
  NOT_CONNECTED,
  NOT_UNDERSTOOD,
  type Problem,
  readProblem,
} from "./problem.ts";
export {
  type FollowHandlers,
  openSocket,
  QuorumbookClient,
  type QuorumbookClientOptions,
  type KeyedDecision,
  type WriteOptions,
} from "./quorumbook-client.ts";
export { SuppliedToken, type TokenSupplier } from "./supplied-token.ts";
export type * from "./types.ts";
export { type Decision, type DecisionOptions, type DecisionPorts, untilDecided } from "./until-decided.ts";
export type { PreviewOptions } from "./post-preview.ts";
