// A game node to embed: give it a log, and it serves the book behind it over REST and WebSocket.
export { ConfigError } from "@quorumbook/server-kit";
export { readConfig, VARIABLES } from "./config.ts";
export { PROBLEMS } from "./contract/problem-codes.ts";
export { PROBLEM_FACTS } from "./app/problem-facts.ts";
export type { GameNodeOptions } from "./assembly/options.ts";
export { type GameNode, createGameNode } from "./game-node.ts";
export { BettingStateMachine } from "./replication/book/betting-state-machine.ts";
export { MemoryLog } from "./replication/log/memory-log.ts";
export {
  type Committed,
  LogError,
  type LogErrorCode,
  type LogEvent,
  type LogMember,
  type LogStatus,
  type ReplicatedLog,
} from "./replication/log/replicated-log.ts";
export { TokenVerifier, type TokenVerifierOptions } from "./security/token-verifier.ts";
export { type LoadedUws, loadUws, UwsUnavailableError } from "./uws/load-uws.ts";
export type { UwsModule } from "./uws/uws-module.ts";
export type { ServerMessage } from "./socket/server-messages.ts";
export type { ClientMessage } from "./socket/socket-messages.ts";
export { repeatOf, type Route, SCOPES } from "./contract/route.ts";
export { ROUTE_LIST } from "./features/route-list.ts";
export { isAllowed, ROLES } from "./security/roles.ts";
export { SITE_USER_ROUTES } from "./security/site-access.ts";
export { isInScope } from "./security/scopes.ts";
export { customersAnswer, reportAnswer, todayAnswer } from "./features/business/answers.ts";
export { DaybookKeeper } from "./features/business/daybook-keeper.ts";
