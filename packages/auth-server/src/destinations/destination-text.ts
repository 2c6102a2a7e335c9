// A destination is free text, because accounts differ from country to country. Only an IBAN in it can be checked.
import { countrySpecs, isValidIBAN } from "ibantools";

/** The last one is the empty pattern of Braille. */
const INVISIBLE = /[\p{Default_Ignorable_Code_Point}\p{C}\u2800]/gu;
/** A country and a check digit, unless they begin a British postcode or an address of mail. */
const IBAN_START = /(?<=^|[^\p{L}\p{N}]|IBAN)[A-Z]{2} ?\d(?!\d? ?\d[A-Z]{2}\b|[\w.+-]*@)/gu;
/** This looks like an IBAN even if its country is mistyped. */
const IBAN_OF_ANY_COUNTRY = /^[A-Z]{2}\d\d( ?[A-Z\d]{4})( ?\d{4}){2} ?\d\d/;
/** Such as a random Pix key. */
const UUID = /[\dA-F]{8}(-[\dA-F]{4}){3}-[\dA-F]{12}/g;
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
  return wrongIbanIn(text) === "certain"
    ? "has an IBAN with a wrong, missing or extra character. Compare it with your bank's"
    : undefined;
}

/** Tax numbers, references and domestic accounts can look like a wrong IBAN, so most findings are only `doubtful`. */
export function wrongIbanIn(text: string): "certain" | "doubtful" | undefined {
  const plain = text.normalize("NFKC").toUpperCase().replaceAll(UUID, "#");
  let [checkedUntil, isDoubtful] = [0, false];
  for (const { index } of plain.matchAll(IBAN_START)) {
    const [before, rest] = [plain.slice(0, index), plain.slice(index)];
    const written = index < checkedUntil ? undefined : ibanAt(rest, before);
    if (written === undefined) continue;
    if (isValidIBAN(compact(written))) checkedUntil = index + written.length;
    else if (isMeantAsIban(rest, before)) return "certain";
    else isDoubtful = true;
  }
  // Next to a valid IBAN, another number is a reference or a tax number.
  return isDoubtful && checkedUntil === 0 ? "doubtful" : undefined;
}

/** The number follows the word IBAN, or stands alone at about its country's length. */
function isMeantAsIban(rest: string, before: string): boolean {
  const length = countrySpecs[rest.slice(0, 2)]?.chars;
  if (length === undefined || rest.startsWith("NO ")) return false;
  if (/IBAN\W*$/.test(before)) return true;
  return before === "" && /^[A-Z]{2}\d[A-Z\d ]+$/.test(rest) && Math.abs(compact(rest).length - length) <= 1;
}

/** The words with which the text begins, if they look like an IBAN. A name or a BIC may follow them. */
function ibanAt(text: string, before: string): string | undefined {
  const length = countrySpecs[text.slice(0, 2)]?.chars;
  if (length === undefined) return IBAN_OF_ANY_COUNTRY.exec(text)?.[0];
  const [written = ""] =
    new RegExp(`^([ ./_\\p{Pd}]*[\\p{L}\\d]){1,${length}}[A-Z\\d]*`, "u").exec(text) ?? [];
  if (/IBAN\W*$/.test(before)) return written;
  // Two letters that stand alone may be a word, as in "account no 12345678", so they need an IBAN's groups.
  if (text[2] === " " && !/^.. \d\d( \w{3,5}){3} /.test(text)) return undefined;
  return written.replaceAll(/\D/g, "").length >= DIGITS_MIN ? written : undefined;
}

function compact(written: string): string {
  return written.replaceAll(/[ ./_\p{Pd}]/gu, "");
}
