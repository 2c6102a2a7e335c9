// A retired key may be in other hands. So its checkpoint counts only as a part of the history that the present key signs.
import { fromBase64, openCheckpoint, verifyConsistency, verifyHandovers } from "@quorumbook/betting-core";
import type { Checkpoint, Consistency, ReceiptKey } from "@quorumbook/client";
import { fetchOverHttp1 } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { until } from "../../lib/until.ts";
import { Connection } from "../online/connection.ts";
import type { Credentials } from "../online/credentials.ts";

const ANSWER_MS = 10_000;
/** A node signs a new checkpoint once a second, so a very new receipt can be ahead of it. */
const SIGNING_MS = 1_500;

/**
 * Returns the book's key that has signed the note, or its present key if none has.
 *
 * @param trusted any key that the book has had
 * @param credentials are sent only if the book asks for a login, as a private one does
 * @throws CommandError if the book is another one, or the note is not of its history
 */
export async function signerAt(
  book: string,
  trusted: string,
  note: string,
  credentials: Credentials = {},
): Promise<string> {
  const get = readerOf(book, credentials);
  const keys = await get<ReceiptKey>("receipt-key");
  if (!(await verifyHandovers(trusted, keys)))
    throw new CommandError(`the key of ${book} does not follow from the one in --key`, exitCodes.damaged);
  for (const { key } of keys.retired ?? []) {
    const old = await openCheckpoint(note, key);
    if (typeof old === "string") continue;
    const covering = async () => {
      const signed = await openCheckpoint((await get<Checkpoint>("checkpoint")).note, keys.key);
      return typeof signed !== "string" && signed.size >= old.size && signed;
    };
    const present = await until(covering, SIGNING_MS, SIGNING_MS);
    if (present !== undefined) {
      const { path } = await get<Consistency>(`checkpoint/consistency?from=${old.size}&to=${present.size}`);
      if (
        verifyConsistency(
          old,
          present,
          path.map((hash) => fromBase64(hash) ?? new Uint8Array()),
        )
      )
        return key;
    }
    throw new CommandError(
      "a retired key has signed this receipt, and its checkpoint is not in the book's history",
      exitCodes.damaged,
    );
  }
  return keys.key;
}

function readerOf(book: string, credentials: Credentials): <Answer>(path: string) => Promise<Answer> {
  let token: string | undefined;
  return async <Answer>(path: string) => {
    let response = await get(book, path, token);
    if (response.status === 401 && token === undefined) {
      token = await new Connection(new URL(book), credentials).signIn();
      response = await get(book, path, token);
    }
    const { status, answer } = response;
    if (status !== 200)
      throw new CommandError(`${book} has refused /api/${path}: ${answer.detail ?? `status ${status}`}`);
    return answer as Answer;
  };
}

async function get(book: string, path: string, token: string | undefined) {
  try {
    const response = await fetchOverHttp1(new URL(`/api/${path}`, book), {
      headers: token === undefined ? {} : { authorization: `Bearer ${token}` },
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    return {
      status: response.status,
      answer: (await response.json()) as { readonly detail?: string },
    };
  } catch (cause) {
    throw new CommandError(
      `${book} has not responded to /api/${path}: ${(cause as Error).message}`,
      undefined,
      { cause },
    );
  }
}
