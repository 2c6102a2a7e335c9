// German, translated by a model.
import type { en } from "./en.ts";

export const de: typeof en = {
  points: (points) => `${points} Pkt.`,
  pointsShort: "Pkt.",
  pointsTitle: "Punkte",
  right: "Richtig",
  saved: (count, all) => `${count} von ${all} gespeichert`,
  missing: (count) => `${count} offen`,
  allPicked: "alles getippt",
  saving: "speichert …",
  notSaved: "Nicht gespeichert",
  stuck: (count) => `${count} noch nicht gespeichert. Diese Seite versucht es weiter, solange sie offen ist.`,
  unconfirmed: "Vor Beginn nicht bestätigt",
  afterStart: "Ihre letzte Änderung kam nach dem tatsächlichen Beginn und zählt nicht.",
  opens: (time) => `Tippen spätestens ab ${time}`,
  ahead: (time) => `Sie können vorab tippen. Die Punkte stehen spätestens am ${time} fest.`,
  elsewhere: (count) => `noch ${count} an anderen Spieltagen`,
  until: (time) => `bis ${time}`,
  joker: "Joker",
  jokerLeft: "★ zählt doppelt",
  through: "Wer kommt weiter?",
  scoreOf: (side) => `Ergebnis von ${side}`,
  yourPick: "Ihr Tipp",
  noPick: "Kein Tipp",
  toCome: "Kommende Spiele",
  moved: "Verlegte Spiele",
  reopened: (time, times) =>
    `Die Tipps waren geschlossen und womöglich sichtbar, bevor dieses Spiel am ${time} verlegt wurde${times > 1 ? `, insgesamt ${times}-mal` : ""}.`,
  changedSince: (names) => `Tipp oder Joker seither geändert: ${names}.`,
  corrected: (time, before) => `Am ${time} korrigiert. Das Ergebnis war ${before}.`,
  questions: "Saisonfragen",
  noRound: "Diese Saison hat noch keine Spiele. Der erste Spieltag erscheint hier.",
  nobody: "Noch ist kein Tipp entschieden.",
  asItStands: (rank, all) => `Zurzeit sind Sie auf Platz ${rank} von ${all}`,
  finished: (rank, all) => `Sie belegen Platz ${rank} von ${all}`,
  behind: (points, name) => `${points} hinter ${name}`,
  adjustments: "Punkte von der Spielleitung",
  newSeason: (season) =>
    `Saison ${season} hat begonnen. Sie haben für diese Spiele keine Tipps. Falls Sie schon getippt hatten, wurden die Tipps gelöscht. Tippen Sie dann bitte neu.`,
  pickStays: "Ihr Tipp bleibt, bis das Spiel stattfindet oder abgesagt wird.",
  share: "Als Bild teilen",
  states: {
    waiting: "Noch nicht offen",
    postponed: "Verschoben",
    off: "Abgesagt",
  },
  how: {
    result: ({ cap }) =>
      `Tippen Sie auf Heimsieg (1), Unentschieden (X) oder Auswärtssieg (2). Ein richtiger Tipp bringt die angezeigten Punkte. Sie folgen der Quote, bis höchstens ${cap}.`,
    score: ({ exact, difference, winner }) =>
      `Das genaue Ergebnis bringt ${exact}, die richtige Tordifferenz ${difference} und die richtige Tendenz ${winner}. Ein Unentschieden mit falschem Ergebnis bringt ${winner}.`,
    extras: ({ through }) =>
      `Bei einem K.-o.-Spiel steht, welches Ergebnis zählt. Im Fußball zählen Verlängerung und Elfmeterschießen nicht. Wer das Weiterkommen richtig tippt, bekommt ${through} dazu.`,
    joker: "Der Joker ★ verdoppelt ein Spiel pro Spieltag.",
    ties: "Bei Punktgleichheit liegt vorn, wer mehr Spieltage gewonnen hat.",
    change: "Bis ein Spiel beginnt, können Sie Ihren Tipp ändern, und niemand sonst sieht ihn.",
  },
};
