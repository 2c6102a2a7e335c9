import { useEffect, useRef, useState } from "preact/hooks";
import { formatMoney } from "../text/money.ts";
import { formatTime } from "../text/time.ts";
import { may } from "../may.ts";
import { useTitle } from "../parts/controls/use-title.ts";
import { CustomerFile } from "../parts/customers/customer-file.tsx";
import { type Hit, onlyMeaning, search, USERS_MAX } from "../parts/customers/search.ts";
import { customerPath, userName } from "../parts/staff/links.tsx";
import { Pending } from "../parts/staff/trouble.tsx";
import { usePreview } from "../parts/staff/use-preview.ts";
import { router } from "../routing.ts";
import { strings } from "../strings/staff.ts";

const words = strings.customers;

/** The search, and a customer's file. @param item `12`, `M12` or `P12` opens that single, multiple or payment */
export function CustomersPage({
  userId,
  item = "",
}: {
  userId: string | undefined;
  item: string | undefined;
}) {
  useTitle(words.title);
  const [query, setQuery] = useState("");
  const { value: hits, problem } = usePreview(query, () => search(query));
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (userId === undefined) field.current?.focus();
  }, []);
  const openMeant = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const answer = await search(query);
    const meant = answer.ok ? onlyMeaning(answer.value) : undefined;
    if (meant) router.go(pathOf(meant));
  };
  return (
    <div class={userId === undefined ? "customers" : "customers has-file"}>
      <form class="stack" onSubmit={(event) => void openMeant(event)}>
        <div class="page-head">
          <h1>{words.title}</h1>
          {may("GET /api/admin/reports/breaks") && <a href="/admin/reports">{strings.screens.reports}</a>}
        </div>
        <input
          ref={field}
          type="search"
          aria-label={words.search}
          placeholder={words.search}
          autocapitalize="none"
          spellcheck={false}
          maxLength={254}
          title={words.searchHint}
          onInput={(event) => setQuery(event.currentTarget.value.trim())}
        />
        <div class="hits" data-testid="hits" tabIndex={-1}>
          {!hits && <Pending problem={problem} />}
          {hits?.length === 0 && (
            <p class="quiet" role="status">
              {words.noHit(query)}
            </p>
          )}
          {hits && !onlyMeaning(hits) && hits.some(({ kind }) => kind !== "user") && (
            <p class="caution">{words.whichOne}</p>
          )}
          {hits?.map((hit) => (
            <HitLink key={pathOf(hit)} hit={hit} />
          ))}
          {hits && hits.length >= USERS_MAX && <p class="quiet">{words.moreHits}</p>}
        </div>
      </form>
      {userId === undefined ? (
        <p class="empty">{words.pickOne}</p>
      ) : (
        <CustomerFile
          key={userId}
          userId={userId}
          wanted={/^[MP]?[1-9]\d{0,14}$/.test(item) ? item : undefined}
        />
      )}
    </div>
  );
}

const PREFIXES = { bet: "", multiple: "M", payment: "P" };

function pathOf(hit: Hit): string {
  return hit.kind === "user"
    ? customerPath(hit.user.id)
    : `${customerPath(hit.userId)}/${PREFIXES[hit.kind]}${hit.id}`;
}

function HitLink({ hit }: { hit: Hit }) {
  const path = pathOf(hit);
  const [name, note] =
    hit.kind === "user"
      ? [hit.user.username, hit.user.disabled ? words.blocked : words.since(formatTime(hit.user.createdAt))]
      : [
          `${words.kinds[hit.kind]}${hit.id} · ${userName(hit.userId)}`,
          `${hit.about} · ${formatMoney(hit.amount)} · ${formatTime(hit.at)}`,
        ];
  return (
    <a href={path} aria-current={path === router.path.value ? "page" : undefined}>
      <strong>{name}</strong> <small>{note}</small>
    </a>
  );
}
