// Keeps a book in the browser's IndexedDB. All tabs of a site share it, and the book refuses the one that writes second.
import type { BookStorage } from "quorumbook/betting-core";

const RECORDS = "records";

export async function indexedDbStorage(name: string): Promise<BookStorage> {
  const opening = indexedDB.open(name);
  opening.addEventListener("upgradeneeded", () =>
    opening.result.createObjectStore(RECORDS, { keyPath: "number" }),
  );
  const database = await resultOf(opening);

  /** Resolves once the work's transaction is on the disk. */
  async function inTransaction<Result>(work: (records: IDBObjectStore) => Promise<Result>): Promise<Result> {
    const transaction = database.transaction(RECORDS, "readwrite", { durability: "strict" });
    const committed = new Promise((resolve, reject) => {
      transaction.addEventListener("complete", resolve);
      transaction.addEventListener("abort", () =>
        reject(transaction.error ?? new Error("The write was aborted")),
      );
    });
    const [result] = await Promise.all([work(transaction.objectStore(RECORDS)), committed]);
    return result;
  }

  return {
    read: () => inTransaction((records) => resultOf(records.getAll())),
    append: (number, bytes) =>
      inTransaction(async (records) => {
        const last = await resultOf(records.openKeyCursor(null, "prev"));
        const isNext = number === Number(last?.key ?? 0) + 1;
        if (isNext) records.add({ number, bytes });
        return isNext;
      }),
    replace: (number, bytes) =>
      inTransaction((records) => {
        records.delete(IDBKeyRange.upperBound(number, true));
        return resultOf(records.put({ number, bytes }));
      }),
  };
}

function resultOf<Result>(request: IDBRequest<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    request.addEventListener("success", () => resolve(request.result));
    request.addEventListener("error", () => reject(request.error ?? new Error("IndexedDB has failed")));
  });
}
