// Made-up CAMT.053 files, and the client's side of a statement, for the node's tests.
export { enterStatement, statementBody } from "../src/statements/send-statement.ts";

export function camt(...entries: string[]): string {
  return `<?xml version="1.0"?>\n<Document><BkToCstmrStmt><Stmt>${entries.join("\n")}</Stmt></BkToCstmrStmt></Document>`;
}

export function entry(
  day: number,
  amount: number,
  text: string,
  { id = "", status = "BOOK", more = "" } = {},
) {
  const details = text.startsWith("<") ? text : `<TxDtls><RmtInf><Ustrd>${text}</Ustrd></RmtInf></TxDtls>`;
  return `<Ntry><Amt Ccy="EUR">${Math.abs(amount)}</Amt><CdtDbtInd>${amount < 0 ? "DBIT" : "CRDT"}</CdtDbtInd>
    <Sts>${status}</Sts><BookgDt><Dt>D${day}</Dt></BookgDt><AcctSvcrRef>${id}</AcctSvcrRef>${more}<NtryDtls>${details}</NtryDtls></Ntry>`;
}
