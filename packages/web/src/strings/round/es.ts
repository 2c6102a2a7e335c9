// Spanish, translated by a model.
import type { en } from "./en.ts";

export const es: typeof en = {
  points: (points) => `${points} pt`,
  pointsShort: "Pts",
  pointsTitle: "Puntos",
  right: "Aciertos",
  saved: (count, all) => `Guardados: ${count} de ${all}`,
  missing: (count) => `${count} por elegir`,
  allPicked: "todo elegido",
  saving: "guardando …",
  notSaved: "Sin guardar",
  stuck: (count) => `${count} aún sin guardar. Esta página lo sigue intentando mientras esté abierta.`,
  unconfirmed: "Sin confirmar antes del inicio",
  afterStart: "Tu último cambio llegó después del inicio real, así que no cuenta.",
  opens: (time) => `Se abre a más tardar el ${time}`,
  ahead: (time) => `Ya puedes pronosticar. Los puntos se fijan a más tardar el ${time}.`,
  elsewhere: (count) => `${count} por pronosticar en otras jornadas`,
  until: (time) => `hasta el ${time}`,
  joker: "Comodín",
  jokerLeft: "★ vale doble",
  through: "¿Quién pasa?",
  scoreOf: (side) => `Marcador de ${side}`,
  yourPick: "Tu pronóstico",
  noPick: "Sin pronóstico",
  toCome: "Por jugar",
  moved: "Partidos aplazados",
  reopened: (time, times) =>
    `Los pronósticos estaban cerrados y pudieron verse antes de que este partido se aplazara el ${time}${times > 1 ? `, ${times} veces en total` : ""}.`,
  changedSince: (names) => `Pronóstico o comodín cambiado desde entonces: ${names}.`,
  corrected: (time, before) => `Corregido el ${time}. El resultado era ${before}.`,
  questions: "Preguntas de la temporada",
  noRound: "Esta temporada aún no tiene partidos. La primera jornada aparecerá aquí.",
  nobody: "Aún no se ha decidido ningún pronóstico.",
  asItStands: (rank, all) => `Ahora estás en el puesto ${rank} de ${all}`,
  finished: (rank, all) => `Has quedado en el puesto ${rank} de ${all}`,
  behind: (points, name) => `a ${points} de ${name}`,
  adjustments: "Puntos de la organización",
  newSeason: (season) =>
    `Ha empezado la temporada ${season}. No tienes pronósticos para estos partidos. Si ya los habías hecho, se han borrado: vuelve a hacerlos.`,
  pickStays: "Tu pronóstico se mantiene hasta que el partido se juegue o se cancele.",
  share: "Compartir como imagen",
  states: {
    waiting: "Aún no abierto",
    postponed: "Aplazado",
    off: "Suspendido",
  },
  how: {
    result: ({ cap }) =>
      `Elige victoria local (1), empate (X) o victoria visitante (2). Un acierto da los puntos de su botón, que siguen la cuota hasta un máximo de ${cap}.`,
    score: ({ exact, difference, winner }) =>
      `El marcador exacto da ${exact}, la diferencia de goles ${difference} y el ganador ${winner}. Un empate con otro marcador da ${winner}.`,
    extras: ({ through }) =>
      `En una eliminatoria, una nota indica qué resultado cuenta. En fútbol no cuentan la prórroga ni los penaltis. Acertar quién pasa suma ${through}.`,
    joker: "El comodín ★ duplica un partido por jornada.",
    ties: "A igualdad de puntos, va delante quien haya ganado más jornadas.",
    change: "Hasta que empiece el partido puedes cambiar tu pronóstico, y nadie más lo ve.",
  },
};
