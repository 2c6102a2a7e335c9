// Spanish, translated by a model.
import type { en } from "./en.ts";

export const es: typeof en = {
  firstLimit: {
    title: "Fija un límite de depósito",
    intro:
      "Decide cuánto quieres depositar como máximo. El límite se aplica de inmediato, y subirlo tarda 24 horas.",
    amount: "Límite de depósito",
    period: "Periodo",
    save: "Fijar el límite y depositar",
    decline: "Depositar sin límite",
  },
  net: (amount, since) => `Desde ${since}, tus depósitos menos tus retiradas suman ${amount}.`,
  review: "Revisa tu extracto y tus límites.",
  open: "Abrir mi cuenta",
  reviewed: "Ya los he revisado",
  limitsWait: (at) => `A partir de ${at} podrás confirmar los límites más altos que pediste.`,
  limitsDue: "Los límites más altos que pediste solo se aplican si los confirmas.",
  confirmLimits: "Confirmar límites más altos",
  keepLimits: "Mantener mis límites",
  longBreak: "Después de esa fecha continúa hasta que tú la termines.",
  endBreak: "Terminar mi autoexclusión",
  wantsToReturn: "Lo he pensado y quiero volver a apostar",
  lag: "Las retransmisiones en directo y los marcadores de esta página llevan retraso. Otras personas pueden saber más que tú.",
  rules: {
    bets: [
      "Cuándo vale una apuesta",
      "Una apuesta vale en cuanto tiene un número en Mis apuestas. Recibe la cuota que aceptaste, y no puedes retirarla. Podemos rechazar una apuesta o limitar su importe.",
    ],
    inPlay: [
      "Apuestas en directo",
      "Una apuesta en directo puede tener que esperar, y el cupón indica cuánto. Se rechaza si el mercado se detiene entretanto, o si la cuota cambia más de lo que aceptaste. La televisión, la radio y las emisiones por internet van con retraso, así que nosotros y otros clientes podemos conocer un gol antes que tú. Si se anula un gol o una tarjeta roja, podemos anular todas las apuestas y los cierres hechos con esa situación falsa, favorezcan a quien favorezcan. Hasta entonces siguen siendo válidos.",
    ],
    results: [
      "Resultados",
      "Una apuesta a un partido cubre el tiempo reglamentario con el añadido, salvo que su mercado indique otro periodo. Una línea cuenta desde el inicio del partido. Una apuesta ganada paga su importe por su cuota, redondeado hacia abajo. En un bote, la cuota es una estimación hasta el cierre.",
    ],
    lines: [
      "Líneas y empates",
      "Si el resultado cae justo en la línea, recuperas tu importe. Una línea de cuarto puede ganarse o perderse a medias. En un empate de posiciones, los empatados comparten los puestos restantes y el pago se divide en proporción.",
    ],
    voids: [
      "Apuestas anuladas",
      "Una apuesta anulada devuelve su importe. En un partido abandonado valen los mercados ya decididos, y los demás se anulan. Un partido aplazado cuenta como abandonado si no recibe un nuevo inicio en 48 horas. Una apuesta hecha tras el inicio real se anula, salvo que se hiciera como apuesta en directo.",
    ],
    runners: [
      "Participantes retirados",
      "Las apuestas a un participante retirado se anulan. De las ganancias de apuestas anteriores a los demás puede deducirse hasta un 90 %. Tu apuesta muestra cualquier deducción.",
    ],
    corrections: [
      "Errores",
      "Si un resultado era erróneo, liquidamos de nuevo y recuperamos lo pagado por error. Podemos anular una apuesta tardía, sustituir una con cuota errónea por otra con la cuota correcta y deshacer un cierre a un precio erróneo. Tu extracto muestra cada corrección.",
    ],
    breaks: [
      "Límites y autoexclusión",
      "En Cuenta puedes limitar tus depósitos, apuestas y pérdidas, hacer una pausa o autoexcluirte. No puedes terminar una pausa ni una autoexclusión antes de tiempo. Las apuestas abiertas siguen valiendo.",
    ],
  },
  multiples: (most) => [
    "Combinadas",
    `Una selección anulada cuenta con cuota 1. Las selecciones que dependen entre sí no pueden combinarse por separado. Tus combinadas abiertas pueden pagar en total ${most} como máximo.`,
  ],
  cashOut: (cut) => [
    "Cierre de apuesta",
    `Un cierre termina tu apuesta al precio mostrado, y no siempre se ofrece. Con cuotas fijas, el precio es el valor actual de la apuesta menos un ${cut}.`,
  ],
};
