// A refusal about a game names the HTTP request that would work. A terminal needs the command instead.

const COMMANDS: readonly (readonly [request: RegExp, command: string])[] = [
  [
    /send POST \/api\/games\/(\d+)\/resettle with a reason and "push": true/g,
    "run quorumbook game settle $1 --push --reason TEXT",
  ],
  [
    /send POST \/api\/games\/(\d+)\/resettle with a reason(?: and "voided": true)?/g,
    "run quorumbook game settle $1 WINNER --reason TEXT",
  ],
  [/send POST \/api\/games\/(\d+)\/void\b/g, "run quorumbook game void $1"],
  [/POST \/api\/games\/(\d+)\/close/g, "quorumbook game close $1"],
  [/POST \/api\/games\/(\d+)\/reschedule/g, "quorumbook game reschedule $1 --closes-at TIME --reason TEXT"],
  [/POST \/api\/games(?=\.)/g, "quorumbook game open QUESTION OUTCOME OUTCOME"],
  [/POST \/api\/fixtures\/\{id\}\/resume/g, "quorumbook resume REF"],
  [/POST \/api\/fixtures(?=\.)/g, "quorumbook import FILE"],
];

/** The terminal sets these headers itself, and adds its own advice. */
const HEADER_ADVICE =
  /^Send a valid access token: .*| Another admin (?:can also|must) send this request .* Book-Approval\./;

export function withCommandsForRoutes(detail: string): string {
  const advice = COMMANDS.reduce((text, [request, command]) => text.replaceAll(request, command), detail);
  // A full stop would be pasted with the command.
  return advice === detail ? detail.replace(HEADER_ADVICE, "") : advice.replace(/\.$/, "");
}
