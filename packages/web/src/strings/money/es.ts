// Spanish, translated by a model.
import type { en } from "./en.ts";

export const es: typeof en = {
  payments: {
    title: "Pagos",
    kinds: { deposit: "Depósito", withdrawal: "Retirada", chargeback: "Contracargo" },
    states: { requested: "Pendiente", confirmed: "Completado", failed: "Fallido", cancelled: "Cancelado" },
    number: (id) => `n.º ${id}`,
    depositWaits: (amount) => `Tu depósito de ${amount} contará cuando llegue el dinero.`,
    withdrawalWaits: (amount) => `Tu retirada de ${amount} está pendiente de pago.`,
    pay: "Pagar ahora",
    cancel: "Cancelar",
  },
  review: {
    badge: "En revisión",
    note: "Estamos revisando esta retirada antes de pagarla. Es habitual con las ganancias.",
  },
  howToPay: {
    title: (amount) => `Cómo pagar ${amount}`,
    reference: "Indica esta referencia en tu pago:",
    copy: "Copiar referencia",
    copied: "Referencia copiada.",
    notCopied: "No se ha podido copiar la referencia. Selecciónala.",
    notSetUp:
      "Este sitio aún no ha configurado una forma de pago. Pregunta a su personal antes de enviar dinero.",
  },
  withdraw: {
    most: (amount) => `Puedes retirar hasta ${amount}.`,
    goesTo: "El dinero se envía a:",
    byProvider: "El dinero se envía a tu cuenta en nuestro proveedor de pagos.",
    where: "¿Adónde enviamos el dinero?",
    whereHint: "El nombre del titular y el IBAN o número de cuenta.",
    change: "Usar otra cuenta",
    password: "Tu contraseña",
    check: "Comprobar adónde va el dinero",
    unsentOnly: "El cambio solo se aplica a las retiradas que aún no hemos empezado a pagar.",
    save: "Guardar",
    signInAgain: "Para cambiar la cuenta, cierra la sesión y vuelve a entrar.",
    doubtfulIban: "Puede ser un IBAN mal escrito. Compruébalo.",
    pressAgain: "Se ha guardado. Corrígelo, o pulsa de nuevo si es correcto.",
    wrongIban: "En este IBAN hay un carácter erróneo, de más o de menos. Compruébalo.",
    inTwo: (free, rest) =>
      `Hacer dos retiradas, para que ${free} no esperen mientras revisamos los otros ${rest}.`,
    restFailed: (amount) => `Hubo un problema con la segunda retirada, de ${amount}.`,
    final: "El importe sale de tu saldo de inmediato, y no puedes cancelar la retirada.",
    finalUnlessChecked:
      "El importe sale de tu saldo de inmediato. Solo puedes cancelar si lo retenemos para revisarlo.",
  },
  seasonRows: { start: "Temporada nueva", offset: "Compensación de una temporada anterior" },
  rows: {
    credit: "Abono",
    creditReversed: "Abono anulado",
    chargeback: "Contracargo",
    returned: "Retirada devuelta",
    allowance: "Recarga",
  },
  allowance: {
    rule: (amount, days) =>
      `Una vez ${days === 1 ? "al día" : `cada ${days} días`} puedes recargar tu dinero ficticio hasta ${amount}. Las apuestas abiertas cuentan.`,
    claim: (amount) => `Añadir ${amount}`,
    claimed: (amount) => `Se han añadido ${amount}.`,
    next: (time) => `Podrás repetirlo a partir de: ${time}.`,
  },
  table: {
    title: "Clasificación",
    period: "Periodo",
    periods: { week: "Esta semana", month: "Este mes", all: "Total" },
    columns: { rank: "Puesto", member: "Miembro", bets: "Apuestas", staked: "Apostado", result: "Resultado" },
    you: "Tú",
    member: (id) => `Miembro ${id}`,
    nobody: "No se ha resuelto ninguna apuesta en este periodo.",
    howTitle: "Cómo se cuenta",
    how: "El resultado es lo que pagaron las apuestas resueltas, menos lo apostado. No cuentan los regalos ni las apuestas anuladas. Los resultados iguales comparten puesto. La semana termina el domingo a medianoche UTC.",
  },
};
