import type { Answer } from "@quorumbook/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { commands } from "../client.ts";
import { formatTime } from "../format/time.ts";
import { useTitle } from "../parts/controls/use-title.ts";
import { CustomerFile } from "../parts/customers/customer-file.tsx";
import { customerPath } from "../parts/staff/links.tsx";
import { Pending } from "../parts/staff/trouble.tsx";
import { usePreview } from "../parts/staff/use-preview.ts";
import { router } from "../routing.ts";
import { strings } from "../strings/staff.ts";

interface Hit {
  readonly path: string;
  readonly name: string;
  readonly note: string;
}

const HITS_MAX = 12;
const words = strings.customers;

/** From a name or the number of a bet to that bet. */
export function CustomersPage({ userId, betId }: { userId: string | undefined; betId: number | undefined }) {
  useTitle(words.title);
  const [query, setQuery] = useState("");
  const { value: hits, problem } = usePreview(query, () => search(query));
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (userId === undefined) field.current?.focus();
  }, []);
  const openFirst = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const answer = await search(query);
    if (answer.ok && answer.value[0]) router.go(answer.value[0].path);
  };
  return (
    <div class={userId === undefined ? "customers" : "customers has-file"}>
      <form class="stack" onSubmit={(event) => void openFirst(event)}>
        <h1>{words.title}</h1>
        <input
          ref={field}
          type="search"
          aria-label={words.search}
          placeholder={words.search}
          autocapitalize="none"
          spellcheck={false}
          maxLength={64}
          onInput={(event) => setQuery(event.currentTarget.value.trim())}
        />
        <div class="hits" data-testid="hits" tabIndex={-1}>
          {!hits && <Pending problem={problem} />}
          {hits?.length === 0 && (
            <p class="quiet" role="status">
              {words.noHit(query)}
            </p>
          )}
          {hits?.map(({ path, name, note }) => (
            <a key={path} href={path} aria-current={path === router.path.value ? "page" : undefined}>
              <strong>{name}</strong> <small>{note}</small>
            </a>
          ))}
          {hits && hits.length >= HITS_MAX && <p class="quiet">{words.moreHits}</p>}
        </div>
      </form>
      {userId === undefined ? (
        <p class="empty">{words.pickOne}</p>
      ) : (
        <CustomerFile key={userId} userId={userId} betId={betId} />
      )}
    </div>
  );
}

/** The bet of that number, the user of exactly that name, then users whose name contains the text. */
async function search(query: string): Promise<Answer<Hit[]>> {
  const number = /^(?:bet\s*|#)?([1-9]\d{0,14})$/i.exec(query)?.[1];
  const [bet, exact, similar] = await Promise.all([
    number === undefined ? null : commands.customerBet(Number(number)),
    /^[\w.-]{3,32}$/.test(query) ? commands.userNamed(query) : null,
    commands.findUsers(query, { limit: HITS_MAX }),
  ]);
  if (!similar.ok) return similar;
  if (bet?.ok === false && bet.problem.status !== 404) return bet;
  const named = exact?.ok ? exact.value : null;
  const users = [...(named ? [named] : []), ...similar.value.items.filter(({ id }) => id !== named?.id)];
  const hits = users.map((user) => ({
    path: customerPath(user.id),
    name: user.username,
    note: user.disabled ? words.blocked : words.since(formatTime(user.createdAt)),
  }));
  if (bet?.ok) {
    const { id, userId, label, question } = bet.value;
    hits.unshift({
      path: customerPath(userId, id),
      name: strings.names.bet(id),
      note: `${label}, ${question}`,
    });
  }
  return { ...similar, value: hits };
}
