// Italian, translated by a model.
import type { en } from "./en.ts";

export const it: typeof en = {
  points: (points) => `${points} pt`,
  pointsShort: "Pt",
  pointsTitle: "Punti",
  right: "Giusti",
  saved: (count, all) => `Salvati: ${count} su ${all}`,
  missing: (count) => `${count} da fare`,
  allPicked: "tutto scelto",
  saving: "salvataggio …",
  notSaved: "Non salvato",
  stuck: (count) => `${count} ancora da salvare. Questa pagina riprova finché resta aperta.`,
  unconfirmed: "Non confermato prima dell'inizio",
  afterStart: "La tua ultima modifica è arrivata dopo l'inizio effettivo, quindi non conta.",
  opens: (time) => `Si apre entro il ${time}`,
  ahead: (time) => `Puoi già pronosticare. I punti saranno fissati entro il ${time}.`,
  elsewhere: (count) => `ancora ${count} in altre giornate`,
  until: (time) => `fino al ${time}`,
  joker: "Jolly",
  jokerLeft: "★ vale doppio",
  through: "Chi passa il turno?",
  scoreOf: (side) => `Punteggio di ${side}`,
  yourPick: "Il tuo pronostico",
  noPick: "Nessun pronostico",
  toCome: "Da giocare",
  moved: "Partite spostate",
  reopened: (time, times) =>
    `I pronostici erano chiusi e forse visibili prima che questa partita fosse spostata il ${time}${times > 1 ? `, ${times} volte in tutto` : ""}.`,
  changedSince: (names) => `Pronostico o jolly cambiato da allora: ${names}.`,
  corrected: (time, before) => `Corretto il ${time}. Il risultato era ${before}.`,
  questions: "Domande della stagione",
  noRound: "Questa stagione non ha ancora partite. La prima giornata apparirà qui.",
  nobody: "Nessun pronostico è ancora deciso.",
  asItStands: (rank, all) => `Al momento sei al posto ${rank} su ${all}`,
  finished: (rank, all) => `Hai chiuso al posto ${rank} su ${all}`,
  behind: (points, name) => `a ${points} da ${name}`,
  adjustments: "Punti dall'organizzatore",
  newSeason: (season) =>
    `È iniziata la stagione ${season}. Non hai pronostici per queste partite. Se li avevi già inseriti, sono stati cancellati: inseriscili di nuovo.`,
  pickStays: "Il tuo pronostico resta finché la partita non viene giocata o annullata.",
  share: "Condividi come immagine",
  states: {
    waiting: "Non ancora aperta",
    postponed: "Rinviata",
    off: "Sospesa",
  },
  how: {
    result: ({ cap }) =>
      `Scegli vittoria in casa (1), pareggio (X) o vittoria in trasferta (2). Un pronostico giusto dà i punti del suo pulsante, che seguono la quota fino a ${cap}.`,
    score: ({ exact, difference, winner }) =>
      `Il risultato esatto vale ${exact}, la differenza reti ${difference} e il vincitore ${winner}. Un pareggio con un altro risultato vale ${winner}.`,
    extras: ({ through }) =>
      `Nell'eliminazione diretta, una nota indica quale risultato conta. Nel calcio non contano supplementari e rigori. Indovinare chi passa aggiunge ${through}.`,
    joker: "Il jolly ★ raddoppia una partita per giornata.",
    ties: "A parità di punti, è davanti chi ha vinto più giornate.",
    change: "Fino all'inizio della partita puoi cambiare il pronostico, e nessun altro lo vede.",
  },
};
