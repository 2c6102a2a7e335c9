// What the errors of MySQL, MariaDB, mysql2 and the network mean for a request.
import { messageOf, StoreError } from "../errors.ts";

export const DUPLICATE = 1062;
export const NO_SUCH_TABLE = 1146;
/** The server has rolled the whole transaction back, so it may run again at once. */
export const DEADLOCK = 1213;

/** The server takes no writes, as a primary that has become a replica. */
export const READ_ONLY: ReadonlySet<number> = new Set([1290, 1792, 1836]);

/** The disk or the table is full, or the engine cannot write. */
export const NO_ROOM: ReadonlySet<number> = new Set([1021, 1030, 1114]);

/** Error numbers of temporary failures. */
const UNAVAILABLE = new Set([
  DEADLOCK,
  ...READ_ONLY,
  ...NO_ROOM,
  1037, // out of memory
  1040, // too many connections
  1041, // out of resources
  1047, // a Galera node that is not ready
  1053, // shutting down
  1135, // no new thread
  1180, // Galera has lost its majority during the commit
  1203, // too many connections of this user
  1205, // lock wait time-out
  1226, // a limit of this user
  1317, // query interrupted
  1461, // too many prepared statements
  1927, // connection killed (MariaDB)
  1969, // statement time-out (MariaDB)
  3024, // statement time-out (MySQL)
  3101, // rolled back by the cluster
  4031, // idle connection closed (MySQL)
]);

/** A wrong user or password, a missing database or grant, or a host that may not connect. */
const REFUSED = new Set([1044, 1045, 1049, 1130, 1142, 1698]);

/** EAI_AGAIN and similar codes come from the name server. */
const NETWORK = /^(?:E[A-Z]+|EAI_[A-Z]+|PROTOCOL_CONNECTION_LOST|PROTOCOL_SEQUENCE_TIMEOUT|POOL_CLOSED)$/;

const TLS_ADVICE =
  "Add ?tls-ca=FILE to DATABASE_URL to trust the database's certificate, or ?tls=off on a private network";
const NAME_ADVICE =
  "Use a host name of that certificate in DATABASE_URL, or the IP address if the authority signs only for this database";

/** Undefined for an error that is a bug, and not a fault of the environment. */
export function toStoreError(error: unknown): StoreError | undefined {
  if (error instanceof StoreError) return error;
  const isTls = /^HANDSHAKE_.*SSL/.test(codeOf(error) ?? "");
  if (!isTls && !UNAVAILABLE.has(numberOf(error) ?? 0) && !isNetworkFailure(error)) return undefined;
  const advice = messageOf(error).includes("does not match certificate") ? NAME_ADVICE : TLS_ADVICE;
  const message = isTls ? `${messageOf(error)}. ${advice}` : messageOf(error);
  return new StoreError("STORE_UNAVAILABLE", message, { cause: error });
}

/** At the start, such a refusal is a fault of the set-up, and needs no stack trace. Any other error is returned as it is. */
export function explainRefusal(error: unknown): unknown {
  if (!REFUSED.has(numberOf(error) ?? 0)) return error;
  const message = `the database says: ${messageOf(error)}. Check DATABASE_URL, and the grants of its user`;
  return new StoreError("STORE_FAILED", message, { cause: error });
}

export function numberOf(error: unknown): number | undefined {
  return error instanceof Error && "errno" in error && typeof error.errno === "number"
    ? error.errno
    : undefined;
}

export function codeOf(error: unknown): string | undefined {
  return error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : undefined;
}

function isNetworkFailure(error: unknown): boolean {
  if (NETWORK.test(codeOf(error) ?? "")) return true;
  if (!(error instanceof Error)) return false;
  // mysql2 marks errors after which a connection is of no use, and names a full queue only in its message.
  return (
    ("fatal" in error && error.fatal === true && numberOf(error) === undefined) ||
    error.message === "Queue limit reached."
  );
}
