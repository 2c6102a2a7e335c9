// What clients are told when the archive cannot answer.
import type { ArchiveError } from "@quorumbook/betting-core";
import type { Refusal } from "./problem-codes.ts";

export const STILL_RECALLING: Refusal = {
  code: "archive_unavailable",
  detail: "The game is still being brought back from the archive; nothing was changed. Try again.",
  retryAfter: 1,
};

export const STILL_SEARCHING: Refusal = {
  code: "archive_unavailable",
  detail: "The search for this key in the archive took too long; nothing was changed. Try again.",
  retryAfter: 1,
};

export function archiveRefusal({ code, segment }: ArchiveError): Refusal {
  if (code === "ARCHIVE_FORGOTTEN")
    return {
      code: "archive_forgotten",
      detail: "The records of that time were deleted, because they were old.",
    };
  return {
    code: "archive_unavailable",
    detail: `This node cannot read segment ${segment} of the archive now; nothing was changed. Try again.`,
    retryAfter: 1,
  };
}
