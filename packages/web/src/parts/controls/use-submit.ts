import { type Answer, leavesOutcomeOpen, newKey, type Problem } from "@quorumbook/client";
import { useRef, useState } from "preact/hooks";

/** A request on its way, or a sentence that says what is wrong with the input. */
export type Sent<Value> = Promise<Answer<Value> | string> | string;

/** Sends a form. After a lost answer the same input goes out with the same idempotency key, so it acts once. */
export function useSubmit<Value>(
  send: (form: FormData, key: string) => Sent<Value>,
  onDone: (value: Value, index: number) => void,
) {
  const [isBusy, setBusy] = useState(false);
  const [trouble, setTrouble] = useState<Problem | string | null>(null);
  const openKeys = useRef(new Map<string, string>()).current;
  const submit = async (form: FormData): Promise<void> => {
    const input = JSON.stringify([...form]);
    const openKey = openKeys.get(input);
    const key = openKey ?? newKey();
    setBusy(true);
    const answer = await send(form, key);
    setBusy(false);
    if (typeof answer === "string") return setTrouble(answer);
    setTrouble(answer.ok ? null : answer.problem);
    // Only the book's own decision ends the doubt about an earlier attempt.
    if (answer.ok || answer.problem.commandIndex !== undefined) openKeys.delete(input);
    else if (leavesOutcomeOpen(answer.problem)) openKeys.set(input, key);
    if (answer.ok) onDone(answer.value, answer.index);
  };
  const onSubmit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (!isBusy) void submit(new FormData(event.currentTarget as HTMLFormElement));
  };
  return { isBusy, trouble, onSubmit, clearTrouble: () => setTrouble(null) };
}
