// The texts about news. They load with their pages.
import { inLanguage } from "./in-language.ts";

const en = {
  title: "Reminders and results",
  here: "On this device",
  byMail: "By email",
  topics: {
    reminder: "Remind me before each match day if I still have picks to make",
    result: "Send me the result of each round",
    overdue: "Notify me when a result is overdue",
  },
  noPush:
    "Push notifications are not available in this browser. On an iPhone, add this page to your Home Screen and open it from there.",
  noHttps: "This site cannot send notifications, because its address does not begin with https.",
  noAddress: "First confirm your email address on your account page.",
  stop: "Unsubscribe",
  stopped: "You have unsubscribed from reminder and result emails.",
};

const de: typeof en = {
  title: "Erinnerungen und Ergebnisse",
  here: "Auf diesem Gerät",
  byMail: "Per Mail",
  topics: {
    reminder: "Vor jedem Tag erinnern, an dem mein Tipp für ein Spiel fehlt",
    result: "Das Ergebnis jedes Spieltags senden",
    overdue: "Melden, wenn ein Ergebnis überfällig ist",
  },
  noPush:
    "Dieser Browser empfängt hier keine Nachrichten. Fügen Sie die Seite auf dem iPhone zuerst zum Home-Bildschirm hinzu, und öffnen Sie sie dort.",
  noHttps: "Diese Seite kann keine Nachrichten senden, weil ihre Adresse nicht mit https beginnt.",
  noAddress: "Bestätigen Sie zuerst eine Mailadresse in Ihrem Konto.",
  stop: "Diese Mails abbestellen",
  stopped: "Sie erhalten keine Erinnerungen und Ergebnisse mehr per Mail.",
};

const es: typeof en = {
  title: "Recordatorios y resultados",
  here: "En este dispositivo",
  byMail: "Por correo",
  topics: {
    reminder: "Avísame antes de cada día en que falte mi pronóstico para un partido",
    result: "Envíame el resultado de cada jornada",
    overdue: "Avísame cuando falte un resultado",
  },
  noPush:
    "Este navegador no recibe mensajes aquí. En un iPhone, añade primero la página a la pantalla de inicio y ábrela desde allí.",
  noHttps: "Este sitio no puede enviar mensajes, porque su dirección no empieza por https.",
  noAddress: "Confirma primero una dirección de correo en tu cuenta.",
  stop: "Dejar de recibir estos correos",
  stopped: "Ya no recibirás recordatorios ni resultados por correo.",
};

const it: typeof en = {
  title: "Promemoria e risultati",
  here: "Su questo dispositivo",
  byMail: "Per mail",
  topics: {
    reminder: "Avvisami prima di ogni giorno in cui manca un mio pronostico",
    result: "Mandami il risultato di ogni giornata",
    overdue: "Avvisami quando manca un risultato",
  },
  noPush:
    "Questo browser qui non riceve messaggi. Su un iPhone, aggiungi prima la pagina alla schermata Home e aprila da lì.",
  noHttps: "Questo sito non può inviare messaggi, perché il suo indirizzo non inizia con https.",
  noAddress: "Conferma prima un indirizzo mail nel tuo conto.",
  stop: "Non ricevere più queste mail",
  stopped: "Non riceverai più promemoria o risultati per mail.",
};

export const newsWords = inLanguage({ en, de, es, it });
