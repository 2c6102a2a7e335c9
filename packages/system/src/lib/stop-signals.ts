import { survivesHangUp } from "@quorumbook/raft-store/platform";

/** The signals that stop a command. */
export function stopSignals(): NodeJS.Signals[] {
  return survivesHangUp() ? ["SIGINT", "SIGTERM"] : ["SIGINT", "SIGTERM", "SIGHUP"];
}

/** The reason of an abort that a signal has caused. */
export class SignalReceived extends DOMException {
  constructor(signal: NodeJS.Signals) {
    super(`received ${signal}`, "AbortError");
  }
}
