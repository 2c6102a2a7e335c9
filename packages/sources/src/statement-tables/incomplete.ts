// What shows that a table lacks a part of its statement. It errs towards "nothing", because a table has no standard.
import type { Incomplete } from "./shapes.ts";
import { isCurrencyCode } from "./money.ts";
import type { Table } from "./period.ts";
import { BALANCE_TITLE } from "./transfer.ts";

const PAGE = /^\W*(?:page|seite|p[aá]gina)\W*(\d{1,4})\W*(?:of|von|sur|de|di|van|\/)\W*(\d{1,4})\W*$/i;
const MONEY = /^[^\d]{0,5}\d[\d.,' \u00a0]*[.,]\d\d[^\d]{0,5}$/;

export function incompleteIn(table: Table): Incomplete | undefined {
  if (lacksPage(table)) return "pages";
  return hasBrokenBalance(table) ? "balances" : undefined;
}

function lacksPage({ above, body }: Table): boolean {
  const pages = [...above, ...body].flatMap(({ cells }) => {
    const [, number, count] = PAGE.exec(cells.join(" ").trim().slice(0, 100)) ?? [];
    return number === undefined ? [] : { number: Number(number), count: Number(count) };
  });
  const seen = new Set(pages.map(({ number }) => number));
  return pages.some(({ count }) => count > seen.size);
}

/**
 * With a running balance, each row but the first follows from another one by its amount, perhaps with a fee. Banks order
 * the rows of a day freely, and write signs in many ways, so neither counts.
 */
function hasBrokenBalance({ titles, body }: Table): boolean {
  const place = titles.findIndex((title) => BALANCE_TITLE.test(title.toLowerCase()));
  const rows = body.flatMap(({ cells }) => {
    const balance = centsOf(cells[place]);
    const [amount = 0, ...others] = cells.flatMap((cell, at) => (at === place ? [] : (centsOf(cell) ?? [])));
    const changes = [amount, ...others.flatMap((other) => [other, amount + other, amount - other])];
    return balance === undefined ? [] : { balance, changes };
  });
  // Some banks write the day's closing balance into all its rows.
  if (rows.some(({ balance }, at) => balance === rows[at + 1]?.balance)) return false;
  const balances = new Set(rows.map(({ balance }) => balance));
  const first = rows.filter(
    ({ balance, changes }) =>
      !changes.some(
        (change) =>
          change !== 0 && (balances.has(balance + change) || balances.has(Math.abs(balance - change))),
      ),
  );
  // Each currency has a balance of its own.
  const currencies = new Set(body.flatMap(({ cells }) => cells.filter((cell) => isCurrencyCode(cell))));
  return first.length > Math.max(1, currencies.size) && first.length < rows.length;
}

function centsOf(cell = ""): number | undefined {
  return cell.length < 40 && MONEY.test(cell) ? Number(cell.replaceAll(/\D/g, "")) : undefined;
}
