import type { Answer, Problem } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { writes } from "../../page/client.ts";
import { IN_NOTICE } from "../../writes/write.ts";

/** A request on its way, or a sentence that says what is wrong with the input. */
export type Sent<Value> = Promise<Answer<Value> | string> | string;

/** What a form shows while it is sent, and after a refusal. */
export function useSubmit<Value>(
  send: (form: FormData) => Sent<Value>,
  onDone: (value: Value, index: number) => void,
) {
  const [isBusy, setBusy] = useState(false);
  const [trouble, setTrouble] = useState<Problem | string | null>(null);
  const submit = async (form: FormData): Promise<void> => {
    setBusy(true);
    const answer = await writes.during(() => send(form));
    setBusy(false);
    if (typeof answer === "string") return setTrouble(answer);
    setTrouble(answer.ok || answer.problem === IN_NOTICE ? null : answer.problem);
    if (answer.ok) onDone(answer.value, answer.index);
  };
  const onSubmit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (!isBusy) void submit(new FormData(event.currentTarget as HTMLFormElement));
  };
  return { isBusy, trouble, onSubmit, clearTrouble: () => setTrouble(null) };
}
