// The reminder that an organiser copies. Members read it, so it is in the page's language.
import { inLanguage } from "./in-language.ts";

const en = {
  next: (start: string) => `the next match starts ${start}.`,
  picks: "Still to pick:",
  bets: "Still to bet:",
  left: (count: number) => `${count} left`,
};

export const reminder = inLanguage<typeof en>({
  en,
  de: {
    next: (start) => `Das nächste Spiel beginnt am ${start}.`,
    picks: "Es fehlen noch Tipps von:",
    bets: "Es fehlen noch Wetten von:",
    left: (count) => `noch ${count}`,
  },
  es: {
    next: (start) => `el próximo partido empieza el ${start}.`,
    picks: "Faltan los pronósticos de:",
    bets: "Faltan las apuestas de:",
    left: (count) => `${count} por hacer`,
  },
  it: {
    next: (start) => `la prossima partita inizia ${start}.`,
    picks: "Mancano i pronostici di:",
    bets: "Mancano le scommesse di:",
    left: (count) => `ancora ${count}`,
  },
});
