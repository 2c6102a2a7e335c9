// The tag's own words. It takes none of the page's, which would be most of its size.

const en = {
  loading: "Loading …",
  none: "There is no question yet.",
  reconnecting: "Reconnecting …",
  pool: "The winners share the pool, so the odds change until betting closes.",
  winner: "Winner",
  statuses: { suspended: "Suspended", closed: "Betting is closed", settled: "Settled", voided: "Called off" },
  stake: "Stake",
  bet: "Place bet",
  at: "at",
  balance: "Balance",
  placed: "Bet placed.",
  checking: "Confirming your bet …",
  unknown: "Your bet could not be confirmed. Check your bets below.",
  refused: "Bet not placed.",
  tryAgain: "Try again in a moment.",
  maxStake: "Max stake",
  reasons: {
    insufficient_balance: "Your balance is too low.",
    odds_changed: "The odds have changed.",
    betting_closed: "Betting is closed.",
    stake_too_small: "The stake is too small.",
    user_blocked: "Your account is blocked.",
  },
  bets: { won: "Won", lost: "Lost", void: "Void", cashedOut: "Cashed out" },
};

const TEXTS: Readonly<Record<string, typeof en>> = {
  en,
  de: {
    loading: "Wird geladen …",
    none: "Es gibt noch keine Frage.",
    reconnecting: "Verbindung wird wiederhergestellt …",
    pool: "Die Gewinner teilen sich den Pool, daher ändern sich die Quoten bis zum Wettschluss.",
    winner: "Gewinner",
    statuses: { suspended: "Ausgesetzt", closed: "Wettschluss", settled: "Abgerechnet", voided: "Abgesagt" },
    stake: "Einsatz",
    bet: "Wetten",
    at: "zu",
    balance: "Guthaben",
    placed: "Wette platziert.",
    checking: "Ihre Wette wird bestätigt …",
    unknown: "Ihre Wette konnte nicht bestätigt werden. Prüfen Sie unten Ihre Wetten.",
    refused: "Wette nicht platziert.",
    tryAgain: "Versuchen Sie es gleich noch einmal.",
    maxStake: "Höchsteinsatz",
    reasons: {
      insufficient_balance: "Ihr Guthaben reicht nicht aus.",
      odds_changed: "Die Quote hat sich geändert.",
      betting_closed: "Es werden keine Wetten mehr angenommen.",
      stake_too_small: "Der Einsatz ist zu niedrig.",
      user_blocked: "Ihr Konto ist gesperrt.",
    },
    bets: { won: "Gewonnen", lost: "Verloren", void: "Storniert", cashedOut: "Ausgezahlt" },
  },
  es: {
    loading: "Cargando …",
    none: "Todavía no hay ninguna pregunta.",
    reconnecting: "Reconectando …",
    pool: "Los ganadores se reparten el bote, así que las cuotas cambian hasta el cierre.",
    winner: "Ganador",
    statuses: {
      suspended: "Suspendida",
      closed: "Apuestas cerradas",
      settled: "Resuelta",
      voided: "Anulada",
    },
    stake: "Importe",
    bet: "Apostar",
    at: "a",
    balance: "Saldo",
    placed: "Apuesta realizada.",
    checking: "Confirmando tu apuesta …",
    unknown: "No se ha podido confirmar tu apuesta. Revisa tus apuestas abajo.",
    refused: "Apuesta no realizada.",
    tryAgain: "Vuelve a intentarlo en un momento.",
    maxStake: "Importe máximo",
    reasons: {
      insufficient_balance: "No tienes saldo suficiente.",
      odds_changed: "La cuota ha cambiado.",
      betting_closed: "Las apuestas están cerradas.",
      stake_too_small: "El importe es demasiado bajo.",
      user_blocked: "Tu cuenta está bloqueada.",
    },
    bets: { won: "Ganada", lost: "Perdida", void: "Anulada", cashedOut: "Cerrada" },
  },
  it: {
    loading: "Caricamento …",
    none: "Non c’è ancora nessuna domanda.",
    reconnecting: "Riconnessione …",
    pool: "I vincitori si dividono il montepremi, quindi le quote cambiano fino alla chiusura.",
    winner: "Vincente",
    statuses: { suspended: "Sospesa", closed: "Scommesse chiuse", settled: "Refertata", voided: "Annullata" },
    stake: "Puntata",
    bet: "Scommetti",
    at: "a",
    balance: "Saldo",
    placed: "Scommessa piazzata.",
    checking: "Conferma della scommessa in corso …",
    unknown: "Non è stato possibile confermare la scommessa. Controlla le tue scommesse qui sotto.",
    refused: "Scommessa non piazzata.",
    tryAgain: "Riprova tra un momento.",
    maxStake: "Puntata massima",
    reasons: {
      insufficient_balance: "Il tuo saldo non è sufficiente.",
      odds_changed: "La quota è cambiata.",
      betting_closed: "Le scommesse sono chiuse.",
      stake_too_small: "La puntata è troppo bassa.",
      user_blocked: "Il tuo conto è bloccato.",
    },
    bets: { won: "Vinta", lost: "Persa", void: "Annullata", cashedOut: "Incassata" },
  },
};

type ByCode = Readonly<Record<string, string | undefined>>;
export type Words = ReturnType<typeof wordsFor>;

/** @param lang as in HTML, such as `de-AT` */
export function wordsFor(lang: string) {
  const code = lang.slice(0, 2).toLowerCase();
  const [texts, locale] = TEXTS[code] ? [TEXTS[code], code] : [en, "en"];
  const amount = (coins: number): string => coins.toLocaleString(locale);
  const tables: Record<"statuses" | "reasons" | "bets", ByCode> = texts;
  return {
    ...texts,
    ...tables,
    amount,
    odds: (odds: number | null): string =>
      odds?.toLocaleString(locale, { minimumFractionDigits: 2, maximumFractionDigits: 2 }) ?? "–",
    betAt: (odds: string): string => `${texts.bet} ${texts.at} ${odds}`,
    balance: (coins: number, name: string): string => `${texts.balance}: ${amount(coins)} ${name}`,
    tooHigh: (cap: number): string => `${texts.refused} ${texts.maxStake}: ${amount(cap)}`,
  };
}
