import { useState } from "preact/hooks";

interface FigureProps {
  readonly label: string;
  /** The up and down arrows move between fields of the same column. */
  readonly column: string;
  readonly value: string;
  readonly isLocked?: boolean;
  /** The text after + or −. */
  readonly step?: (text: string, direction: 1 | -1) => string;
  /** @param seen the value when the typing began @returns nothing if the text cannot be read */
  readonly send: (text: string, seen: string) => Promise<void> | undefined;
}

const STEPS: Readonly<Record<string, 1 | -1>> = { "+": 1, "=": 1, "-": -1 };
const MOVES: Readonly<Record<string, 1 | -1>> = { ArrowDown: 1, ArrowUp: -1 };

/** A number of a match, as a cell of a spreadsheet. Only Enter sends it: a click elsewhere must not move prices. */
export function FigureInput({ label, column, value, isLocked = false, step, send }: FigureProps) {
  const [draft, setDraft] = useState<string | null>(null);
  const [isWrong, setWrong] = useState(false);
  const [seen, setSeen] = useState(value);
  const type = (text: string | null): void => {
    if (draft === null) setSeen(value);
    setDraft(text);
    setWrong(false);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const cell = event.currentTarget as HTMLInputElement;
    const [direction, move] = [STEPS[event.key], MOVES[event.key]];
    if (move) {
      const cells = [...document.querySelectorAll<HTMLElement>(`[data-column=${column}]`)];
      cells[cells.indexOf(cell) + move]?.focus();
    } else if (direction && step && !isLocked) type(step(cell.value, direction));
    else if (event.key === "Escape") type(null);
    else if (event.key === "Enter" && draft !== null) {
      const sent = send(draft, seen);
      if (sent) void sent.then(() => type(null));
      else setWrong(true);
    } else return;
    event.preventDefault();
  };
  return (
    <input
      class={draft === null ? undefined : "drafted"}
      data-column={column}
      aria-label={label}
      aria-invalid={isWrong}
      inputMode="decimal"
      enterkeyhint="send"
      autocomplete="off"
      placeholder="–"
      readOnly={isLocked}
      value={draft ?? value}
      onInput={(event) => type(event.currentTarget.value)}
      onFocus={(event) => event.currentTarget.select()}
      onKeyDown={onKeyDown}
    />
  );
}
