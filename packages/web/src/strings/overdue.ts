// The texts about results that are missing. They load with their part.
import { inLanguage } from "./in-language.ts";

const en = {
  missing: (count: number) => (count === 1 ? "1 result is missing" : `${count} results are missing`),
  hint: "Know the result? Submit it here. It will count once the organiser has confirmed it.",
  goalsOf: (team: string) => `${team} score`,
  halfTime: "Half-time score (optional)",
  halfTimeOf: (team: string) => `${team} at half-time`,
  whoWon: "Who won?",
  drawn: "Draw or tie",
  regularTime: "Enter the score excluding extra time.",
  through: "Who went through?",
  propose: "Submit result",
  proposedBy: (names: string) => `submitted by ${names}`,
  sent: "Thank you. The organiser will check your result.",
  tooLate: "This match already has a result.",
};

const de: typeof en = {
  missing: (count) => (count === 1 ? "1 Ergebnis fehlt" : `${count} Ergebnisse fehlen`),
  hint: "Wenn Sie ein Ergebnis kennen, schlagen Sie es vor. Es zählt, sobald die Spielleitung es bestätigt.",
  goalsOf: (team) => `Ergebnis von ${team}`,
  halfTime: "Zur Halbzeit, falls bekannt",
  halfTimeOf: (team) => `${team} zur Halbzeit`,
  whoWon: "Wer hat gewonnen?",
  drawn: "Niemand: unentschieden",
  regularTime: "Geben Sie das Ergebnis ohne Verlängerung an.",
  through: "Wer ist weitergekommen?",
  propose: "Ergebnis vorschlagen",
  proposedBy: (names) => `vorgeschlagen von ${names}`,
  sent: "Danke. Die Spielleitung prüft Ihr Ergebnis.",
  tooLate: "Diesem Spiel fehlt kein Ergebnis mehr.",
};

const es: typeof en = {
  missing: (count) => (count === 1 ? "Falta 1 resultado" : `Faltan ${count} resultados`),
  hint: "Si conoces un resultado, proponlo. Contará cuando la organización lo confirme.",
  goalsOf: (team) => `Marcador de ${team}`,
  halfTime: "Al descanso, si lo sabes",
  halfTimeOf: (team) => `${team} al descanso`,
  whoWon: "¿Quién ganó?",
  drawn: "Nadie: empate",
  regularTime: "Indica el resultado sin la prórroga.",
  through: "¿Quién se clasificó?",
  propose: "Proponer el resultado",
  proposedBy: (names) => `propuesto por ${names}`,
  sent: "Gracias. La organización revisará tu resultado.",
  tooLate: "A este partido ya no le falta el resultado.",
};

const it: typeof en = {
  missing: (count) => (count === 1 ? "Manca 1 risultato" : `Mancano ${count} risultati`),
  hint: "Se conosci un risultato, proponilo. Varrà quando chi organizza lo avrà confermato.",
  goalsOf: (team) => `Punteggio di ${team}`,
  halfTime: "All'intervallo, se lo sai",
  halfTimeOf: (team) => `${team} all'intervallo`,
  whoWon: "Chi ha vinto?",
  drawn: "Nessuno: pareggio",
  regularTime: "Indica il risultato senza i supplementari.",
  through: "Chi ha passato il turno?",
  propose: "Proponi il risultato",
  proposedBy: (names) => `proposto da ${names}`,
  sent: "Grazie. Chi organizza controllerà il tuo risultato.",
  tooLate: "A questa partita non manca più il risultato.",
};

export const overdueWords = inLanguage({ en, de, es, it });
