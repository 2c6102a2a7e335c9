// The name or IP address at which the machines of a cluster reach one of them.
import { isIP } from "node:net";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";

/** A last label of digits would be a mistyped IP address (RFC 1123, 2.1). */
const NAME = /^(?=.{1,253}$)(?:[a-z\d][a-z\d-]*\.)*(?!\d+$)[a-z\d][a-z\d-]*$/;

export function isHost(text: string): boolean {
  return isIP(text) === 0 ? NAME.test(text) : !/^[0.:]+$/.test(text);
}

/** @param source the option or variable, for the message. @throws CommandError (exit 78) */
export function readHost(source: string, typed: string): string {
  const host = typed
    .trim()
    .toLowerCase()
    .replace(/^\[(.*)\]$/, "$1");
  if (isHost(host)) return host;
  throw new CommandError(
    `${source} must be the IP address or host name at which the other machines reach that machine, such as 10.0.0.1 or book-1.internal, not "${typed}"`,
    exitCodes.config,
  );
}
