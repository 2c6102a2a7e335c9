// German, translated by a model.
import type { en } from "./en.ts";

export const de: typeof en = {
  payments: {
    title: "Zahlungen",
    kinds: { deposit: "Einzahlung", withdrawal: "Auszahlung", chargeback: "Rückbuchung" },
    states: { requested: "Wartet", confirmed: "Erledigt", failed: "Fehlgeschlagen", cancelled: "Storniert" },
    number: (id) => `Nr. ${id}`,
    depositWaits: (amount) => `Ihre Einzahlung von ${amount} zählt, sobald das Geld eingegangen ist.`,
    withdrawalWaits: (amount) => `Ihre Auszahlung von ${amount} wartet auf die Überweisung.`,
    pay: "Jetzt bezahlen",
    cancel: "Stornieren",
  },
  review: {
    badge: "Wird geprüft",
    note: "Wir prüfen diese Auszahlung, bevor wir sie überweisen. Das ist bei Gewinnen üblich.",
  },
  howToPay: {
    title: (amount) => `So zahlen Sie ${amount} ein`,
    reference: "Geben Sie diesen Verwendungszweck an:",
    copy: "Verwendungszweck kopieren",
    copied: "Der Verwendungszweck wurde kopiert.",
    notCopied: "Das Kopieren ist fehlgeschlagen. Markieren Sie den Text.",
    notSetUp:
      "Diese Seite hat noch keinen Zahlungsweg eingerichtet. Fragen Sie den Betreiber, bevor Sie Geld senden.",
  },
  withdraw: {
    most: (amount) => `Sie können sich bis zu ${amount} auszahlen lassen.`,
    goesTo: "Das Geld geht an:",
    byProvider: "Das Geld geht auf Ihr Konto bei unserem Zahlungsdienstleister.",
    where: "Wohin soll das Geld gehen?",
    whereHint: "Name des Kontoinhabers und IBAN oder Kontonummer.",
    change: "Anderes Konto verwenden",
    password: "Ihr Passwort",
    check: "Prüfen, wohin das Geld geht",
    unsentOnly: "Eine Änderung gilt nur für Auszahlungen, deren Überweisung wir noch nicht begonnen haben.",
    save: "Speichern",
    signInAgain: "Um das Konto zu ändern, melden Sie sich bitte ab und wieder an.",
    doubtfulIban: "Das könnte eine IBAN mit Tippfehler sein. Bitte prüfen Sie sie.",
    pressAgain:
      "Die Angabe ist gespeichert. Korrigieren Sie sie, oder bestätigen Sie erneut, wenn sie stimmt.",
    wrongIban: "In dieser IBAN ist ein Zeichen falsch, zu viel oder zu wenig. Bitte prüfen Sie sie.",
    inTwo: (free, rest) =>
      `In zwei Auszahlungen aufteilen, damit ${free} nicht warten müssen, während wir die übrigen ${rest} prüfen.`,
    restFailed: (amount) => `Bei der zweiten Auszahlung über ${amount} gab es ein Problem.`,
    final:
      "Der Betrag wird sofort von Ihrem Guthaben abgezogen, und Sie können die Auszahlung nicht stornieren.",
    finalUnlessChecked:
      "Der Betrag wird sofort von Ihrem Guthaben abgezogen. Stornieren können Sie nur, falls wir ihn zur Prüfung zurückhalten.",
  },
  seasonRows: { start: "Neue Saison", offset: "Ausgleich für eine frühere Saison" },
  rows: {
    credit: "Gutschrift",
    creditReversed: "Gutschrift storniert",
    chargeback: "Rückbuchung",
    returned: "Auszahlung zurück",
    allowance: "Spielgeld aufgefüllt",
  },
  allowance: {
    rule: (amount, days) =>
      `Einmal ${days === 1 ? "am Tag" : `in ${days} Tagen`} können Sie Ihr Spielgeld auf ${amount} auffüllen. Offene Wetten zählen mit.`,
    claim: (amount) => `${amount} gutschreiben`,
    claimed: (amount) => `${amount} gutgeschrieben.`,
    next: (time) => `Das geht wieder ab ${time}.`,
  },
  table: {
    title: "Tabelle",
    period: "Zeitraum",
    periods: { week: "Diese Woche", month: "Dieser Monat", all: "Gesamt" },
    columns: { rank: "Platz", member: "Mitglied", bets: "Wetten", staked: "Einsatz", result: "Ergebnis" },
    you: "Sie",
    member: (id) => `Mitglied ${id}`,
    nobody: "In diesem Zeitraum wurde keine Wette entschieden.",
    howTitle: "So wird gezählt",
    how: "Das Ergebnis ist die Auszahlung entschiedener Wetten abzüglich ihrer Einsätze. Geschenke und stornierte Wetten zählen nicht. Gleiche Ergebnisse teilen sich einen Platz. Die Woche endet am Sonntag um Mitternacht UTC.",
  },
};
