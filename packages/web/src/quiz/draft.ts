// What the readers of typed lists and of sheets hand over, before it is checked.

export interface Draft {
  readonly line: number;
  readonly question: string;
  /** As they were written, with their letters and marks. A sheet's empty cells keep their place. */
  readonly answers: readonly string[];
  /** The line of each answer, if they were typed without letters, and not all with bullets. */
  readonly answerLines?: readonly number[];
  /** What solution lines, an answer key or a column say. They must all agree. */
  readonly solutions: string[];
  /** The number by which an answer key refers to it. */
  readonly number?: number | undefined;
  /** Set where a sheet shows whether a solution such as "2" is an answer's text or its position, or has the correct answer first. */
  readonly solvedBy?: "text" | "position" | "first" | undefined;
  readonly time?: string | undefined;
  readonly fault?: string | undefined;
}

/** Tells the host what the reader left out or had to interpret. It does not prevent saving. */
export interface Note {
  readonly line: number;
  readonly note: string;
}

export interface Reading {
  readonly drafts: Draft[];
  readonly notes: Note[];
}

export interface Line {
  readonly number: number;
  readonly text: string;
}

export function refusal(line: number, fault: string): Draft {
  return { line, question: "", answers: [], solutions: [], fault };
}

export function skipped({ number, text }: Line): Note {
  return { line: number, note: `Skipped ${quoted(text)}.` };
}

export function quoted(text: string): string {
  return `“${text.replace(/^(.{40}).+/u, "$1…")}”`;
}
