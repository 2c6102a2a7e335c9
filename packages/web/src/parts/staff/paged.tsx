import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { type ReadPage, readPages } from "../../api/read-pages.ts";
import { strings } from "../../strings/staff.ts";
import { Table, type TableProps } from "../controls/table.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { Pending, Trouble } from "./trouble.tsx";

interface PagedProps<Item> {
  readonly read: ReadPage<Item>;
  /** All shown pages are read again when one of these changes. */
  readonly inputs?: readonly unknown[];
  readonly empty?: string;
  /** The access log records each reading of this list, so it does not follow the book. */
  readonly isLogged?: boolean;
}

/** A list that the server gives in pages. */
export function Paged<Item>(
  props: PagedProps<Item> & { show: (items: readonly Item[]) => ComponentChildren },
) {
  const { read, inputs = [], empty = strings.nothingYet, show } = props;
  const [wanted, setWanted] = useState(1);
  const { value: page, problem } = useAnswer(() => readPages(read, wanted), [wanted, ...inputs], {
    follows: props.isLogged !== true,
  });
  if (!page) return <Pending problem={problem} />;
  return (
    <>
      {page.items.length === 0 ? <p class="quiet">{empty}</p> : show(page.items)}
      <Trouble of={problem} />
      {page.nextCursor !== null && (
        <button type="button" class="button wide" onClick={() => setWanted(page.items.length * 2)}>
          {strings.showMore}
        </button>
      )}
    </>
  );
}

export function PagedTable<Item>(props: PagedProps<Item> & TableProps<Item>) {
  return <Paged {...props} show={(rows) => <Table {...props} rows={rows} />} />;
}
