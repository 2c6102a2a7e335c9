// German, translated by a model.
import type { en } from "./en.ts";

export const de: typeof en = {
  idea: "Eine Frage stellen. Darauf wetten. Die Quoten bewegen sich.",
  steps: [
    { title: "Der Admin eröffnet ein Spiel", text: "Jede Frage mit zwei oder mehr Antworten eignet sich." },
    { title: "Alle wetten mit Spielgeld", text: "Jeder Einsatz bewegt die Quoten, für alle zugleich." },
    { title: "Die Gewinne werden ausgezahlt", text: "Jede angenommene Wette zählt, genau einmal." },
  ],
  none: "Kein Spiel ist offen. Neue erscheinen sofort hier.",
  password: "Name und Passwort des Admins standen beim ersten Start im Terminal.",
  lostPassword: "Verloren? Dort hilft dieser Befehl:",
  inCheckout: "im Quellverzeichnis:",
  signIn: "Anmelden und ein Spiel eröffnen",
  chance: "Chance",
  staked: (amount: string) => `${amount} gesetzt`,
  allAnswers: (count: number) => `Alle ${count} Antworten`,
  noMoves: "Die erste Wette wird diese Quoten bewegen.",
  drawIgnoresStakes: "Wetten bewegen die Quoten und das Diagramm, aber nicht die Chancen bei der Auslosung.",
  drawnByHouse: "Das Haus hat dieses Ergebnis nach den Anfangschancen ausgelost.",
  ofPool: "des Pools",
  howDecided: "So wird dieses Spiel entschieden",
  added: (time: string) => `Ergänzt ${time}:`,
  latestStakes: "Letzte Einsätze",
  bets: (count: number): string => (count === 1 ? "1 Wette" : `${count} Wetten`),
  stakeAt: (stake: string, odds: string) => `${stake} zu ${odds}`,
  won: (amount) => `Sie haben ${amount} gewonnen`,
  lost: (amount) => `Sie haben ${amount} verloren`,
  even: "Sie haben Ihren Einsatz zurück",
  noBet: "Sie haben nicht mitgewettet",
  stakeAndReturns: (stake: string, paid: string) => `Einsatz ${stake} · Auszahlung ${paid}`,
};
