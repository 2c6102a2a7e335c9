const PREVIEWING =
  /^(?:approve|import|scores?|game settle|late-bets|withdraw|ratings|real-start|customer (?:credit|reverse-credit|erase)|reconcile .*--credit)(?: |$)/;

/** Without a terminal, a command stops after its preview. This adds the flag by which a script says to go on. */
export function confirmed(words: readonly string[]): readonly string[] {
  const line = words.filter((word) => word !== "--json").join(" ");
  const isAnswered = words.some((word) => ["--yes", "-y", "--dry-run", "--help", "--"].includes(word));
  return PREVIEWING.test(line) && !isAnswered && !process.stdin.isTTY ? [...words, "--yes"] : words;
}
