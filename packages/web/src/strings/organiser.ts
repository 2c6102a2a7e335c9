// The texts of the organiser's screen.
import { counted } from "./counted.ts";

export const organiser = {
  title: "Club",
  /** By the names of the desk's screens. */
  tabs: { club: "Club", invitations: "Invite", customers: "Members", site: "Site" },
  desk: "Desk",
  source: {
    title: "The source differs",
    differs: (count: number) => `The source proposes ${counted(count, "change")}.`,
    compare: "Compare",
  },
  privacy: {
    title: "Who sees the club",
    off: {
      state:
        "Anybody with the address sees the matches, prices and results. Only members see the leaderboard and the picks.",
      change: "Make the club private",
    },
    on: {
      state: "The club is private. Strangers see only its name and the joining page.",
      change: "Make the club public",
    },
    anybodyJoins:
      "Anybody can still join. To ask for an invitation, set QUORUMBOOK_REGISTRATION=invited on the server.",
  },
  overdue: (count: number) => `${counted(count, "result")} ${count === 1 ? "is" : "are"} overdue.`,
  enter: "Enter now",
  held: "No news goes out since the book was restored.",
  results: {
    title: "Results to enter",
    none: "No match waits for its result.",
    proposed: "Results to confirm",
    confirm: "Confirm",
    ending: (winner: string | undefined) => (winner === undefined ? "in a draw" : `in a win for ${winner}`),
    save: "Save the result",
    other: "More",
    hint: "A result counts at once. “More” lets you postpone the match.",
    saved: (match: string, score: string, waiting: number) =>
      `${match} ended ${score}. The bets are paid${waiting === 0 ? "" : `, except on ${counted(waiting, "market")}. Complete the result under Club, Desk`}.`,
  },
  matches: {
    title: "Matches",
    hint: "To correct a result, or to move or postpone a match, tap the match in its round.",
    enter: "Enter the result",
    correct: "Correct the result",
    corrected: "The organiser has corrected the result",
    move: "Move or postpone",
    moveHint:
      "Picks and bets move with the match. Without a new start it is postponed, and two days after its old start it is called off.",
    newStart: "New start, if you know it",
    save: "Save",
  },
  question: {
    title: "Questions for the season",
    none: "Members can answer a question such as “Who is champion?” until you close it.",
    ask: "Ask a question",
    noMatches: "No competition has matches ahead, so there are no teams to choose from.",
    text: "Question",
    example: "Who is champion?",
    competition: "Competition",
    until: "Open until",
    chances: "How likely is each team? The odds follow from that.",
    standings: {
      favourite: "Favourite",
      contender: "Contender",
      outsider: "Outsider",
      longShot: "Long shot",
      out: "Not offered",
    },
    teamCount: (least: number, most: number) => `Offer ${least} to ${most} teams.`,
    past: "Choose a time that lies ahead.",
    asked: "The question is open.",
    closes: (time: string) => `Open until ${time}`,
    answer: "Give the answer",
    winner: "The answer",
    choose: "Choose a team",
    answered: "The question is answered, and its bets are paid.",
  },
  chat: {
    title: "The club's chat",
    hint: "The chat gets the start of each round, its winner and the leaderboard. Everybody in it reads the members' names.",
    url: "Webhook of Discord, Slack or Telegram",
    urlHint: "For Telegram: https://api.telegram.org/botTOKEN/sendMessage?chat_id=CHAT",
    language: "Language of the messages",
    connect: "Connect",
    services: { discord: "Discord", slack: "Slack", telegram: "Telegram" },
    connected: (service: string) => `News goes to ${service}.`,
    failed: (problem: string) => `The last message did not reach the chat: ${problem}.`,
    test: "Send a test message",
    tested: "The chat has taken the message.",
    remove: "Disconnect",
    own: "Your own reminders",
  },
  sending: {
    held: "This book was restored, so it sends no news. Make sure that the old system has stopped. What was due until now stays unsent.",
    off: "This server sends no news. It is a trial, or auth-server lacks QUORUMBOOK_BOOK_URL.",
    unknown: "No news goes out at present, because auth-server cannot read the book.",
    resume: "Send news again",
  },
} as const;
