// Made-up CAMT.053 files, and the client's side of a statement, for the node's tests.
export { enterStatement, statementBody } from "../src/statements/send-statement.ts";

export function camt(...entries: string[]): string {
  return camtWith("<CreDtTm>2099-01-01T00:00:00</CreDtTm>", ...entries);
}

export function camtWith(header: string, ...entries: string[]): string {
  return `<?xml version="1.0"?>\n<Document><BkToCstmrStmt><GrpHdr>${header}</GrpHdr><Stmt>${entries.join("\n")}</Stmt></BkToCstmrStmt></Document>`;
}

export function page(number: number, isLast: boolean, name = "StmtPgntn"): string {
  return `<${name}><PgNb>${number}</PgNb><LastPgInd>${isLast}</LastPgInd></${name}>`;
}

/** What a statement says before its entries. */
export function period(from: string, until: string, createdAt?: string): string {
  const created = createdAt === undefined ? "" : `<CreDtTm>${createdAt}</CreDtTm>`;
  return `${created}<FrToDt><FrDtTm>${from}</FrDtTm><ToDtTm>${until}</ToDtTm></FrToDt>`;
}

export function balance(code: string, date: string, amount = 0): string {
  return `<Bal><Tp><CdOrPrtry><Cd>${code}</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">${Math.abs(amount)}</Amt><CdtDbtInd>${amount < 0 ? "DBIT" : "CRDT"}</CdtDbtInd><Dt><Dt>${date}</Dt></Dt></Bal>`;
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
