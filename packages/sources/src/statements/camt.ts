// Turns a CAMT.053 statement (ISO 20022) into a table with one row for each transfer, and the period that it covers.
import { checkCells, InputError } from "@quorumbook/server-kit/text";
import { decode, Parser } from "saxen";
import { checkDepth } from "../files/limits.ts";
import {
  type Balance,
  type CamtHeading,
  camtPeriod,
  lacksPage,
  type Page,
  type Reach,
} from "./camt-period.ts";

/** The node recognises the table by its first title. */
const HEADER = [
  "CAMT.053 entry number",
  "Date",
  "Transaction ID",
  "Credit",
  "Debit",
  "Currency",
  "Status",
  "Type",
  "Name",
  "Description",
];
/** The bank transaction codes of returns, reversals, unpaid items and reimbursements. */
const RETURN_CODE = /^(RRTN|ARET|AREV|RPCR|RCDD|PRDD|UPDD|UPCQ|CQRV|RIMB)$/;
const NO_ID = /^(NOTPROVIDED|NONREF|0*)$/;

interface Element {
  readonly name: string;
  readonly currency: string | undefined;
  readonly children: Element[];
  text: string;
}

export function isCamt(text: string): boolean {
  return /^\s*<.*BkToCstmrStmt/s.test(text.slice(0, 4_000));
}

/** What has been read of the files so far. */
interface Found {
  readonly rows: string[][];
  readonly headings: CamtHeading[];
  /** A bank may number its messages as well as its statements. */
  readonly messagePages: Page[];
  entries: number;
}

/** Several files count as one statement. @throws InputError */
export function readCamt(...files: readonly string[]): Reach & { rows: string[][] } {
  const found: Found = { rows: [HEADER], headings: [], messagePages: [], entries: 0 };
  for (const xml of files) readFile(xml, found);
  const { rows, headings, messagePages } = found;
  const statementPages = headings.flatMap(({ page }) => page ?? []);
  const isPart = lacksPage(messagePages) || lacksPage(statementPages);
  return { rows, ...camtPeriod(headings), ...(isPart && { incomplete: "pages" }) };
}

function readFile(xml: string, found: Found): void {
  const path: Element[] = [];
  let elements = 0;
  let booked: Booked = NOTHING_BOOKED;
  const parser = new Parser();
  const addText = (text: string): void => {
    if (path.length > 0) path.at(-1)!.text += text;
  };
  parser.on("openTag", (tag, attributes) => {
    const name = tag.slice(tag.indexOf(":") + 1);
    checkCells(++elements, "elements of XML");
    checkDepth(
      path.push({ name, currency: name === "Amt" ? attributes()["Ccy"] : undefined, children: [], text: "" }),
    );
  });
  parser.on("text", (text) => addText(decode(text)));
  parser.on("cdata", addText);
  parser.on("closeTag", () => {
    const element = path.pop()!;
    if (element.name === "MsgPgntn") found.messagePages.push(pageOf(element));
    if (element.name === "Ntry") {
      for (const row of rowsOf(element, ++found.entries)) found.rows.push(row);
      booked = withEntry(booked, element);
    } else if (element.name === "Stmt") {
      found.headings.push(headingOf(booked, element, path.at(-1)));
      booked = NOTHING_BOOKED;
    } else path.at(-1)?.children.push(element);
  });
  try {
    parser.parse(xml.trim());
    if (path.length === 0) return;
  } catch (error) {
    if (error instanceof InputError) throw error;
  }
  throw new InputError(
    `the CAMT.053 file is damaged or cut off after ${found.entries} entries. Export it again`,
  );
}

type Booked = Pick<CamtHeading, "change" | "firstDay">;
const NOTHING_BOOKED: Booked = { change: 0, firstDay: "" };

function withEntry({ change, firstDay }: Booked, entry: Element): Booked {
  if (textOf(entry, "Sts") !== "BOOK") return { change, firstDay };
  const day = textOf(entry, "BookgDt").slice(0, 10);
  return {
    change: change + signedAmountOf(entry),
    firstDay: day && (!firstDay || day < firstDay) ? day : firstDay,
  };
}

/** In hundred-thousandths, the standard's smallest unit, so that sums are exact. */
function signedAmountOf(element: Element): number {
  return (
    Math.round(Number(textOf(element, "Amt")) * 1e5) * (textOf(element, "CdtDbtInd") === "DBIT" ? -1 : 1)
  );
}

function pageOf(pagination: Element): Page {
  const isLast = !/^(false|0)$/i.test(textOf(pagination, "LastPgInd"));
  return { number: Number(textOf(pagination, "PgNb")) || 1, isLast };
}

