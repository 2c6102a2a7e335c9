// The words of messages, in the languages of the page.
import type { Language } from "@quorumbook/server-kit";

const en = {
  locale: "en-GB",
  round: (number: number) => `Round ${number}`,
  week: (day: string) => `The round of ${day}`,
  starts: (round: string, time: string) => `${round} starts on ${time}.`,
  closes: (time: string) => `Betting ends on ${time}.`,
  lacking: (count: number, isPick: boolean) =>
    `${count === 1 ? "1 match lacks" : `${count} matches lack`} your ${isPick ? "pick" : "bet"}.`,
  deadline: (time: string) => `The next deadline is ${time}.`,
  proposed: (count: number) =>
    count === 1 ? "A proposed result waits for you." : `${count} proposed results wait for you.`,
  ended: (round: string) => `${round} is over.`,
  winners: (names: string, result: string, count: number) =>
    `${count > 1 ? "Winners" : "Winner"}: ${names} (${result})`,
  points: (count: number): string => (count === 1 ? "point" : "points"),
  others: (count: number) => `${count} more`,
  member: (id: string) => `Member ${id}`,
  inRound: (rank: number, result: string) => `Your place in the round: ${rank} (${result})`,
  inSeason: (rank: number, result: string) => `Your place in the season: ${rank} (${result})`,
  table: "The season's leaderboard:",
  overdue: (count: number) => (count === 1 ? "A result is overdue." : `${count} results are overdue.`),
  connected: "This chat gets the news of each round.",
  stop: "To end these mails, open this link:",
};

export const WORDS: Record<Language, typeof en> = {
  en,
  de: {
    locale: "de-DE",
    round: (number) => `Spieltag ${number}`,
    week: (day) => `Der Spieltag vom ${day}`,
    starts: (round, time) => `${round} beginnt am ${time}.`,
    closes: (time) => `Wettschluss ist am ${time}.`,
    lacking: (count, isPick) =>
      `Bei ${count} ${count === 1 ? "Spiel" : "Spielen"} fehlt ${isPick ? "Ihr Tipp" : "Ihre Wette"}.`,
    deadline: (time) => `Die nächste Frist endet am ${time}.`,
    proposed: (count) =>
      count === 1
        ? "Ein vorgeschlagenes Ergebnis wartet auf Sie."
        : `${count} vorgeschlagene Ergebnisse warten auf Sie.`,
    ended: (round) => `${round} ist beendet.`,
    winners: (names, result) => `Sieger: ${names} (${result})`,
    points: (count) => (count === 1 ? "Punkt" : "Punkte"),
    others: (count) => `${count} weitere`,
    member: (id) => `Mitglied ${id}`,
    inRound: (rank, result) => `Ihr Platz am Spieltag: ${rank} (${result})`,
    inSeason: (rank, result) => `Ihr Platz in der Saison: ${rank} (${result})`,
    table: "Die Tabelle der Saison:",
    overdue: (count) =>
      count === 1 ? "Ein Ergebnis ist überfällig." : `${count} Ergebnisse sind überfällig.`,
    connected: "Dieser Chat erhält die Nachrichten zu jedem Spieltag.",
    stop: "Mit diesem Link bestellen Sie diese Mails ab:",
  },
  es: {
    locale: "es-ES",
    round: (number) => `La jornada ${number}`,
    week: (day) => `La jornada del ${day}`,
    starts: (round, time) => `${round} empieza el ${time}.`,
    closes: (time) => `Las apuestas cierran el ${time}.`,
    lacking: (count, isPick) =>
      `Falta tu ${isPick ? "pronóstico" : "apuesta"} en ${count} ${count === 1 ? "partido" : "partidos"}.`,
    deadline: (time) => `El próximo plazo termina el ${time}.`,
    proposed: (count) =>
      count === 1
        ? "Hay un resultado propuesto por confirmar."
        : `Hay ${count} resultados propuestos por confirmar.`,
    ended: (round) => `${round} ha terminado.`,
    winners: (names, result, count) => `${count > 1 ? "Ganan" : "Gana"}: ${names} (${result})`,
    points: (count) => (count === 1 ? "punto" : "puntos"),
    others: (count) => `${count} más`,
    member: (id) => `Miembro ${id}`,
    inRound: (rank, result) => `Tu puesto en la jornada: ${rank} (${result})`,
    inSeason: (rank, result) => `Tu puesto en la temporada: ${rank} (${result})`,
    table: "La clasificación de la temporada:",
    overdue: (count) => (count === 1 ? "Falta un resultado." : `Faltan ${count} resultados.`),
    connected: "Este chat recibe las noticias de cada jornada.",
    stop: "Para dejar de recibir estos correos, abre este enlace:",
  },
  it: {
    locale: "it-IT",
    round: (number) => `La giornata ${number}`,
    week: (day) => `La giornata del ${day}`,
    starts: (round, time) => `${round} inizia ${time}.`,
    closes: (time) => `Le scommesse chiudono ${time}.`,
    lacking: (count, isPick) =>
      `Manca ${isPick ? "il tuo pronostico" : "la tua scommessa"} per ${count} ${count === 1 ? "partita" : "partite"}.`,
    deadline: (time) => `La prossima scadenza è ${time}.`,
    proposed: (count) =>
      count === 1
        ? "C'è un risultato proposto da confermare."
        : `Ci sono ${count} risultati proposti da confermare.`,
    ended: (round) => `${round} è finita.`,
    winners: (names, result, count) => `${count > 1 ? "Vincono" : "Vince"}: ${names} (${result})`,
    points: (count) => (count === 1 ? "punto" : "punti"),
    others: (count) => `altri ${count}`,
    member: (id) => `Membro ${id}`,
    inRound: (rank, result) => `Il tuo posto nella giornata: ${rank} (${result})`,
    inSeason: (rank, result) => `Il tuo posto nella stagione: ${rank} (${result})`,
    table: "La classifica della stagione:",
    overdue: (count) => (count === 1 ? "Manca un risultato." : `Mancano ${count} risultati.`),
    connected: "Questa chat riceve le notizie di ogni giornata.",
    stop: "Per non ricevere più queste mail, apri questo link:",
  },
};
