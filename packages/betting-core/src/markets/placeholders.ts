// Names that stand for a team that is not known yet. The book makes no team of them, so these forms are among its rules.

const PLACEHOLDERS = [
  /^([WL] ?\d{1,3}|[1-4][A-L](\/[A-L])*|3[A-L]{3,6}|3rd [A-L/]+)$/i,
  /^(tb[acd]( ?\d+)?|to be (announced|confirmed|decided|determined)|n\. ?n\.|n\/?a|unknown|bye|spielfrei|freilos)$/i,
  /^[?*_–—-]+$/,
  /^(winners?|losers?|runners?[- ]up|sieger|gewinner|verlierer|erster|zweiter|dritter|vainqueur|perdant|ganador|perdedor|vencedor|vincente|winnaar) (?!(fc|sc)$)./i,
  /. (winners?|loser|runners?[- ]up)$/i,
  /\b([Gg]roup|GROUP|Gruppe|[Gg]rupo|[Gg]roupe|[Gg]irone|[Gg]roep|Pool|[Pp]oule) [A-L]{1,6}\b/,
  /\S or \S/,
];

/** Whether the name stands for a team that is not known yet, such as `W101` or `To be announced`. */
export function isPlaceholder(name: string): boolean {
  return name === "" || PLACEHOLDERS.some((form) => form.test(name));
}

/** Whether no team has such a name. `3A` and `W1` can also be a school class and a club's first side of women. */
export function isOnlyPlaceholder(name: string): boolean {
  return isPlaceholder(name) && !/^([WL] ?\d{1,3}|[1-4][A-L])$/i.test(name);
}
