// Node resets the signals that `nohup` has told it to ignore. So a command finds out by its output, which `nohup` redirects.

export function survivesHangUp(): boolean {
  return !process.stdout.isTTY && !process.stderr.isTTY;
}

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
