// What each page is about, in the words of a reader who has not seen it. The search ranks these above the page's text.
// A word that means the same on every page belongs to the synonyms in search-words.mjs.
export const TOPICS = {
  "contributing/maintaining": "maintainer, test kit, style guide",
  "contributing/recipes": "contribute, extend the source code",
  "contributing/testing": "run the tests, test suite, chaos, fault injection, fuzzing, Jepsen",
  "guides/changes":
    "event stream, change feed, change data capture, data warehouse, sync to a database, PostgreSQL, SQL, CRM, export all transactions, cursor, long polling, " +
    "webhooks, callback, push events to a URL, signature",
  "guides/your-own-site":
    "widget, embed a question in a blog, script tag, stream overlay, OBS, own users, single sign-on, channel points, virtual coins, site key, temporary book for tests",
  "guides/chat-game":
    "embed as a library in an app, in memory without a server, openBookmaker, Discord or Twitch chat bot, custom question, bet on anything",
  "guides/prediction-market":
    "forecasting, user-created market, subsidy, liquidity, market maker, LMSR, position, shares, portfolio, probability chart, resolve to a percentage, N/A",
  "guides/clients":
    "API client in Python or another language, OpenAPI, authentication, retry a request without a duplicate bet, idempotency, pagination, WebSocket, subscribe to a stream of live odds updates, reconnect, rate limit, missed events, disconnect, timeout, " +
    "API rate limit, throttling, 429, too many requests, caching, format of amounts and dates",
  "guides/competitions":
    "tournament, World Cup, Euros, Champions League, group stage, knock-out, Elo ratings",
  "guides/console":
    "back office, admin panel, dashboard, inbox, keyboard shortcuts, list customers, " +
    "customer support, service, complaint, dispute, look up or find bet history, why a bet was refused, notes",
  "guides/feeds":
    "get matches, scores and results automatically, sports data source, odds provider, feed quota, Premier League, Bundesliga, " +
    "feed is stale, stuck or wrong, sources disagree",
  "guides/files":
    "import, upload or add matches manually, schedule, results, CSV, sheet columns, ICS or iCal calendar",
  "guides/live-matches":
    "live betting and trading, update the score, disallowed goal, VAR, red card, delay, courtsiding",
  "guides/markets":
    "create or settle a market or match, set odds, results, through the REST API, programmatically",
  "guides/match-day":
    "trading desk, set or change odds manually, suspend betting or a market, enter a result, settle or grade bets, correct a wrong score, mistake, undo, resettle, void a bet, palpable error, cancel",
  "guides/month":
    "month end, period close, trial balance, journal, bookkeeping, player liability, client funds, export all bets",
  "guides/news":
    "send reminders, push, announce or post to a group chat, Discord, Slack, Telegram, WhatsApp, webhook, unsubscribe",
  "guides/payments":
    "deposit money, approve a withdrawal, cashier, payment provider, Stripe webhook, PayPal, credit card, bank transfer, chargeback, wallet balance, verified customer, " +
    "withdrawal or deposit is stuck, or paid twice",
  "guides/points":
    "scoring system and rules, points for predictions, exact score, joker, tiebreaker, tied, picks hidden from others, lock, deadline, level or equal points, cheating",
  "guides/raft-store":
    "Raft consensus library for your own app, replicated state machine, key-value store, simulator, test that it is deterministic",
  "guides/replicated-bookmaker": "openReplicatedBookmaker, embedded library on three processes",
  "guides/reports":
    "daily or monthly financial report, revenue, profit and loss, turnover, handle, hold, statistics, analytics, export for tax or an accountant, time zone, earnings, net deposits",
  "guides/risk":
    "risk management, limit liability or exposure on a match, cap the house's losses, maximum stake or bet size, " +
    "detect sharp, professional or winning customers, restrict or limit them, stake factor, closing line value, CLV, arbitrage, beating the odds",
  "guides/safer-gambling":
    "self-exclusion, time-out, gambling addiction, deposit, loss or spending limit, reality check, duplicate or multi accounts, personal data, privacy, erase or delete a customer, take a break, close an account",
  "guides/seasons":
    "leaderboard, ranking, weekly or round winner, end a season, reset for next year, top up play money, broke, missing result, private club, hide from the public, remove or ban a member, member leaves or quits, joins late",
  "guides/site":
    "customise the website, change its name, logo, colour or theme, branding, white label, dark mode, language, translation, fractional, decimal or American odds format, terms and conditions, banner, home page, promote a match",
  "guides/sports":
    "other supported sports, American football, NFL, basketball, NBA, baseball, MLB, ice hockey, NHL, tennis, rugby, cricket, golf, darts, horse racing, esports, overtime",
  "guides/statements": "reconcile payments, reconciliation, bank statement",
  "guides/teams": "merge, split or rename a team, duplicate names, spelling, alias, crest",
  "internals/architecture":
    "architecture, overview, how it works, internals, consistency guarantees, dependencies",
  "internals/performance":
    "performance, benchmarks, throughput, bets per second, latency, speed, fast, load test",
  "operate/archive": "old bets, data retention, how long history is kept, purge",
  "operate/backup": "backup, back up, S3, bucket, verify a backup, change the backup key",
  "operate/balancers":
    "load balancer, reverse proxy, CDN, Cloudflare, HAProxy, Traefik, forwarded IP address",
  "operate/cluster":
    "set up a cluster of three or multiple servers, failover, drill, redundancy, replication, add or replace a failed server, firewall ports, " +
    "move or migrate to another or new server, change IP address, SQLite to MariaDB",
  "operate/containers": "Docker Compose, container image, Kubernetes, StatefulSet, Helm, join secret",
  "operate/disaster-recovery":
    "disaster recovery, recover lost data, delete a replaced book, before-fresh copies, " +
    "restore a backup, point in time, test or drill, lost accounts, " +
    "split brain, fencing, two sites, ended book, carry over, " +
    "disk failure, damaged or corrupt files, lost quorum or majority",
  "operate/galera": "Galera, replicated database, database failover",
  "operate/halts":
    "report a bug or issue to the maintainers, reproduce, " +
    "frozen market or account, freeze, unfreeze, " +
    "halted node, entry cannot be applied, poison entry, set aside",
  "operate/install":
    "install, download, deploy to production, prerequisites, HTTPS or TLS certificate, custom domain, systemd service, start on boot or reboot, database, MariaDB, Postgres, " +
    "single server or node, standalone, power cut, " +
    "supported platforms, OS, Windows, Mac, macOS, Linux, Ubuntu, Arm",
  "operate/monitoring":
    "monitoring, observability, health check, troubleshooting, debug, slow, log files, metrics, Prometheus, Grafana dashboard, alerts, not working, disk full, no leader",
  "operate/nats": "NATS, JetStream, message broker",
  "operate/outages":
    "outage, server or database goes down, crash, emergency stop, kill switch, " +
    "wrong clock, time jump, clock skew, NTP",
  "operate/separate-programs":
    "cluster status, maintenance, add, remove or replace a node, rolling restart, create an admin, renew an expired certificate, " +
    "nginx, systemd units for each server",
  "operate/settings": "guards, require a second factor or passkeys for staff, change settings, env file",
  "operate/sizing":
    "sizing, hardware specs, how big a server, memory, CPU, disk space, capacity, scale, how many concurrent customers",
  "operate/troubleshooting":
    "something is wrong, broken, problem, what to do, needs you, to-do list, alarm, recommended rules, dismiss advice",
  "operate/upgrading":
    "upgrade or update to the latest or a new version or release, downtime, rollback, downgrade",
  "reference/account-routes": "authentication API, login endpoints",
  "reference/accumulators":
    "accumulator, void leg, bet builder, each-way, double, treble, Yankee, maximum payout",
  "reference/auditor": "auditor, regulator, audit trail, certification, GLI, ledger",
  "reference/backup-rules":
    "S3 request costs, free tier, upload interval, hanging NFS or network mount, erased data in backups, gaps in a backup",
  "reference/betting-rules":
    "house rules, types of bet or market, over under totals, Asian handicap, push, dead heat, non-runner, rule 4, abandoned or postponed match, void, refund, negative balance, currency, welcome gift, " +
    "late bets placed after kick-off, match began early, unconfirmed start time",
  "reference/book-versions":
    "what raise-version changes, differences between versions of the book, open bets after a raise",
  "reference/client": "client library reference, methods, TypeScript types",
  "reference/commands": "CLI reference, list of all commands, flags, options",
  "reference/compatibility":
    "backwards compatibility, breaking changes, API stability, versioning, semver, deprecation",
  "reference/conditions": "table of conditions, server states, refused actions",
  "reference/draws": "provably fair, random number generator, RNG, virtual games, lottery",
  "reference/errors": "list of API error codes, HTTP status",
  "reference/guarantees":
    "can a bet be lost or doubled, exactly once, durability, exceptions to the guarantees",
  "reference/liability": "exposure, bulk void, preview a settlement",
  "reference/match-model": "odds model, Poisson, expected goals, probabilities",
  "reference/messages": "WebSocket messages, events, protocol",
  "reference/pricing":
    "how odds or a cash-out are calculated, partial cash-out, pool, commission, overround, margin, dynamic odds, market maker, slippage",
  "reference/receipts": "verify a receipt, prove a bet, proof, tampering",
  "reference/routes": "REST or HTTP API reference, list of all endpoints",
  "reference/settings": "list of all settings, environment variables, defaults, port",
  "reference/shapes": "JSON schema, response fields",
  "reference/stops": "why is a market suspended, resume does not reopen, suspension reasons, stop cause",
  "reference/ties": "two-legged tie, aggregate, best-of series",
  "reference/withdrawal-checks":
    "pending or held winnings, cannot withdraw, suspicious win, " +
    "withdrawal under review or being checked, approve a payout, staff fraud, insider",
  "security/accounts":
    "invite link, QR code, add members, registration, forgotten or lost password reset, login, set up SMTP to send mail, OpenID, Google, change display name, nickname, " +
    "staff roles, permissions, access, password policy and requirements, failed login, lockout, session or JWT token expiry, second factor, passkey, authentication, keys for programs, scopes, audit log, add an admin, revoke",
  "security/secrets":
    "leaked or compromised key, password, token or secret, revoke, incident, " +
    "rotate secrets, keys and credentials, " +
    "stolen or compromised server, theft",
  "security/threat-model": "security, threat model, vulnerability, hardening, encryption, DDoS attack",
  "security/two-admins": "second admin, two person approval, sign-off, insider or staff fraud",
  "start/club":
    "organiser, create, start or set up a prediction league or office pool for friends, add or remove a member, bonus question, outright champion, prizes, forgotten admin password, correct a wrong result, postponed match, starting balance, " +
    "hosting cost, free or cheap, rent a VPS, cloud, domain name, home computer, Raspberry Pi",
  "start/first-bot":
    "place a bet through the API, write a bot or script, client example in JavaScript or TypeScript",
  "start/concepts":
    "glossary, how it works, overview, terminology, jargon, vocabulary, definition, meaning of a word",
  "start/laboratory":
    "Raft visualisation, animation, simulation in the browser, learn or teach consensus, watch an election, RaftScope",
  "start/room":
    "lecture hall, classroom, audience, party, talk, quiz, phones, QR code, nickname, projector, Kahoot",
  "start/members":
    "player help, join, make or change picks, deadline, how scoring works, joker, mobile phone app, offline, language",
  "start/operator":
    "launch a real money bookmaker, checklist, gambling licence, legal, law, regulation, compliance, Gambling Commission, money laundering, geoblocking countries",
  "start/quickstart":
    "getting started, first steps, beginner tutorial, try the demo locally on a laptop, curl",
};
