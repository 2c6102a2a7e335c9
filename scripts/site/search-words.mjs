// Turns a page or a search into the words that the site's index compares.
// The browser gets each function as text, so it can use nothing outside itself.

/** Pages and searches both pass through here, so any word of a line finds all the others. */
export function wordsOf(text) {
  // A space in a synonym also stands for a hyphen, or for nothing: "cash out" covers "cash-out" and "cashout".
  const synonyms = {
    accumulator: "parlay|acca|combo bet|combination bet",
    "bet builder": "same game accumulator|same game multi|sgp",
    "accumulator system": "round robin bet|system bet",
    bet: "wager|betting",
    bookmaker: "sports book|bookie",
    customer: "punter|bettor|gambler",
    "cash out": "cashout|buyout",
    overround: "vig|vigorish|juice",
    handicap: "point spread|puck line|run line",
    "match winner": "money line|1x2",
    live: "in play|in running",
    pool: "pari mutuel|tote",
    football: "soccer",
    tournament: "play off|bracket",
    postponed: "rain out|rained off",
    "leaderboard table": "leader board|standings|league table",
    "playing for points": "pick '?em|prediction game|tipping|predictor",
    "verified customer": "kyc|know your customer|identity check|(?:age|id|identity) verification",
    "self exclusion": "self exclude|self ban|gamstop|(?:responsible|safer|problem) (?:gambling|gaming)",
    "time-out break": "cool(?:ing)? off",
    "welcome gift": "(?:welcome|sign up) bonus",
    "payment provider": "psp|payment gateway|payment processor",
    "second admin": "four eyes|dual control|maker checker",
    "second factor": "2fa|mfa|(?:two|multi) factor(?: authentication)?",
    openid: "sso|single sign on|oidc|oauth",
    "personal data": "gdpr|pii",
    "keys for programs": "api key|api token",
    reminder: "notification",
    forgotten: "forgot",
    invite: "invitation",
    mail: "e mail",
    backup: "back up",
    "backup restore": "disaster recovery",
    https: "ssl|let'?s encrypt",
    mariadb: "mysql",
    kubernetes: "k8s",
    cluster: "high availability",
    sizing: "(?:hardware|system) requirement|capacity planning",
    memory: "ram",
    sheet: "spread sheet|excel",
    client: "sdk",
    organiser: "organizer|commissioner",
    licence: "license",
    colour: "color",
    cancelled: "canceled",
    favourite: "favorite",
  };
  const fillers =
    /^(?:|a|an|and|are|at|be|by|can|do|does|for|from|how|i|if|in|is|it|much|my|of|on|or|our|s|the|to|we|what|when|where|which|with)$/;
  let plain = text.toLowerCase();
  for (const [word, others] of Object.entries(synonyms))
    plain = plain.replace(new RegExp(`\\b(?:${others.replaceAll(" ", "[ -]?")})s?\\b`, "g"), word);
  // A name such as `odds_changed` is one word.
  return plain.split(/[^\p{L}\p{N}_]+/u).filter((word) => !fillers.test(word));
}

/**
 * Gives "upgrade", "upgrades" and "upgrading" one stem. The index also keeps the whole word, which a reader may have half typed.
 * @param field only a page's word has one
 */
export function formsOf(word, field) {
  const stem = word.replace(/(?<=^[a-z]{2,}[a-rt-z])s$/, "").replace(/(?<=^[a-z]{4,})(?:ing|ed|e)$/, "");
  return field === undefined || stem === word ? stem : [stem, word];
}
