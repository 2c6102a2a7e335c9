// Italian, translated by a model.
import type { en } from "./en.ts";

export const it: typeof en = {
  done: "fatto",
  start: {
    title: "Primi passi",
    steps: {
      signUp: "Conto",
      verify: "Identità",
      limit: "Limite",
      deposit: "Deposito",
      bet: "Giocata",
    },
    verify: "Dobbiamo controllare la tua identità prima che tu possa depositare, scommettere o prelevare.",
    declined: "Non abbiamo potuto verificare il tuo conto. Contattaci.",
    waits: "Il nostro staff sa che stai aspettando. Questa pagina ti avviserà a controllo concluso.",
    byMail: "Riceverai anche un'e-mail se il tuo conto ha un indirizzo confermato.",
    verified: "Il tuo conto è verificato.",
    limit: "Prima del primo deposito, decidi quanto vuoi versare al massimo.",
    chooseLimit: "Scegli un limite",
    deposit: "Fai un deposito: potrai scommettere appena arriva il denaro.",
    addMoney: "Aggiungi denaro",
    depositWaits: (amount) => `Stiamo aspettando i tuoi ${amount}. Potrai scommettere appena arrivano.`,
    howToPay: "Vedi come pagare",
    bet: "Il tuo conto è pronto. Premi una quota per aggiungerla alla schedina.",
    findMatch: "Trova una partita",
    getVerified: "Verifica il conto per giocare",
  },
  withdrawal: {
    title: (amount) => `Prelievo di ${amount}`,
    steps: {
      requested: "Richiesto",
      check: "Controllo",
      paid: "Pagato",
      returned: "Restituito",
    },
    waits:
      "Il denaro è stato accantonato dal tuo saldo. Controlliamo la richiesta e poi paghiamo: non devi fare altro.",
    paid: "Abbiamo inviato il denaro. La tua banca potrebbe impiegare un po' a mostrarlo.",
    returned:
      "Non abbiamo potuto pagarlo, per il motivo indicato sotto. Il denaro è tornato nel saldo e puoi richiederlo di nuovo.",
  },
  exclusion: {
    title: "Che cosa succede ora",
    timeOut: "Pausa",
    selfExclusion: "Autoesclusione",
    steps: {
      stopped: "Gioco bloccato",
      withdraw: "Il tuo denaro",
      openBets: "Giocate aperte",
      end: "Fine",
    },
    withdraw: (amount) => `Hai ancora ${amount} da noi. Qui sotto vedi quanto puoi prelevare.`,
    openBets: (amount) =>
      `Le tue scommesse aperte di ${amount} vengono liquidate come sempre, e le vincite vanno nel saldo.`,
    ends: (at) =>
      `Potrai scommettere di nuovo il ${at}. Puoi prolungare il periodo qui sotto, ma non accorciarlo.`,
    waitsForReturn: (at) =>
      `Il gioco resta bloccato anche dopo il ${at}, a meno che tu non chieda di tornare in questa pagina.`,
  },
};
