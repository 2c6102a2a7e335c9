import { expect, test } from "vitest";
import { RECORDS_MAX } from "../../src/features/cluster-settings/records-table.ts";
import { Desk } from "../contract/desk.ts";

const record = { cluster: "ours", name: "turn", ifIndex: 0, text: "a" };

test("a record is changed or removed only by somebody who has seen its last change", () => {
  const desk = new Desk();
  const put = (more: object) => desk.accept("putRecord", { ...record, ...more }).changed;
  const index = () => desk.book.clusterRecords()[0]?.index;
  expect([put({ ifIndex: 1 }), put({}), put({ text: "b" })]).toEqual([false, true, false]);
  const ifIndex = index();
  expect([put({ ifIndex, text: "c" }), put({ ifIndex, text: "" })]).toEqual([true, false]);
  expect(desk.book.clusterRecords()).toMatchObject([{ text: "c" }]);
  expect([put({ ifIndex: index(), text: "" }), desk.book.clusterRecords()]).toEqual([true, []]);
});

test("a cluster has a bounded number of records, and its successor begins with none", () => {
  const desk = new Desk();
  for (let count = 0; count < RECORDS_MAX; count++)
    desk.accept("putRecord", { ...record, name: `r${count}` });
  expect(desk.answer("putRecord", record)).toBe("invalid_request");
  desk.accept("putRecord", { ...record, name: "r0", cluster: "restored" });
  expect(desk.book.clusterRecords()).toMatchObject([{ cluster: "restored" }]);
});
