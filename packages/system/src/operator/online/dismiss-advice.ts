// `quorumbook check --dismiss` and `--undismiss`.
import { receivedItems } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import type { Connection } from "./connection.ts";

/** Each has kinds of items. */
export interface Dismissals {
  readonly dismiss?: readonly string[];
  readonly undismiss?: readonly string[];
}

export async function dismissAdvice(
  api: Connection,
  { dismiss = [], undismiss = [] }: Dismissals,
): Promise<void> {
  const check = await api.ask((commands) => commands.call("GET /api/cluster/check", { query: {} }));
  const advice = receivedItems(check).filter(({ isDismissed }) => isDismissed !== undefined);
  const kinds = advice.map(({ kind }) => kind);
  const unknown = [...dismiss, ...undismiss].find((kind) => !kinds.includes(kind));
  if (unknown !== undefined)
    throw new CommandError(
      `the list has no advice called "${unknown}". It has ${kinds.join(", ") || "none"}`,
    );
  const dismissedAdvice = advice
    .filter(
      ({ kind, isDismissed }) =>
        dismiss.includes(kind) || (isDismissed === true && !undismiss.includes(kind)),
    )
    .map(({ id }) => id);
  await api.ask((commands) => commands.call("PUT /api/auth/site", { body: { dismissedAdvice } }));
}
