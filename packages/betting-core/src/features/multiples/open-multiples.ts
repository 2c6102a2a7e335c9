// The open multiples of each account, as linked lists in columns. Every change takes constant time.

import { FixedColumn } from "../../kernel/base/columns/fixed-column.ts";
import type { Image } from "../../kernel/base/columns/image.ts";
import { pageOf } from "../../kernel/base/columns/page.ts";
import { SumColumn } from "../../kernel/base/columns/sum-column.ts";

const REVISION_MAX = 0x3fff_ffff;

export class OpenMultiples {
  /** Rows are accounts. */
  readonly #first = new FixedColumn(Uint32Array);
  /** Rows are multiples. A page is freed once none of them is open. */
  readonly #next = new FixedColumn(Uint32Array);
  readonly #previous = new FixedColumn(Uint32Array);
  readonly #revisions = new FixedColumn(Uint32Array);
  #openInPage: number[] = [];
  readonly #changesInPage = new SumColumn();
  #revision = 0;

  /** Returns the ids in ascending order. */
  of(account: number): number[] {
    const ids: number[] = [];
    for (let id = this.#first.get(account); id !== 0; id = this.#next.get(id)) ids.push(id);
    return ids.sort((one, other) => one - other);
  }

  /** This number changes whenever an open multiple does. It is 0 for any other. */
  revisionOf(id: number): number {
    return this.#revisions.get(id);
  }

  /** This number grows whenever a multiple on that page of ids comes or changes. */
  changesInPage(page: number): number {
    return this.#changesInPage.get(page);
  }

  /** Call it whenever a multiple is stored. */
  follow(account: number, id: number, isOpen: boolean): void {
    this.#changesInPage.add(pageOf(id), 1);
    const wasOpen = this.revisionOf(id) !== 0;
    if (isOpen) this.#revisions.set(id, (this.#revision = (this.#revision % REVISION_MAX) + 1));
    if (isOpen && !wasOpen) this.#link(account, id);
    if (wasOpen && !isOpen) this.#unlink(account, id);
  }

  transfer(image: Image): void {
    image.all(this.#first, this.#next, this.#previous, this.#revisions, this.#changesInPage);
    [this.#openInPage, this.#revision] = image.value([this.#openInPage, this.#revision] as const);
  }

  #link(account: number, id: number): void {
    const next = this.#first.get(account);
    this.#first.set(account, id);
    this.#next.set(id, next);
    this.#previous.set(id, 0);
    if (next !== 0) this.#previous.set(next, id);
    while (this.#openInPage.length <= pageOf(id)) this.#openInPage.push(0);
    this.#openInPage[pageOf(id)]!++;
  }

  #unlink(account: number, id: number): void {
    const next = this.#next.get(id);
    const previous = this.#previous.get(id);
    if (previous === 0) this.#first.set(account, next);
    else this.#next.set(previous, next);
    if (next !== 0) this.#previous.set(next, previous);
    this.#revisions.set(id, 0);
    if (--this.#openInPage[pageOf(id)]! === 0)
      for (const column of [this.#next, this.#previous, this.#revisions]) column.dropPage(pageOf(id));
  }
}
