import type { Answer } from "@quorumbook/client";

/** Passes on the value of a successful read. After a failure the screen stays as it is. */
export async function whenOk<Value>(
  pending: Promise<Answer<Value>>,
  take: (value: Value, index: number) => void,
): Promise<void> {
  const answer = await pending;
  if (answer.ok) take(answer.value, answer.index);
}
