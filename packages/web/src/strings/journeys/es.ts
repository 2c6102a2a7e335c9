// Spanish, translated by a model.
import type { en } from "./en.ts";

export const es: typeof en = {
  done: "hecho",
  start: {
    title: "Primeros pasos",
    steps: {
      signUp: "Registro",
      verify: "Identidad",
      limit: "Límite",
      deposit: "Depósito",
      bet: "Apuesta",
    },
    verify: "Debemos comprobar tu identidad antes de que puedas depositar, apostar o retirar.",
    declined: "No hemos podido verificar tu cuenta. Ponte en contacto con nosotros.",
    waits: "Nuestro equipo sabe que estás esperando. Esta página te avisará cuando esté listo.",
    byMail: "También recibirás un correo si tu cuenta tiene una dirección confirmada.",
    verified: "Tu cuenta está verificada.",
    limit: "Antes de tu primer depósito, decide cuánto quieres ingresar como máximo.",
    chooseLimit: "Elegir un límite",
    deposit: "Haz un depósito y podrás apostar en cuanto llegue el dinero.",
    addMoney: "Añadir dinero",
    depositWaits: (amount) => `Estamos esperando tus ${amount}. Podrás apostar en cuanto lleguen.`,
    howToPay: "Ver cómo pagar",
    bet: "Tu cuenta está lista. Pulsa una cuota para añadirla a tu boleto.",
    findMatch: "Buscar un partido",
    getVerified: "Verifícate para apostar",
  },
  withdrawal: {
    title: (amount) => `Retirada de ${amount}`,
    steps: {
      requested: "Solicitada",
      check: "Revisión",
      paid: "Pagada",
      returned: "Devuelta",
    },
    waits:
      "El dinero se ha apartado de tu saldo. Revisamos la solicitud y la pagamos; no tienes que hacer nada más.",
    paid: "Hemos enviado el dinero. Tu banco puede tardar un poco en mostrarlo.",
    returned:
      "No hemos podido pagarla, por el motivo que figura abajo. El dinero ha vuelto a tu saldo y puedes solicitarla de nuevo.",
  },
  exclusion: {
    title: "Qué pasa ahora",
    timeOut: "Pausa",
    selfExclusion: "Autoexclusión",
    steps: {
      stopped: "Apuestas bloqueadas",
      withdraw: "Tu dinero",
      openBets: "Apuestas abiertas",
      end: "Fin",
    },
    withdraw: (amount) => `Aún tienes ${amount} con nosotros. Abajo ves cuánto puedes retirar.`,
    openBets: (amount) =>
      `Tus apuestas abiertas de ${amount} se resuelven como siempre, y las ganancias van a tu saldo.`,
    ends: (at) => `Podrás apostar de nuevo el ${at}. Puedes ampliar el plazo abajo, pero no acortarlo.`,
    waitsForReturn: (at) =>
      `Las apuestas siguen bloqueadas después del ${at}, salvo que entonces pidas volver en esta página.`,
  },
};
