import type { en } from "./en.ts";

export const de: typeof en = {
  kinds: {
    bet: "Wette",
    cashOut: "Cash-out",
    deposit: "Einzahlung",
    withdrawal: "Auszahlung",
    payment: "Stornierung einer Zahlung",
    pick: "Tipp",
    limits: "Ihre Limits",
    topUp: "Aufladung",
    password: "Neues Passwort",
    account: "Änderung an Ihrem Konto",
  },
  retrying: "Der Server hat nicht geantwortet. Wir versuchen es weiter.",
  stop: "Nicht weiter versuchen",
  unknown: "Wir wissen noch nicht, ob dies ausgeführt wurde.",
  checking: "Wir prüfen es weiter.",
  canResend: "Auch wenn Sie es erneut senden, zählt es nur einmal.",
  resend: "Erneut senden",
  checkFirst: "Sehen Sie nach, bevor Sie es erneut versuchen.",
  statement: "Kontoauszug ansehen",
  passwordUnknown:
    "Ihr Passwort wurde möglicherweise geändert. Falls Sie abgemeldet werden, versuchen Sie zuerst das neue.",
  codesUnknown: "Ihre alten Wiederherstellungscodes gelten möglicherweise nicht mehr. Erstellen Sie neue.",
  done: "Dies wurde ausgeführt.",
  requested: "Ihre Anfrage ist eingegangen. Den Stand sehen Sie in Ihrem Konto.",
  dismissDone: (count: number) => `Die ${count} ausgeführten schließen`,
  refused: "Dies wurde nicht ausgeführt.",
  reasons: {
    cancelled: "Sie haben vor dem Senden abgebrochen.",
    unauthenticated: "Ihre Sitzung war beendet.",
    betting_closed: "Die Wettannahme war unterbrochen oder geschlossen.",
    insufficient_balance: "Ihr Guthaben reichte nicht aus.",
    limit_reached: "Es hätte eines Ihrer Limits überschritten.",
    stake_above_cap: "Der Einsatz lag über dem Höchsteinsatz.",
    pick_too_late: "Zu spät. Das Spiel hatte begonnen, als Ihre Änderung ankam.",
    picks_not_open: "Dieses Spiel nimmt zurzeit keine Tipps an.",
    joker_locked: "Zu spät. Ihr Joker bleibt auf einem Spiel, das begonnen hat.",
    pick_replaced: "Sie haben dies inzwischen woanders geändert, und diese Änderung gilt.",
  },
  second: {
    title: "Ein zweites Mal ausführen?",
    intro: "Sie haben bereits eine ähnliche Anfrage gesendet:",
    confirm: "Als zweite Anfrage senden",
    back: "Zurück",
  },
  session: {
    ended: "Ihre Sitzung ist beendet. Bitte melden Sie sich erneut an.",
    refused: "Ihre letzte Anfrage wurde nicht ausgeführt. Melden Sie sich an, um zu sehen, welche.",
    unknown:
      "Wir wissen noch nicht, ob Ihre letzte Anfrage ausgeführt wurde. Melden Sie sich an, um es zu erfahren.",
    done: "Ihre letzte Anfrage wurde ausgeführt. Melden Sie sich an, um sie zu sehen.",
    here: "Diese Seite ist gesperrt, aber der Server hat Ihre Abmeldung nicht bestätigt.",
    everywhere:
      "Die Abmeldung auf allen Geräten wurde nicht bestätigt. Ihre anderen Geräte sind möglicherweise noch angemeldet.",
    failedAgain:
      "Das hat nicht geklappt. Prüfen Sie Ihre Verbindung, oder melden Sie sich an und versuchen Sie es erneut.",
    signedOut: "Sie sind abgemeldet.",
  },
};
