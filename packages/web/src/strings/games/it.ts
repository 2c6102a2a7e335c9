// Italian, translated by a model.
import type { en } from "./en.ts";

export const it: typeof en = {
  idea: "Fai una domanda. Scommetti. Guarda le quote muoversi.",
  steps: [
    { title: "L’amministratore apre un gioco", text: "Va bene qualsiasi domanda con due o più risposte." },
    {
      title: "Si scommette denaro virtuale",
      text: "Ogni puntata muove le quote, per tutti nello stesso momento.",
    },
    { title: "Chi vince viene pagato", text: "Ogni scommessa accettata conta, una volta sola." },
  ],
  none: "Nessun gioco è aperto. I nuovi compaiono subito qui.",
  password: "Il terminale ha mostrato nome e password dell’amministratore al primo avvio.",
  lostPassword: "Li hai persi? Esegui lì:",
  inCheckout: "nei sorgenti:",
  signIn: "Accedi per aprire un gioco",
  chance: "probabilità",
  staked: (amount: string) => `${amount} puntati`,
  allAnswers: (count: number) => `Tutte le ${count} risposte`,
  noMoves: "La prima scommessa muoverà queste quote.",
  drawIgnoresStakes: "Le puntate muovono le quote e il grafico, ma non le probabilità dell’estrazione.",
  drawnByHouse: "Il banco ha estratto questo risultato secondo le probabilità iniziali.",
  ofPool: "del totale",
  howDecided: "Come si decide questo gioco",
  added: (time: string) => `Aggiunto ${time}:`,
  latestStakes: "Ultime puntate",
  bets: (count: number): string => (count === 1 ? "1 scommessa" : `${count} scommesse`),
  stakeAt: (stake: string, odds: string) => `${stake} a ${odds}`,
  won: (amount) => `Hai vinto ${amount}`,
  lost: (amount) => `Hai perso ${amount}`,
  even: "Hai riavuto la tua puntata",
  noBet: "Non hai puntato su questo gioco",
  stakeAndReturns: (stake: string, paid: string) => `Puntata ${stake} · Incasso ${paid}`,
};
