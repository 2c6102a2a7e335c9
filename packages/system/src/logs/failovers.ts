// Every node logs an election. The launcher's terminal gets one line for it.
import { formatLogLine, readLogLine } from "./log-line.ts";
import type { OnLogged } from "./warnings.ts";

export function failoversTo(show: (line: string) => void): OnLogged {
  let lastTerm: number | undefined;
  return (part, text) => {
    if (!text.includes('"event":"leader"')) return;
    const line = readLogLine(part, text.trim());
    const { term, cause } = line.facts;
    if (typeof term !== "number") return;
    // The first leader of a start is no failover.
    lastTerm ??= term;
    // Only a node that has seen the former leader fail can say why.
    if (term <= lastTerm || cause === undefined) return;
    lastTerm = term;
    show(formatLogLine(line));
  };
}
