import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";

/** The oldest of each kind that needs no other server, the halted book, and the newest folder. */
const SYSTEMS = [
  "0.1.0-a43b6c0 log",
  "0.1.0-a43b6c0 crash",
  "0.1.0-a43b6c0 backup file",
  "0.2.0 continuous backup",
  "0.2.0 init of an operator",
  "0.3.0 halted",
  "0.3.0 cluster machine",
  `${PREVIOUS_RELEASE} crash`,
];

/** Whether the gate opens this sample. Those of the library start no process, except for PostgreSQL. */
export function isInExcerpt({ release, kind }: { readonly release: string; readonly kind: string }): boolean {
  return SYSTEMS.includes(`${release} ${kind}`) || /bookmaker(?! in PostgreSQL)/.test(kind);
}
