// The commits of openfootball's project football.json up to March 2026 gave these figures with
// `--truth FILE --every 72`. The histories are not part of this project.
// - Premier League 2024/25, mostly updated weekly: 360 matches played, 359 offered for three days, closed a median of 0
//   hours before the kick-off, none paid on a false score, 1 corrected by the source after the book had paid.
// - Premier League 2025/26, paused for 97 days: 291 played, 290 offered, closed 48 hours before, 5 paid on a false
//   final score and 27 on a false half-time score only, 32 corrected.
// - La Liga 2025/26, paused for 97 and 99 days: 270 played and offered, closed 42.5 hours before, none paid on a false
//   score or corrected.

import { runTrial } from "@quorumbook/test-support/trial";
import { replayCommand } from "./replay-command.ts";

await runTrial("replay", () => replayCommand(process.argv.slice(2), (text) => process.stdout.write(text)));
