// Italian, translated by a model.
import type { en } from "./en.ts";

export const it: typeof en = {
  payments: {
    title: "Pagamenti",
    kinds: { deposit: "Deposito", withdrawal: "Prelievo", chargeback: "Storno" },
    states: { requested: "In attesa", confirmed: "Eseguito", failed: "Non riuscito", cancelled: "Annullato" },
    number: (id) => `n. ${id}`,
    depositWaits: (amount) => `Il tuo deposito di ${amount} conterà quando il denaro sarà arrivato.`,
    withdrawalWaits: (amount) => `Il tuo prelievo di ${amount} è in attesa di pagamento.`,
    pay: "Paga ora",
    cancel: "Annulla",
  },
  review: {
    badge: "In verifica",
    note: "Stiamo verificando questo prelievo prima di pagarlo. È la prassi per le vincite.",
  },
  howToPay: {
    title: (amount) => `Come pagare ${amount}`,
    reference: "Indica questa causale nel pagamento:",
    copy: "Copia la causale",
    copied: "Causale copiata.",
    notCopied: "Impossibile copiare la causale. Selezionala.",
    notSetUp:
      "Questo sito non ha ancora impostato un metodo di pagamento. Chiedi al suo staff prima di inviare denaro.",
  },
  withdraw: {
    most: (amount) => `Puoi prelevare fino a ${amount}.`,
    goesTo: "Il denaro va a:",
    byProvider: "Il denaro va sul tuo conto presso il nostro fornitore di pagamenti.",
    where: "Dove dobbiamo inviare il denaro?",
    whereHint: "Il nome dell'intestatario e l'IBAN o il numero di conto.",
    change: "Usa un altro conto",
    password: "La tua password",
    check: "Controlla dove va il denaro",
    unsentOnly: "La modifica vale solo per i prelievi che non abbiamo ancora iniziato a pagare.",
    save: "Salva",
    signInAgain: "Per cambiare il conto, esci e accedi di nuovo.",
    doubtfulIban: "Potrebbe essere un IBAN digitato male. Controllalo.",
    pressAgain: "È stato salvato. Correggilo, o premi di nuovo se è giusto.",
    wrongIban: "In questo IBAN un carattere è sbagliato, in più o in meno. Controllalo.",
    inTwo: (free, rest) =>
      `Fai due prelievi, così ${free} non aspettano mentre verifichiamo gli altri ${rest}.`,
    restFailed: (amount) => `C'è stato un problema con il secondo prelievo, di ${amount}.`,
    final: "L'importo lascia subito il tuo saldo e non puoi annullare il prelievo.",
    finalUnlessChecked:
      "L'importo lascia subito il tuo saldo. Puoi annullare solo se lo tratteniamo per una verifica.",
  },
  seasonRows: { start: "Nuova stagione", offset: "Compensazione di una stagione passata" },
  rows: {
    credit: "Accredito",
    creditReversed: "Accredito annullato",
    chargeback: "Storno",
    returned: "Prelievo restituito",
    allowance: "Ricarica",
  },
  allowance: {
    rule: (amount, days) =>
      `Una volta ${days === 1 ? "al giorno" : `ogni ${days} giorni`} puoi ricaricare il denaro virtuale fino a ${amount}. Le scommesse aperte contano.`,
    claim: (amount) => `Aggiungi ${amount}`,
    claimed: (amount) => `Aggiunti ${amount}.`,
    next: (time) => `Potrai rifarlo a partire da: ${time}.`,
  },
  table: {
    title: "Classifica",
    period: "Periodo",
    periods: { week: "Questa settimana", month: "Questo mese", all: "Sempre" },
    columns: {
      rank: "Posizione",
      member: "Membro",
      bets: "Scommesse",
      staked: "Puntato",
      result: "Risultato",
    },
    you: "Tu",
    member: (id) => `Membro ${id}`,
    nobody: "In questo periodo non è stata decisa alcuna scommessa.",
    howTitle: "Come si conta",
    how: "Il risultato è quanto hanno pagato le scommesse decise, meno le puntate. Regali e scommesse annullate non contano. A pari risultato la posizione è la stessa. La settimana finisce domenica a mezzanotte UTC.",
  },
};
