import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { preferences } from "../../page/client.ts";
import { inbox as words } from "../../strings/inbox.ts";
import { useKeys } from "../controls/use-keys.ts";
import { isTyping } from "../controls/use-shortcuts.ts";
import { BatchDialog } from "./batch-dialog.tsx";
import type { Entry, Verb } from "./entry.ts";
import { InboxRow } from "./inbox-row.tsx";

const VERBS = Object.keys(words.verbs) as Verb[];
const STEPS: Readonly<Record<string, number>> = { j: 1, k: -1, ArrowDown: 1, ArrowUp: -1 };

/** The entries, with ticks and keys. No letter moves money: it opens a list of what would be decided. */
export function InboxTable({ entries }: { entries: readonly Entry[] }) {
  const [marked, setMarked] = useState<readonly string[]>([]);
  const [deciding, setDeciding] = useState<{ verb: Verb; entries: readonly Entry[] }>();
  const body = useRef<HTMLTableSectionElement>(null);
  const tickable = entries.filter(({ batch }) => batch);
  const ticked = tickable.filter(({ key }) => marked.includes(key));
  const isAll = ticked.length === tickable.length;
  const tickAll = (): void => setMarked(isAll ? [] : tickable.map(({ key }) => key));
  const untick = (key: string): void => setMarked((keys) => keys.filter((other) => other !== key));
  const toggle = ({ key }: Entry): void => (marked.includes(key) ? untick(key) : setMarked([...marked, key]));
  const decide = (verb: Verb, chosen: readonly Entry[]): void => {
    const fitting = fitFor(verb, chosen);
    if (fitting.length > 0) setDeciding({ verb, entries: fitting });
  };
  useKeys((event) => {
    const rows = [...(body.current?.rows ?? [])];
    const place = rows.findIndex((row) => row.contains(document.activeElement));
    if (!isForTable(event, place >= 0)) return false;
    const [entry, step] = [entries[place], STEPS[event.key]];
    const verb = VERBS.find((each) => words.verbs[each].key === event.key);
    if (step) rows[Math.max(0, place + step)]?.focus();
    else if (event.key === "x" && entry) toggle(entry);
    else if (event.key === "X") tickAll();
    else if (verb) decide(verb, ticked.length === 0 && entry ? [entry] : ticked);
    else return false;
    return true;
  });
  return (
    <div class="inbox-sheet">
      {entries.length > 0 && (
        <Tools ticked={ticked} total={entries.length} onVerb={(verb) => decide(verb, ticked)}>
          {tickable.length > 0 && (
            <input type="checkbox" aria-label={words.tickAll} checked={isAll} onChange={tickAll} />
          )}
        </Tools>
      )}
      <table class="inbox" data-testid="inbox" hidden={entries.length === 0}>
        <tbody ref={body}>
          {entries.map((entry) => (
            <InboxRow
              key={entry.key}
              entry={entry}
              isTicked={ticked.includes(entry)}
              onTick={() => toggle(entry)}
              onVerb={(verb) => decide(verb, [entry])}
            />
          ))}
        </tbody>
      </table>
      {deciding && <BatchDialog {...deciding} onDecided={untick} onClose={() => setDeciding(undefined)} />}
    </div>
  );
}

function fitFor(verb: Verb, entries: readonly Entry[]): Entry[] {
  return entries.filter(({ batch }) => batch?.verbs[verb]);
}

/** Outside the rows, the arrows scroll the page, and the letters obey the user's setting for shortcuts. */
function isForTable({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent, isInRow: boolean): boolean {
  if (ctrlKey || metaKey || altKey) return false;
  if (isTyping(target) && !(target as Element).matches("[type=checkbox]")) return false;
  return isInRow || (key.length === 1 && preferences.shortcuts.peek() !== "off");
}

function Tools({
  ticked,
  total,
  onVerb,
  children,
}: {
  ticked: readonly Entry[];
  total: number;
  onVerb: (verb: Verb) => void;
  children: ComponentChildren;
}) {
  return (
    <div class="inbox-tools">
      {children}
      <b aria-live="polite">{ticked.length > 0 ? words.ticked(ticked.length) : words.total(total)}</b>
      {VERBS.filter((verb) => fitFor(verb, ticked).length > 0).map((verb) => (
        <button
          key={verb}
          type="button"
          class="button small"
          aria-keyshortcuts={words.verbs[verb].key}
          onClick={() => onVerb(verb)}
        >
          {`${words.verbs[verb].text} ${fitFor(verb, ticked).length}`}
          <kbd aria-hidden="true">{words.verbs[verb].key.toUpperCase()}</kbd>
        </button>
      ))}
      <small class="wide-only">
        {words.keys.map(([key, text]) => (
          <span key={key}>
            <kbd>{key}</kbd> {text}
          </span>
        ))}
      </small>
    </div>
  );
}
