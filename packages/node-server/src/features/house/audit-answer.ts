// A row of the audit log as admins see it.
import type { AuditFacts, AuditView } from "@quorumbook/betting-core";
import { timeToWire } from "../../contract/times.ts";
import { limitsToWire } from "../accounts/limits-answer.ts";

/** The book holds these facts as times in milliseconds. */
const TIMES = new Set(["startsAt", "closesAt", "from", "until"]);

export function auditAnswer(row: AuditView) {
  const { index, at, actor, action, fixtureId, gameId, userId, reason, before, after } = row;
  return {
    index,
    at: timeToWire(at),
    actor,
    action,
    ...(fixtureId === undefined ? {} : { fixtureId }),
    ...(gameId === undefined ? {} : { gameId }),
    ...(userId === undefined ? {} : { userId }),
    ...(reason === undefined ? {} : { reason }),
    ...(before === undefined ? {} : { before: facts(before) }),
    ...(after === undefined ? {} : { after: facts(after) }),
  };
}

function facts(of: AuditFacts): Record<string, unknown> {
  return Object.fromEntries(Object.entries(of).map(([name, value]) => [name, factToWire(name, value)]));
}

function factToWire(name: string, value: AuditFacts[string]): unknown {
  if (typeof value === "number" && TIMES.has(name)) return timeToWire(value);
  return typeof value === "object" && value !== null ? limitsToWire(value) : value;
}
