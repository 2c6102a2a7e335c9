// Compare-and-set on one record of the cluster.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, number, text, word } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { RECORD_LENGTH_MAX, RECORDS_MAX } from "./records-table.ts";

/** Writes a record unless somebody else has changed it. It drops the records of any other cluster. */
export interface PutRecord extends Envelope {
  readonly type: "putRecord";
  readonly cluster: string;
  readonly name: string;
  /** The `index` that the record must have, or 0 if it must not exist. */
  readonly ifIndex: number;
  /** An empty text removes the record. */
  readonly text: string;
}

export const putRecord: Declaration<PutRecord, Changed, false> = {
  type: "putRecord",
  since: SINCE.clusterRecords,
  actor: "any",
  body: fieldsOf({ cluster: word, name: word, ifIndex: number, text: text(RECORD_LENGTH_MAX) }),
  keyLifetime: "hour",
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: "book",

  decide({ clusterRecords, index }, { cluster, name, ifIndex, text }) {
    const own = (clusterRecords.get(1) ?? []).filter((record) => record.cluster === cluster);
    if ((own.find((record) => record.name === name)?.index ?? 0) !== ifIndex) return 0;
    const next = own.filter((record) => record.name !== name);
    if (text !== "") next.push({ cluster, name, index, text });
    if (next.length > RECORDS_MAX) return invalid("name", `The book has ${RECORDS_MAX} records already.`);
    clusterRecords.put(1, next);
    return 1;
  },

  answer: changedOrNot,
};
