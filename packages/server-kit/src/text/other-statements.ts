// Banks' formats that are not tables. Without this, their owners would be asked to name columns.
import { InputError } from "./input-error.ts";

const INSTEAD = "which is not supported. Export the statement as CAMT.053 or CSV instead";
const FORMATS: readonly (readonly [RegExp, string])[] = [
  [/^\s*(OFXHEADER:|<OFX>|<\?xml[^>]*>\s*<\??OFX)/i, `this is an OFX file, ${INSTEAD}`],
  [/^:20:.*\s+(:21:.*\s+)?:25P?:/m, `this is an MT940 file, ${INSTEAD}`],
  [/^\s*%PDF-/, `this is a PDF file, ${INSTEAD}`],
  [/^\s*<.*BkToCstmr(AcctRpt|DbtCdtNtfctn)/s, `this is a CAMT.052 or CAMT.054 file, ${INSTEAD}`],
  [
    /^\s*<.*BkToCstmrStmt/s,
    "this route takes CSV. Give a CAMT.053 file to quorumbook reconcile or to the console, which convert it",
  ],
  [/^\s*<\?xml/, `this is XML of another format, ${INSTEAD}`],
];

/** @throws InputError that names the format */
export function refuseOtherStatement(text: string): void {
  const start = text.slice(0, 4_000);
  for (const [form, message] of FORMATS) if (form.test(start)) throw new InputError(message);
}
