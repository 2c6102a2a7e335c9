import { labelOf } from "./markup.ts";

/** These refer to the answers above them. */
const COMES_LAST = /^(?:all|none|both|neither) of (?:the above|these|them)\b/i;

/**
 * Orders the answers by a hash of their texts. So the order says nothing about the solution, and is the same after a
 * reload, in another tab, and when other questions are edited.
 */
export function mixAnswers<
  Asked extends { question: string; answers: readonly string[]; correct: readonly number[] },
>(asked: Asked): Asked {
  const isLettered = asked.answers.every((answer, at) => labelOf(answer)?.place === at);
  const texts = asked.answers.map((answer) => (isLettered ? labelOf(answer)!.text : answer));
  const ranks = texts.map(
    (text) => (COMES_LAST.test(text) ? 2 ** 32 : 0) + hashOf(`${text}\n${asked.question}`),
  );
  const order = [...texts.keys()].toSorted((a, b) => ranks[a]! - ranks[b]!);
  // The letters stay where they are, or "A)" would still give the solution away.
  const letterAt = (at: number): string => asked.answers[at]!.slice(0, -texts[at]!.length);
  return {
    ...asked,
    answers: order.map((from, at) => letterAt(at) + texts[from]!),
    correct: order.flatMap((from, at) => (asked.correct.includes(from) ? at : [])),
  };
}

function hashOf(text: string): number {
  let hash = 0;
  for (let at = 0; at < text.length; at++) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash >>> 0;
}
