// Italian, translated by a model.
import type { en } from "./en.ts";

export const it: typeof en = {
  firstLimit: {
    title: "Imposta un limite di deposito",
    intro: "Decidi quanto vuoi depositare al massimo. Il limite vale subito, e per alzarlo servono 24 ore.",
    amount: "Limite di deposito",
    period: "Periodo",
    save: "Imposta il limite e deposita",
    decline: "Deposita senza limite",
  },
  net: (amount, since) => `Dal ${since}, i tuoi depositi meno i tuoi prelievi ammontano a ${amount}.`,
  review: "Controlla il tuo estratto conto e i tuoi limiti.",
  open: "Apri il mio conto",
  reviewed: "Li ho controllati",
  limitsWait: (at) => `Dal ${at} potrai confermare i limiti più alti che hai chiesto.`,
  limitsDue: "I limiti più alti che hai chiesto valgono solo se li confermi.",
  confirmLimits: "Conferma i limiti più alti",
  keepLimits: "Mantieni i miei limiti",
  longBreak: "Dopo quella data continua finché non la termini tu.",
  endBreak: "Termina la mia autoesclusione",
  wantsToReturn: "Ci ho pensato e voglio tornare a scommettere",
  lag: "Le dirette e i punteggi di questa pagina sono in ritardo. Altri potrebbero saperne più di te.",
  rules: {
    bets: [
      "Quando vale una scommessa",
      "Una scommessa vale appena ha un numero tra le tue scommesse. Riceve la quota che hai accettato, e non puoi ritirarla. Possiamo rifiutare una scommessa o limitarne la puntata.",
    ],
    inPlay: [
      "Scommesse live",
      "Una scommessa live può dover attendere, e la schedina indica per quanto. Viene rifiutata se nel frattempo il mercato si ferma, o se la quota cambia più di quanto hai accettato. Televisione, radio e streaming mostrano la partita in ritardo, quindi noi e altri clienti possiamo sapere di un gol prima di te. Se un gol o un'espulsione vengono revocati, possiamo annullare tutte le scommesse e i cash-out quotati su quella situazione, chiunque favoriscano. Fino ad allora restano validi.",
    ],
    results: [
      "Risultati",
      "Una scommessa su una partita copre i tempi regolamentari con il recupero, salvo che il mercato indichi un altro periodo. Una linea conta dall'inizio della partita. Una scommessa vinta paga la puntata per la quota, arrotondata per difetto. Al totalizzatore la quota è una stima fino alla chiusura.",
    ],
    lines: [
      "Linee e pari merito",
      "Se il risultato cade esattamente sulla linea, la puntata ti viene restituita. Una linea a quarti può essere vinta o persa a metà. In caso di pari merito, chi è alla pari condivide i posti rimasti e la vincita viene divisa in proporzione.",
    ],
    voids: [
      "Scommesse annullate",
      "Una scommessa annullata restituisce la puntata. In una partita interrotta valgono i mercati già decisi, e gli altri sono annullati. Una partita rinviata conta come interrotta se non riceve un nuovo orario entro 48 ore. Una scommessa fatta dopo l'inizio effettivo è annullata, salvo che sia stata fatta come scommessa live.",
    ],
    runners: [
      "Non partenti",
      "Le scommesse su un partecipante ritirato sono annullate. Dalle vincite delle scommesse precedenti sugli altri può essere detratto fino al 90 %. La tua scommessa mostra ogni detrazione.",
    ],
    corrections: [
      "Errori",
      "Se un risultato era errato, refertiamo di nuovo e riprendiamo quanto pagato per errore. Possiamo annullare una scommessa tardiva, sostituirne una a quota errata con una alla quota giusta e revocare un cash-out a un prezzo errato. Il tuo estratto conto mostra ogni correzione.",
    ],
    breaks: [
      "Limiti e autoesclusione",
      "In Conto puoi limitare depositi, puntate e perdite, fare una pausa o autoescluderti. Non puoi terminare una pausa o un'autoesclusione in anticipo. Le scommesse aperte restano valide.",
    ],
  },
  multiples: (most) => [
    "Multiple",
    `Una selezione annullata conta con quota 1. Le selezioni che dipendono l'una dall'altra non si possono combinare separatamente. Le tue multiple aperte possono pagare in tutto al massimo ${most}.`,
  ],
  cashOut: (cut) => [
    "Cash-out",
    `Un cash-out chiude la scommessa al prezzo mostrato, e non è sempre offerto. A quota fissa, il prezzo è il valore attuale della scommessa meno il ${cut}.`,
  ],
};
