import { type NodeStatus } from "@quorumbook/system";
import type { Http } from "../support/http.ts";
import type { Coverage } from "./coverage.ts";

/** One of the tour's nine stops: the target node and its clients. */
export interface Stop {
  /** Leader and asked node, for names that must not repeat. */
  readonly name: string;
  readonly leader: string;
  readonly node: NodeStatus;
  readonly anyone: Http;
  readonly bettor: Http;
  readonly bettorToken: string;
  readonly admin: Http;
  readonly adminToken: string;
  readonly operator: Http;
  readonly logBook: Coverage;
}
