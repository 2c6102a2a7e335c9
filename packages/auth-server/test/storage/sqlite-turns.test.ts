import { StatementSync } from "node:sqlite";
import { expect, it, onTestFinished, vi } from "vitest";
import type { Request } from "../../src/storage/sqlite/messages.ts";
import { codedError } from "../../src/storage/sqlite/result-codes.ts";
import { SqliteFile } from "../../src/storage/sqlite/sqlite-file.ts";
import { Turns } from "../../src/storage/sqlite/turns.ts";

const statementOf = (sql: string) => ({ sql, parameters: [] });
const by = (session: number, sql: string): Request => ({
  id: session,
  kind: "statement",
  session,
  statement: statementOf(sql),
});
const claim = (id: number, first: string, ...rest: string[]): Request => ({
  id,
  kind: "claim",
  first: statementOf(first),
  rest: rest.map(statementOf),
});
const add = (value: number) => `insert into t values (${value})`;
const READ = "select * from t";

/** Returns a function that tells the commits and the answers to some requests, in their order. */
function open(failingSyncs = 0) {
  const file = new SqliteFile({ path: ":memory:", pragmas: "create table t (n integer primary key)" });
  const events: string[] = [];
  let commits = 0;
  const run = Reflect.get(StatementSync.prototype, "run");
  const spy = vi.spyOn(StatementSync.prototype, "run").mockImplementation(function (
    this: StatementSync,
    ...values
  ) {
    if (this.sourceSQL === "commit") {
      events.push("sync");
      if (++commits <= failingSyncs) throw codedError("disk I/O error", 1034);
    }
    return run.apply(this, values);
  });
  onTestFinished(() => {
    spy.mockRestore();
    file.close();
  });
  const turns = new Turns(file, (answer) =>
    events.push(
      `${answer.id} ${"result" in answer ? JSON.stringify(answer.result.rows) : answer.failure.errcode}`,
    ),
  );
  return (...requests: Request[]) => {
    turns.serve(requests);
    return events.splice(0);
  };
}

it("nobody reads or writes inside another session's transaction", () => {
  const serve = open();
  expect(serve(by(1, "begin"), by(2, READ), claim(3, add(3)), by(1, add(1)))).toEqual(["1 []", "1 []"]);
  expect(serve(by(1, "rollback"))).toEqual(["1 []", "2 []", "sync", "3 []"]);
});

it("claims share one sync and are answered after it, and each happens wholly or not at all", () => {
  const [refused, lost] = [claim(2, add(3), add(1)), claim(3, "delete from t where n = 9", add(4))];
  expect(open()(claim(1, add(1), add(2)), by(4, READ), refused, lost)).toEqual([
    "sync",
    "1 []",
    "2 1555",
    "3 []",
    '4 [{"n":1},{"n":2}]',
  ]);
});

it("after a failed sync nothing succeeds, although the next sync would", () => {
  const serve = open(1);
  expect(serve(claim(1, add(1)), claim(2, add(2)))).toEqual(["sync", "1 1034", "2 1034"]);
  expect(serve(claim(1, add(1)), by(2, READ), by(3, "commit"))).toEqual(["1 1034", "2 1034", "3 1034"]);
});

it("a prepared statement sees a new column", () => {
  const answers = open()(by(1, add(1)), by(1, READ), by(1, "alter table t add m"), by(1, READ));
  expect(answers.at(-1)).toBe('1 [{"n":1,"m":null}]');
});
