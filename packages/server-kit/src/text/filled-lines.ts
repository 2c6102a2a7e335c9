/** The lines that have more than blanks and separators, each with its number from 1. The others cost no memory. */
export function* filledLines(text: string): Generator<{ number: number; text: string }> {
  const filled = /[^\s,;|]/g;
  let number = 1;
  let start = 0;
  for (let found = filled.exec(text); found !== null; found = filled.exec(text)) {
    for (let at = start; at < found.index; at++) {
      if (text[at] !== "\n") continue;
      number++;
      start = at + 1;
    }
    const end = text.indexOf("\n", found.index);
    yield { number, text: text.slice(start, end < 0 ? undefined : end) };
    if (end < 0) return;
    start = end;
    filled.lastIndex = end;
  }
}
