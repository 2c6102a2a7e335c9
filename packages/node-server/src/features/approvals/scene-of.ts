// What the declarations of guarded routes get to work with.
import { logTime } from "../../http/route-steps.ts";
import type { BookServices } from "../../services/book-services.ts";
import type { Scene } from "./guarded.ts";

/** ISO 4217's code for "no currency". */
const NO_CURRENCY = "XXX";

export function sceneOf(services: BookServices, call: Scene["call"]): Scene {
  const {
    currency: { code, exponent },
    timeZone = "UTC",
  } = services.machine.book.rules();
  let amounts: Intl.NumberFormat | undefined;
  let times: Intl.DateTimeFormat | undefined;
  return {
    services,
    call,
    get book() {
      return services.machine.book;
    },
    now: logTime(services),
    money(amount) {
      amounts ??= new Intl.NumberFormat("en-GB", {
        ...(code !== NO_CURRENCY && { style: "currency", currency: code }),
        minimumFractionDigits: exponent,
        maximumFractionDigits: exponent,
      });
      // The formatter reads decimal text exactly.
      return amounts.format(`${amount}e-${exponent}` as `${number}`);
    },
    time(at) {
      times ??= new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "long", timeZone });
      const date = new Date(at);
      return Number.isNaN(date.getTime()) ? `${at}` : times.format(date);
    },
  };
}
