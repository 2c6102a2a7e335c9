import { type OwnPage, site } from "../../page/site.ts";
import { slugOf } from "../../text/page-text.ts";
import { owner } from "../../strings/owner.ts";
import { Panel } from "../staff/panel.tsx";
import type { DraftPart } from "./draft-part.ts";

const words = owner.site;
const PAGES_MAX = 12;
const TEXT_LENGTH_MAX = 20_000;

export function PageFields({ draft: { pages }, change }: DraftPart) {
  const replace = (old: OwnPage, by: OwnPage[]): void =>
    change({ pages: pages.flatMap((page) => (page === old ? by : page)) });
  const add = (
    <button
      type="button"
      class="button"
      disabled={pages.length >= PAGES_MAX}
      onClick={() => change({ pages: [...pages, { slug: "", title: "", text: "" }] })}
    >
      {words.addPage}
    </button>
  );
  return (
    <Panel title={words.pages} tools={add}>
      <p class="quiet">{words.pagesHint}</p>
      {pages.map((page, position) => (
        <OnePage
          key={position}
          page={page}
          isPublished={
            pages.find(({ slug }) => slug === page.slug) === page &&
            site.value.pages.some(({ slug }) => slug === page.slug)
          }
          edit={(fields) => replace(page, [{ ...page, ...fields }])}
          remove={() => replace(page, [])}
        />
      ))}
    </Panel>
  );
}

function OnePage(props: {
  page: OwnPage;
  isPublished: boolean;
  edit: (fields: Partial<OwnPage>) => void;
  remove: () => void;
}) {
  const { page, edit } = props;
  // A published page keeps its address when it is renamed, because links lead to it.
  const followsTitle = !props.isPublished && page.slug === slugOf(page.title);
  return (
    <fieldset class="stack site-page" aria-label={page.title || words.newPage}>
      <div class="form-pair">
        <label>
          <span>{words.pageTitle}</span>
          <input
            required
            maxLength={64}
            value={page.title}
            onInput={({ currentTarget: { value } }) =>
              edit({ title: value, ...(followsTitle && { slug: slugOf(value) }) })
            }
          />
        </label>
        <label>
          <span>{words.pageSlug}</span>
          <input
            required
            pattern="[a-z0-9\-]{1,64}"
            title={words.slugRule}
            value={page.slug}
            onInput={(event) => edit({ slug: event.currentTarget.value })}
          />
        </label>
      </div>
      <label>
        <span>{words.pageText}</span>
        <textarea rows={7} value={page.text} onInput={(event) => edit({ text: event.currentTarget.value })} />
      </label>
      <div class="page-head">
        {/* With `maxLength`, the browser would silently cut off the end of pasted terms. */}
        <small class={page.text.length > TEXT_LENGTH_MAX ? "trouble" : undefined}>
          {words.length(page.text.length, TEXT_LENGTH_MAX)}
        </small>
        <button type="button" class="button small" onClick={props.remove}>
          {words.removeOne("this page")}
        </button>
      </div>
    </fieldset>
  );
}
