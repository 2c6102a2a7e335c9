// Every node logs an election. The launcher's terminal gets one line for it.
import { readLogLine, wordsOf } from "./log-line.ts";
import type { OnLogged } from "./warnings.ts";

export function failoversTo(show: (line: string) => void): OnLogged {
  let lastTerm: number | undefined;
  const parts = new Set<string>();
  return (part, text) => {
    if (!text.includes('"event":"leader"')) return;
    const line = readLogLine(part, text.trim());
    const { term, cause } = line.facts;
    if (typeof term !== "number") return;
    // The first leader of a start is no failover.
    lastTerm ??= term;
    parts.add(part);
    // Of several nodes here, one has seen the former leader fail, and can say why.
    if (term <= lastTerm || (cause === undefined && parts.size > 1)) return;
    lastTerm = term;
    show(wordsOf(line).replace("this node", part));
  };
}
