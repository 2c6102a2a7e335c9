import { useState } from "preact/hooks";
import { type ReadPage, readPages } from "../../api/read-pages.ts";
import { notices } from "../../page/client.ts";
import type { Cell } from "../../audit/csv.ts";
import { problemText, strings } from "../../strings/staff.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { download } from "../controls/download.ts";

/** Saves a whole list as CSV, or no file if a part cannot be read. @param columns cells by the column's name */
export function ExportButton<Item>(props: {
  file: string;
  text?: string;
  isMain?: boolean;
  read: ReadPage<Item>;
  columns: Readonly<Record<string, (item: Item) => Cell>>;
}) {
  const [rowsRead, setRowsRead] = useState<number | null>(null);
  const save = async (): Promise<void> => {
    setRowsRead(0);
    const all = await readPages(async (cursor) => {
      const page = await props.read(cursor);
      if (page.ok) setRowsRead((count) => (count ?? 0) + page.value.items.length);
      return page;
    });
    setRowsRead(null);
    if (!all.ok) return notices.show("bad", strings.notExported(problemText(all.problem)));
    const rows = all.value.items.map((item) => Object.values(props.columns).map((cell) => cell(item)));
    const { csv } = await import("../../audit/csv.ts");
    download(props.file, "text/csv", csv([Object.keys(props.columns), ...rows]));
  };
  return (
    <BusyButton
      type="button"
      class={props.isMain ? "button small primary" : "button small"}
      isBusy={rowsRead !== null}
      onClick={() => void save()}
    >
      {rowsRead === null ? (props.text ?? strings.export) : strings.exporting(rowsRead)}
    </BusyButton>
  );
}
