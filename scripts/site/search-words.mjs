// Turns a page or a search into the words that the site's index compares.
// The words that lead to one page are in search-topics.mjs.
// The browser gets each function as text, so it can use nothing outside itself.

/**
 * Pages and searches both pass through here, so any word of a line finds all the others.
 * @param field only a page's text has one
 */
export function wordsOf(text, field) {
  // A space in a synonym also stands for a hyphen, or for nothing: "cash out" covers "cash-out" and "cashout".
  const synonyms = {
    accumulator: "parlay|acca|combo bet|combination bet",
    "bet builder": "same game accumulator|same game multi|sgp",
    "accumulator system": "round robin bet|system bet",
    bet: "wager|betting",
    bookmaker: "sports book|bookie",
    customer: "punter|bettor|gambler|player|user",
    cashout: "cash(?:ed|es|ing)? out|buyout",
    overround: "vig|vigorish|juice|house edge",
    handicap: "point spread|puck line|run line",
    "match winner": "money line|1x2",
    live: "in play|in running|real time",
    pool: "pari mutuel|tote",
    football: "soccer",
    tournament: "play off|bracket",
    postponed: "rain out|rained off|called off|reschedul(?:e|ed|ing)",
    "leaderboard table": "leader board|standings|league table",
    "playing for points": "pick '?em|prediction game|tipping|predictor",
    "verified customer": "kyc|know your customer|identity check|(?:age|id|identity) verification",
    "self exclusion":
      "self exclud(?:e|ed|ing)|self ban|gamstop|(?:responsible|safer|problem) (?:gambling|gaming)",
    "time-out break": "cool(?:ing)? off",
    "welcome gift": "(?:welcome|sign up) bonus",
    "payment provider": "psp|payment gateway|payment processor",
    "second admin": "four eyes|dual control|maker checker",
    "second factor": "2fa|mfa|totp|authenticator|(?:two|multi) factor(?: authentication)?",
    openid: "sso|single sign on|oidc|oauth",
    "personal data": "gdpr|pii",
    "keys for programs": "api key|api token",
    reminder: "notification|notify|remind(?:ed)?|nudge",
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
    match: "fixture",
    pick: "prediction|predict|tip",
    friend: "mate|buddy|buddies|co worker",
    "play money": "(?:fake|virtual|pretend) (?:money|currency)|coin|chip",
    honours: "honors|hall of fame",
    picture: "image|photo",
    logo: "badge",
    phone: "mobile|smart phone|android",
    nonrunner: "non runner|scratched",
    bothscore: "both teams to score|btts",
    drawnobet: "draw no bet",
    doublechance: "double chance",
    resettle: "regrade",
    retry: "resend|resubmit",
    remove: "decommission",
    enable: "(?:turn|switch) on|activate",
    disable: "(?:turn|switch) off|deactivate",
    everybody: "everyone",
    odds: "price",
    outright: "futures",
    round: "game week",
    revenue: "ggr|ngr|gross gaming (?:revenue|yield)",
    "money laundering": "aml",
    "gambling commission": "ukgc",
    withdraw: "withdrawal|withdrawn",
    approve: "approval",
    refuse: "refusal|reject(?:ed)?",
    suspend: "suspension|pause|halt",
    correct: "fix|amend",
    change: "edit|modify",
    "remove member": "kick (?:\\w+ )?out",
    manually: "by hand",
    automatic: "automatically|automated?|auto",
    maximum: "max",
    minimum: "min",
    admin: "administrator",
    login: "(?:log|logg(?:ed|ing)|sign(?:ed|ing)?) in",
    logout: "(?:log|sign) out",
    "login password": "locked out",
    register: "registration|sign up",
    setup: "set(?:ting)? up",
    setting: "config|configur(?:e|ed|ing|ation)",
    "environment variable": "env var",
    install: "installation",
    server: "(?<!state.)machine",
    compromised: "hack(?:ed|er)?|breach(?:ed)?",
    damaged: "corrupt(?:ed|ion)?",
    changelog: "release note|what'?s new",
    cli: "command line",
    openapi: "swagger",
    websocket: "web socket|socket",
    rollback: "roll back",
    kickoff: "kick off",
    knockout: "knock out",
    eachway: "each way",
    topup: "top up",
    timezone: "time zone",
    tiebreaker: "tie break(?:er)?",
    organiser: "commissioner",
    licence: "license",
    colour: "color",
    favourite: "favorite",
  };
  const fillers = new Set(
    `a about an and any are as at be been being but by can cannot could did do does for from get got had happen happens
    has have how i if in into is it its let me much my need not of on or our per s should so somebody someone that the
    their them there they this to use using via want was we were what when where which who why will with would you your`.split(
      /\s+/,
    ),
  );
  // A page's text still has its HTML entities. A verb with "n't" is always a filler.
  let plain = text
    .toLowerCase()
    .replace(/’|&#39;/g, "'")
    .replace(/&#?\w+;|\b\w+n't\b/g, " ");
  // A name such as `odds_changed` is one word, and so is a path such as `/api/bets`.
  const split = () =>
    (plain.match(/\/api\/[\w/{}-]+|[\p{L}\p{N}_]+/gu) ?? []).filter((word) => !fillers.has(word));
  const written = split();
  for (const [word, others] of Object.entries(synonyms))
    plain = plain.replace(new RegExp(`\\b(?:${others.replaceAll(" ", "[ -]?")})s?\\b`, "g"), word);
  const words = split();
  // A page also keeps the words that were replaced, since a reader may have half typed one.
  return field === undefined ? words : [...words, ...new Set(written).difference(new Set(words))];
}

/**
 * Gives "upgrade", "upgrades" and "upgrading" one stem. The index also keeps the whole word, which a reader may have half typed.
 * @param field only a page's word has one
 */
export function formsOf(word, field) {
  // "News", "HTTPS" and "setting" must not become "new", "HTTP" and "set".
  const stem = word
    .replace(/(?<=^[a-z]{3,})iz(?=e|ing|ation)/, "is")
    .replace(/(?<=^[a-z]{3,})ie[sd]$/, "y")
    .replace(/(?<=^[a-z]{2,}[a-rt-z])(?<!^new|^http)s$/, "")
    .replace(/(?<=^[a-z]{6,})(?:ment|(?<=t)ion)$/, "")
    .replace(/(?<=^[a-z]{3,})(?:(?<!^sett)ing|(?<!e)ed|e)$/, "")
    .replace(/(?<=^[a-z]{2,})([glmnpt])\1$/, "$1");
  return field === undefined || stem === word ? stem : [stem, word];
}
