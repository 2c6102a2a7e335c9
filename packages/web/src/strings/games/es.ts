// Spanish, translated by a model.
import type { en } from "./en.ts";

export const es: typeof en = {
  idea: "Haz una pregunta. Apuesta. Mira cómo se mueven las cuotas.",
  steps: [
    { title: "El administrador abre un juego", text: "Sirve cualquier pregunta con dos o más respuestas." },
    {
      title: "La gente apuesta dinero ficticio",
      text: "Cada apuesta mueve las cuotas, para todos a la vez.",
    },
    { title: "Los ganadores cobran", text: "Cada apuesta aceptada cuenta, exactamente una vez." },
  ],
  none: "No hay juegos abiertos. Los nuevos aparecen aquí al instante.",
  password: "El terminal mostró el nombre y la contraseña del administrador en el primer arranque.",
  lostPassword: "¿Los has perdido? Ejecuta allí:",
  inCheckout: "en el código fuente:",
  signIn: "Entra para abrir un juego",
  chance: "probabilidad",
  staked: (amount: string) => `${amount} apostados`,
  allAnswers: (count: number) => `Las ${count} respuestas`,
  noMoves: "La primera apuesta moverá estas cuotas.",
  drawIgnoresStakes: "Las apuestas mueven las cuotas y el gráfico, pero no las probabilidades del sorteo.",
  drawnByHouse: "La casa sorteó este resultado según las probabilidades iniciales.",
  ofPool: "del bote",
  howDecided: "Cómo se decide este juego",
  added: (time: string) => `Añadido ${time}:`,
  latestStakes: "Últimos importes apostados",
  bets: (count: number): string => (count === 1 ? "1 apuesta" : `${count} apuestas`),
  stakeAt: (stake: string, odds: string) => `${stake} a ${odds}`,
  won: (amount) => `Has ganado ${amount}`,
  lost: (amount) => `Has perdido ${amount}`,
  even: "Has recuperado tu apuesta",
  noBet: "No apostaste en este juego",
  stakeAndReturns: (stake: string, paid: string) => `Importe ${stake} · Cobrado ${paid}`,
};
