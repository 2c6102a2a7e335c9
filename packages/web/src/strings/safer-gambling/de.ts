// German, translated by a model.
import type { en } from "./en.ts";

export const de: typeof en = {
  firstLimit: {
    title: "Einzahlungslimit festlegen",
    intro:
      "Legen Sie fest, wie viel Sie höchstens einzahlen möchten. Das Limit gilt sofort, eine Erhöhung dauert 24 Stunden.",
    amount: "Einzahlungslimit",
    period: "Zeitraum",
    save: "Limit setzen und einzahlen",
    decline: "Ohne Limit einzahlen",
  },
  net: (amount, since) => `Seit ${since} ergeben Ihre Einzahlungen abzüglich Ihrer Auszahlungen ${amount}.`,
  review: "Bitte sehen Sie sich Ihren Kontoauszug und Ihre Limits an.",
  open: "Mein Konto öffnen",
  reviewed: "Ich habe sie angesehen",
  limitsWait: (at) => `Ab ${at} können Sie die gewünschten höheren Limits bestätigen.`,
  limitsDue: "Die gewünschten höheren Limits gelten nur, wenn Sie sie bestätigen.",
  confirmLimits: "Höhere Limits bestätigen",
  keepLimits: "Meine Limits behalten",
  longBreak: "Danach läuft sie weiter, bis Sie sie selbst beenden.",
  endBreak: "Meine Selbstsperre beenden",
  wantsToReturn: "Ich habe es mir überlegt und möchte wieder wetten",
  lag: "Live-Übertragungen und die Spielstände auf dieser Seite sind verzögert. Andere wissen vielleicht mehr als Sie.",
  rules: {
    bets: [
      "Wann eine Wette gilt",
      "Eine Wette gilt, sobald sie unter Meine Wetten eine Nummer hat. Sie erhält die Quote, die Sie akzeptiert haben, und lässt sich nicht zurücknehmen. Wir können eine Wette ablehnen oder ihren Einsatz begrenzen.",
    ],
    inPlay: [
      "Livewetten",
      "Eine Livewette muss unter Umständen warten; der Wettschein zeigt, wie lange. Sie wird abgelehnt, wenn der Markt inzwischen stoppt oder sich die Quote stärker ändert, als Sie akzeptiert haben. Fernsehen, Radio und Streams zeigen ein Spiel verspätet. Wir und andere Kunden können daher vor Ihnen von einem Tor wissen. Wird ein Tor oder eine Rote Karte zurückgenommen, können wir alle Wetten und Cash-outs zum falschen Spielstand stornieren, gleich wem sie nützen. Bis dahin bleiben sie gültig.",
    ],
    results: [
      "Ergebnisse",
      "Eine Wette auf ein Spiel gilt für die reguläre Spielzeit samt Nachspielzeit, sofern der Markt keinen anderen Abschnitt nennt. Eine Linie zählt ab Spielbeginn. Eine gewonnene Wette zahlt Einsatz mal Quote, abgerundet. In einem Pool ist die Quote bis zum Wettschluss eine Schätzung.",
    ],
    lines: [
      "Linien und totes Rennen",
      "Liegt das Ergebnis genau auf der Linie, erhalten Sie den Einsatz zurück. Eine Viertellinie kann halb gewonnen oder halb verloren sein. Bei einem toten Rennen teilen sich die Gleichplatzierten die übrigen Plätze, und die Auszahlung wird entsprechend geteilt.",
    ],
    voids: [
      "Stornierte Wetten",
      "Bei einer stornierten Wette erhalten Sie den Einsatz zurück. Bei einem Spielabbruch bleiben bereits entschiedene Märkte gültig, die anderen werden storniert. Ein verschobenes Spiel gilt als abgebrochen, wenn es binnen 48 Stunden keinen neuen Termin erhält. Eine Wette nach dem tatsächlichen Beginn wird storniert, außer sie wurde als Livewette platziert.",
    ],
    runners: [
      "Nichtstarter",
      "Wetten auf einen Nichtstarter werden storniert. Von den Gewinnen früherer Wetten auf die anderen Starter können bis zu 90 % abgezogen werden. Ihre Wette zeigt jeden Abzug.",
    ],
    corrections: [
      "Fehler",
      "War ein Ergebnis falsch, rechnen wir neu ab und buchen irrtümliche Zahlungen zurück. Wir können eine verspätete Wette stornieren, eine Wette zu falscher Quote durch eine zur richtigen ersetzen und einen Cash-out zu falschem Preis rückgängig machen. Ihr Kontoauszug zeigt jede Korrektur.",
    ],
    breaks: [
      "Limits und Selbstsperre",
      "Unter Konto können Sie Einzahlungen, Einsätze und Verluste begrenzen, pausieren oder sich selbst sperren. Spielpause und Selbstsperre können Sie nicht vorzeitig beenden. Offene Wetten bleiben gültig.",
    ],
  },
  multiples: (most) => [
    "Kombiwetten",
    `Ein stornierter Tipp zählt mit der Quote 1. Voneinander abhängige Tipps lassen sich nicht einzeln kombinieren. Ihre offenen Kombiwetten können zusammen höchstens ${most} auszahlen.`,
  ],
  cashOut: (cut) => [
    "Cash-out",
    `Ein Cash-out beendet Ihre Wette zum gezeigten Preis und wird nicht immer angeboten. Bei festen Quoten ist der Preis der aktuelle Wert der Wette abzüglich ${cut}.`,
  ],
};
