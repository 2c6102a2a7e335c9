// Reads the statement of a request, or refuses it.
import { InputError } from "@quorumbook/server-kit";
import { refused } from "../../http/route-steps.ts";
import type { Services } from "../../services.ts";
import type { Answers } from "./statement/header.ts";
import { HeaderNotFound, readStatement, type StatementFile } from "./statement/read-statement.ts";

export const NO_FILE: StatementFile = { format: null, columns: [], rows: [], skipped: 0, doubt: undefined };

export async function fileOf(
  { archiveAccess, machine }: Services,
  file: string,
  answers: Answers,
  isDryRun: boolean,
): Promise<StatementFile> {
  try {
    return await readStatement(file, answers, (query) => archiveAccess.read(() => query(machine.book)));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // Whoever is naming the columns needs to see them.
    if (
      error instanceof HeaderNotFound &&
      error.columns.length > 0 &&
      isDryRun &&
      answers.meanings !== undefined
    )
      return {
        ...NO_FILE,
        columns: error.columns,
        doubt: "Say which columns hold the provider's reference and the amount.",
      };
    throw refused({
      code: "invalid_request",
      path: "statement",
      message: `cannot be read: ${error.message}.`,
    });
  }
}
