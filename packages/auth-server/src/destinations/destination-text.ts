// A destination is free text, because accounts differ from country to country. Only an IBAN in it can be checked.
import { countrySpecs, isValidIBAN } from "ibantools";

/** The last one is the empty pattern of Braille. */
const INVISIBLE = /[\p{Default_Ignorable_Code_Point}\p{C}\u2800]/gu;
/** A country and a check digit, unless they begin a British postcode or an address of mail. */
const IBAN_START = /(?<=^|[^\p{L}\p{N}]|IBAN)[A-Z]{2} ?\d(?!\d? ?\d[A-Z]{2}\b|[\w.+-]*@)/gu;
/** This looks like an IBAN even if its country is mistyped. */
const IBAN_OF_ANY_COUNTRY = /^[A-Z]{2}\d\d( ?[A-Z\d]{4})( ?\d{4}){2} ?\d\d/;
const DIGITS_MIN = 11;

/** Hidden characters could show the cashier another number than the one that is copied. */
export function visibleText(typed: string): string {
  return typed
    .replaceAll(/\p{White_Space}/gu, " ")
    .replaceAll(INVISIBLE, "")
    .replaceAll(/ +/g, " ")
    .trim();
}

/** Says why no money can go there. It never repeats the text, which must stay out of the logs. */
export function destinationFault(text: string): string | undefined {
  if (text === "") return "must not be empty";
  if (text.replaceAll(/[^\p{L}\p{N}]/gu, "").length < 2) return "is too short to name an account";
  const plain = text.normalize("NFKC").toUpperCase();
  let checkedUntil = 0;
  for (const { index } of plain.matchAll(IBAN_START)) {
    const written = index < checkedUntil ? undefined : ibanAt(plain.slice(index), plain.slice(0, index));
    if (written === undefined) continue;
    if (!isValidIBAN(compact(written)))
      return "has an IBAN with a wrong, missing or extra character. Compare it with your bank's";
    checkedUntil = index + written.length;
  }
  return undefined;
}

/** The words with which the text begins, if they look like an IBAN. A name or a BIC may follow them. */
function ibanAt(text: string, before: string): string | undefined {
  const length = countrySpecs[text.slice(0, 2)]?.chars;
  if (length === undefined) return IBAN_OF_ANY_COUNTRY.exec(text)?.[0];
  const [written = ""] = new RegExp(`^([ .\\p{Pd}]*[\\p{L}\\d]){1,${length}}[A-Z\\d]*`, "u").exec(text) ?? [];
  if (/IBAN\W*$/.test(before)) return written;
  // Two letters that stand alone may be a word, as in "account no 12345678", so they need an IBAN's groups.
  if (text[2] === " " && !/^.. \d\d( \w{3,5}){3} /.test(text)) return undefined;
  return written.replaceAll(/\D/g, "").length >= DIGITS_MIN ? written : undefined;
}

function compact(written: string): string {
  return written.replaceAll(/[ .\p{Pd}]/gu, "");
}