function headingOf(booked: Booked, statement: Element, message = statement): CamtHeading {
  const balances = find(statement, "Bal").map((balance): Balance => {
    const code = textOf(balance, "Tp/CdOrPrtry/Cd");
    const isInterim = code === "ITBD" || textOf(balance, "Tp/SubTp") === "INTM";
    return { code, isInterim, amount: signedAmountOf(balance), date: textOf(balance, "Dt") };
  });
  const [page] = find(statement, "StmtPgntn").map(pageOf);
  const [messagePage] = find(message, "GrpHdr/MsgPgntn").map(pageOf);
  return {
    account: `${textOf(statement, "Acct/Id")} ${textOf(statement, "Acct/Ccy")}`,
    from: textOf(statement, "FrToDt/FrDtTm"),
    until: textOf(statement, "FrToDt/ToDtTm"),
    createdAt: textOf(statement, "CreDtTm") || textOf(message, "GrpHdr/CreDtTm"),
    balances,
    page,
    pageNumber: (page ?? messagePage)?.number ?? 1,
    ...booked,
  };
}

/** A batch is split into its transfers only if they add up to what was booked. */
function rowsOf(entry: Element, number: number): string[][] {
  const [booked] = find(entry, "Amt");
  const direction = textOf(entry, "CdtDbtInd");
  if (
    booked === undefined ||
    !/^(CRDT|DBIT)$/.test(direction) ||
    !/^(\d+\.?|\d*\.\d+)$/.test(booked.text.trim())
  )
    throw new InputError(`entry ${number} of the CAMT.053 file has no amount or no direction`);
  const details = find(entry, "NtryDtls/TxDtls");
  const amounts = details.map((each) =>
    [...find(each, "Amt"), ...find(each, "AmtDtls/TxAmt/Amt"), ...find(each, "AmtDtls/InstdAmt/Amt")].find(
      ({ currency }) => currency === booked.currency,
    ),
  );
  const sum = amounts.reduce((all, amount) => all + Number(amount?.text), 0);
  const isSplit =
    details.length > 1 &&
    sum.toFixed(4) === Number(booked.text).toFixed(4) &&
    details.every((each) => (textOf(each, "CdtDbtInd") || direction) === direction);
  const id = textOf(entry, "AcctSvcrRef").replace(NO_ID, "");

  const rowOf = (amount: Element, own: readonly Element[], suffix: string): string[] => {
    const all = (path: string): string[] => own.map((each) => textOf(each, path));
    const party = `RltdPties/${direction === "CRDT" ? "Dbtr" : "Cdtr"}`;
    const money = decimalOf(amount.text.trim());
    return [
      String(number),
      (textOf(entry, "BookgDt") || textOf(entry, "ValDt")).slice(0, 10),
      id === "" ? (all("Refs/AcctSvcrRef")[0] ?? "").replace(NO_ID, "") : id + suffix,
      ...(direction === "CRDT" ? [money, ""] : ["", money]),
      booked.currency ?? "",
      textOf(entry, "Sts") === "BOOK" ? "booked" : "pending",
      [entry, ...own].some((each) => isReturn(each, direction)) ? "reversal" : "",
      joined([...all(`${party}/Nm`), ...all(`${party}/Pty/Nm`)]),
      joined([
        ...[
          "RmtInf/Ustrd",
          "RmtInf/Strd/CdtrRefInf/Ref",
          "RmtInf/Strd/AddtlRmtInf",
          "Refs/EndToEndId",
          "AddtlTxInf",
        ].flatMap(all),
        isSplit ? "" : textOf(entry, "AddtlNtryInf"),
      ]),
    ];
  };
  return isSplit
    ? details.map((each, at) => rowOf(amounts[at]!, [each], `/${at + 1}`))
    : [rowOf(booked, details, "")];
}

function isReturn(element: Element, direction: string): boolean {
  return (
    /^(true|1)$/.test(textOf(element, "RvslInd")) ||
    textOf(element, "RtrInf") !== "" ||
    RETURN_CODE.test(textOf(element, "BkTxCd/Domn/Fmly/SubFmlyCd")) ||
    // Money that comes in from a transfer which the account itself has issued has come back.
    (direction === "CRDT" && textOf(element, "BkTxCd/Domn/Fmly/Cd") === "ICDT")
  );
}

/** XML allows `.5`, `5` and `5.000`. With two or four decimals, no reader can take them for cents or thousands. */
function decimalOf(text: string): string {
  const [whole, fraction = ""] = text.split(".");
  return `${whole || "0"}.${fraction.padEnd(fraction.length > 2 ? 4 : 2, "0")}`;
}

function find(element: Element, path: string): Element[] {
  return path
    .split("/")
    .reduce(
      (found, name) => found.flatMap(({ children }) => children.filter((child) => child.name === name)),
      [element],
    );
}

/** All text at and below a path. */
function textOf(element: Element, path: string): string {
  const within = ({ text, children }: Element): string[] => [text, ...children.flatMap(within)];
  return find(element, path).flatMap(within).join(" ").replaceAll(/\s+/g, " ").trim();
}

function joined(texts: readonly string[]): string {
  return [...new Set(texts)]
    .filter((text) => !NO_ID.test(text))
    .join(" ")
    .slice(0, 2_000);
}
