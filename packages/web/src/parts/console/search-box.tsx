import { useRef, useState } from "preact/hooks";
import { CONTENT_ID } from "../../page/router.ts";
import { router } from "../../page/routing.ts";
import { consoleWords } from "../../strings/console.ts";
import { strings } from "../../strings/staff.ts";
import { useKeys } from "../controls/use-keys.ts";
import { SEARCH_FIELD_ID } from "../controls/use-shortcuts.ts";
import { Icon } from "../graphics/icon.tsx";
import { userName } from "../staff/links.tsx";
import { Pending } from "../staff/trouble.tsx";
import { usePreview } from "../staff/use-preview.ts";
import type { MenuItem } from "./menu-items.ts";
import { type Hit, OF_A_KIND_MAX, onlyMeaning, search, searchable } from "./search.ts";

const words = { ...strings.customers, ...consoleWords.search };

/** `/` and Ctrl+K lead here from every screen. The arrow keys go through the hits. */
export function SearchBox({ screens }: { screens: readonly MenuItem[] }) {
  const [typed, setTyped] = useState("");
  const query = typed.trim();
  const { value: hits, problem } = usePreview(
    `${screens.length} ${query}`,
    query === "" ? null : () => search(query, screens),
  );
  const field = useRef<HTMLInputElement>(null);
  const leave = (): void => {
    setTyped("");
    document.getElementById(CONTENT_ID)?.focus({ preventScroll: true });
  };
  useKeys(({ key, ctrlKey, metaKey, target }) => {
    const stops = [...(field.current?.form?.querySelectorAll<HTMLElement>("input, a") ?? [])];
    const place = stops.indexOf(target as HTMLElement);
    if (key === "k" && (ctrlKey || metaKey)) field.current?.focus();
    else if (place < 0) return false;
    else if (key === "Escape") leave();
    else if (key === "ArrowDown" || key === "ArrowUp") stops[place + (key === "ArrowUp" ? -1 : 1)]?.focus();
    else return false;
    return true;
  });
  const openMeant = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (query === "") return;
    const answer = await search(query, screens);
    const meant = answer.ok ? onlyMeaning(answer.value) : undefined;
    if (!meant || field.current?.value !== typed) return;
    leave();
    router.go(meant.path);
  };
  return (
    <form class="finder" onSubmit={(event) => void openMeant(event)}>
      <Icon name="search" />
      <input
        ref={field}
        id={SEARCH_FIELD_ID}
        type="search"
        value={typed}
        aria-label={words.label}
        aria-keyshortcuts="/ Control+K"
        placeholder={words.finds(searchable())}
        autocomplete="off"
        autocapitalize="none"
        spellcheck={false}
        maxLength={254}
        title={words.searchHint}
        onInput={(event) => setTyped(event.currentTarget.value)}
      />
      {query === "" ? (
        <kbd class="wide-only">Ctrl K</kbd>
      ) : (
        <div class="hits" data-testid="hits" tabIndex={-1}>
          {hits ? <Hits hits={hits} query={query} onOpen={leave} /> : <Pending problem={problem} />}
        </div>
      )}
    </form>
  );
}

function Hits({ hits, query, onOpen }: { hits: readonly Hit[]; query: string; onOpen: () => void }) {
  if (hits.length === 0)
    return (
      <p class="quiet" role="status">
        {words.noHit(query)}
      </p>
    );
  return (
    <>
      {!onlyMeaning(hits) && hits.some(({ ownerId }) => ownerId) && <p class="caution">{words.whichOne}</p>}
      {hits.map(({ path, name, note, ownerId }) => (
        <a key={path} href={path} onClick={onOpen}>
          <strong>{ownerId === undefined ? name : `${name} · ${userName(ownerId)}`}</strong>{" "}
          <small>{note}</small>
        </a>
      ))}
      {hits.length >= OF_A_KIND_MAX && <p class="quiet">{words.moreHits}</p>}
    </>
  );
}
