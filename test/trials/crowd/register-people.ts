import { randomBytes } from "node:crypto";
import { forEachLimited } from "./for-each-limited.ts";
import { Session } from "./session.ts";

/** Registrations at once: hashing a password is slow on purpose, and queues at auth-server. */
const AT_ONCE = 8;

/** Registers accounts with unique names. @param name their prefix */
export async function registerPeople(entry: string, name: string, count: number): Promise<Session[]> {
  const run = randomBytes(4).toString("hex");
  const password = randomBytes(18).toString("base64url");
  const people = Array.from(
    { length: count },
    (_, at) => new Session(entry, `${name}-${run}-${at + 1}`, password),
  );
  await forEachLimited(people, AT_ONCE, (person) => person.register());
  return people;
}
