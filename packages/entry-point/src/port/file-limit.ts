// A process that has used up its file descriptors drops new connections without any error. So the gateway looks for itself.
import { closeSync, openSync } from "node:fs";

/** No limit is so low that fewer connections reach it. */
const CONNECTIONS_MIN = 100;
/** Connections come and go, so a full process often has a few descriptors free. */
const SPARE_MIN = 8;
const LOOK_AFTER_MS = 1_000;
const WARNING_EVERY_MS = 600_000;

/** Returns what to call for each new connection. */
export function fileLimitWatch(warn: (message: string) => void): () => void {
  let connections = 0;
  let isWaiting = false;
  const look = (): void => {
    isWaiting = lacksDescriptors();
    if (!isWaiting) return;
    warn(
      "this process has reached its limit of open files, so requests fail. Raise it with ulimit -n, or with LimitNOFILE in the systemd unit",
    );
    setTimeout(look, WARNING_EVERY_MS).unref();
  };
  return () => {
    if (isWaiting || ++connections < CONNECTIONS_MIN) return;
    isWaiting = true;
    setTimeout(look, LOOK_AFTER_MS).unref();
  };
}

function lacksDescriptors(): boolean {
  const opened: number[] = [];
  try {
    while (opened.length < SPARE_MIN) opened.push(openSync(process.execPath, "r"));
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EMFILE";
  } finally {
    for (const descriptor of opened) closeSync(descriptor);
  }
}
