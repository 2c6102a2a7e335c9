import { networkInterfaces } from "node:os";

/** The private, link-local and shared ranges of IPv4, which the Internet does not route. */
const LOCAL = /^(?:10|172\.(?:1[6-9]|2\d|3[01])|192\.168|169\.254|100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\./;

/** On a server with a public address, Enter must not open a club to the Internet over plain HTTP. */
export function defaultReach(interfaces = networkInterfaces()): "network" | "computer" {
  const addresses = Object.values(interfaces)
    .flatMap((some = []) => some)
    .filter(({ family, internal }) => family === "IPv4" && !internal);
  return addresses.length > 0 && addresses.every(({ address }) => LOCAL.test(address))
    ? "network"
    : "computer";
}
