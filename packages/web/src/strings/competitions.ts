// The texts about the competitions that a club follows, and about the account of its feeds.
import { counted } from "./counted.ts";

const matches = (count: number): string => counted(count, "match", "matches");

export const competitions = {
  title: "Competitions",
  choose: "Choose a competition",
  add: "Add a competition",
  kinds: { tournaments: "Tournaments", leagues: "Leagues" },
  key: { none: "No key needed", needed: "Needs a free key", known: "Uses your free key" },
  following: "Followed",
  back: "Back",
  from: (service: string, results: string) => `From ${service}. ${results}.`,
  keyLabel: (service: string) => `Your key for ${service}`,
  otherKey: (service: string) => `Another key for ${service} (optional)`,
  keyHint: (service: string) =>
    `Register on the website of ${service} to get one for free. Once it is saved, it is never shown again.`,
  badKey: "A key has only letters, digits and signs, and no spaces.",
  show: "Show matches",
  again: "Try again",
  asking: (service: string) => `Asking ${service}…`,
  first: "First matches",
  summary: (coming: number, teams: number) => `${matches(coming)} to play, with ${counted(teams, "team")}.`,
  later: (count: number) => `${count} more ${count === 1 ? "follows" : "follow"} once the teams are known.`,
  behind: (count: number) =>
    `This service is behind: it lacks the results of ${matches(count)}. You can enter results yourself.`,
  problems: {
    no_key: (service: string) => `${service} needs a key.`,
    wrong_key: (service: string) =>
      `${service} does not accept this key. Check that you have copied all of it.`,
    not_published: (service: string) =>
      `${service} has not published this season yet. Try again nearer its start.`,
    season_over: (service: string) =>
      `This season is over, and ${service} has not published the next one yet.`,
    no_network: (service: string) =>
      `The club's server cannot reach ${service}. Check its connection to the internet.`,
    busy: (service: string) => `${service} is busy or out of order. Try again in a minute.`,
    unreadable: (service: string) => `${service} has answered, but not with a list of matches.`,
  },
  follow: "Follow this competition",
  replaces: (name: string) => `This stops ${name}. Its matches and picks stay.`,
  followed: (name: string) => `The club follows ${name}.`,
  starting: "Fetching the matches…",
  updated: (time: string) => `Last updated ${time}`,
  never: "Not updated yet",
  fails: (service: string, error: string) => `The last request to ${service} failed: ${error}.`,
  otherService: "The same competition at another service",
  inDoubt: (reason: string) =>
    `Some matches get no results, because this service has other names than the club. For example, ${reason}.`,
  lost: (match: string) =>
    `This service has dropped some matches, such as ${match}. They get no results until it lists them again.`,
  joinNames: "Join the names",
  change: "Change",
  stop: "Stop",
  stopTitle: (name: string) => `Stop following ${name}`,
  stopHint:
    "No new matches or results arrive. Its matches and picks stay, and you enter their results yourself.",
  takeBack: "It was a mistake: call off its matches instead",
  takeBackHint:
    "Members then no longer see the matches that have no result, and lose nothing on them. This is final: following the competition again does not bring these matches back.",
  staysOff:
    "Some of these matches were called off in this club, and following the competition does not bring them back. Its later matches arrive as usual.",
  takeBackReason: "The competition was taken back",
  takenBack: (name: string) => `${name} is stopped, and its matches are called off.`,
  stopped: (name: string) => `${name} is stopped. Its matches and picks stay.`,
  modes: {
    setting:
      "The server's setting QUORUMBOOK_FEEDS decides which competitions the club follows. To choose them here, remove that setting and restart.",
    real_money: "This book has had real money, so it follows no competition that is chosen here.",
    unavailable: "Nothing on this server can run feeds, so you cannot choose a competition here.",
  },
  blocked: "No matches or results arrive, because the feed's account is blocked.",
  revoked:
    "No matches or results arrive, because the feed's API key has been revoked. To give it a new one, block its account and then allow it again.",
  unblock: "Open the account",
  awaited: {
    title: (count: number) => `${matches(count)} ${count === 1 ? "waits for its" : "wait for their"} teams`,
    first: (competition: string, count: number, start: string) =>
      `${competition} · ${count === 1 ? "it begins" : "the first begins"} ${start}`,
    byFeed: "Each is added by itself as soon as its teams are known.",
    byFile: "Import the list again once it names them, early enough for members to pick.",
    soon: "Import the newest list now. Nobody can pick a match that is missing when it begins.",
    import: "Import the list again",
  },
  account: {
    title: "Feed account",
    label: "Feed, not a member",
    hint: "The server brings matches and results under this account. Nobody can sign in with it.",
    warning:
      "This is the feed's account. If you block it or change its role, no new matches, start times or results arrive, and open matches may be suspended. The feed resumes once you undo that.",
  },
} as const;
