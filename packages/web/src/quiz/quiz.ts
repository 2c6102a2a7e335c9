// The host's list of questions, and how far the evening has come. Both stay in the host's browser, so the book learns of a
// question only when it opens. The request and its idempotency key are stored before it is sent. After a reload or a
// failover, the same request goes out again, so no question is skipped or opened twice.
import { computed, signal } from "@preact/signals";
import type { Answer, Game, NewGame, Problem } from "@quorumbook/client";
import { IN_NOTICE } from "../writes/write.ts";
import { withoutMarks } from "./marks.ts";
import { plain, withoutLetters } from "./markup.ts";
import { oddMarkIn } from "./odd-marks.ts";
import { readEarlierList } from "./read-earlier-list.ts";
import { type Question, readQuestions } from "./read-questions.ts";

export interface QuizPorts {
  readonly storage: { getItem(key: string): string | null; setItem(key: string, value: string): void };
  /** A fresh room has another host, so there the list starts again. */
  hostId(): string;
  newKey(): string;
  pricingFor(answers: number): NonNullable<NewGame["pricing"]>;
  createGame(game: NewGame, key: string): Promise<Answer<Game>>;
  startCountdown(game: Game, seconds: number): Promise<void>;
}

export interface QuizList {
  readonly text: string;
  /** The countdown of questions that have none of their own; 0 for none. */
  readonly seconds: number;
}

export interface QuizQuestion extends Question {
  /** Its texts, so that it stays asked when the host edits or reorders the others. */
  readonly id: string;
  readonly number: number;
  /** Set once it has been opened. */
  readonly gameId: number | undefined;
}

interface Opening {
  readonly id: string;
  readonly key: string;
  readonly game: NewGame;
  readonly seconds: number;
}

interface Stored extends QuizList {
  readonly hostId: string;
  readonly asked: readonly (readonly [id: string, gameId: number])[];
  readonly opening?: Opening | undefined;
  /** Whether the host saw today's reading of the text. Pages up to 0.8.0 neither write nor read this. */
  readonly isPreviewed?: boolean | undefined;
}

const STORAGE_KEY = "quorumbook.quiz";
/** Two lists of the greatest length. */
const ASKED_MAX = 400;

export class Quiz {
  readonly #ports: QuizPorts;
  readonly #json = signal<string | null>(null);
  readonly #stored = computed(() => parse(this.#json.value, this.#ports.hostId()));
  readonly #questions = computed(() => questionsOf(this.#stored.value));

  constructor(ports: QuizPorts) {
    this.#ports = ports;
    this.refresh();
  }

  get list(): QuizList {
    return this.#stored.value;
  }

  get questions(): readonly QuizQuestion[] {
    return this.#questions.value;
  }

  get next(): QuizQuestion | undefined {
    return this.questions.find(({ gameId }) => gameId === undefined);
  }

  /** Whether a question was sent, and the book's response is still missing. */
  get isOpening(): boolean {
    return this.#stored.value.opening !== undefined;
  }

  get openingKey(): string | undefined {
    return this.#stored.value.opening?.key;
  }

  questionOf(gameId: number): QuizQuestion | undefined {
    return this.questions.find((question) => question.gameId === gameId);
  }

  /** Takes over what another tab has stored. */
  refresh(): void {
    this.#json.value = this.#ports.storage.getItem(STORAGE_KEY);
  }

  save({ text, seconds }: QuizList, startsOver = false): void {
    this.#update({ text, seconds, isPreviewed: true, ...(startsOver && { asked: [] }) });
  }

  /** Opens the next question, or finishes opening the one that was interrupted. */
  async openNext(): Promise<Problem | null> {
    this.refresh();
    const opening = this.#stored.value.opening ?? this.#prepare();
    if (opening === undefined) return null;
    this.#update({ opening });
    const answer = await this.#ports.createGame(opening.game, opening.key);
    if (!answer.ok && answer.problem === IN_NOTICE) return answer.problem;
    const game = answer.ok ? answer.value : undefined;
    // A closing time in the first request would keep running during a failover or a reload.
    if (game?.status === "open" && game.closesAt === undefined && opening.seconds > 0)
      await this.#ports.startCountdown(game, opening.seconds);
    this.refresh();
    const { asked, opening: current } = this.#stored.value;
    // Another tab may have finished it meanwhile.
    if (current?.key === opening.key)
      this.#update({
        opening: undefined,
        ...(game && { asked: [...asked.slice(1 - ASKED_MAX), [opening.id, game.id]] }),
      });
    return answer.ok ? null : answer.problem;
  }

  #prepare(): Opening | undefined {
    if (this.next === undefined) return undefined;
    const { id, question, answers, seconds = this.list.seconds } = this.next;
    const pricing = this.#ports.pricingFor(answers.length);
    return {
      id,
      seconds,
      key: this.#ports.newKey(),
      game: { question, category: "real", outcomes: withoutLetters(answers), pricing },
    };
  }

  #update(change: Partial<Stored>): void {
    this.refresh();
    this.#ports.storage.setItem(STORAGE_KEY, JSON.stringify({ ...this.#stored.value, ...change }));
    this.refresh();
  }
}

function parse(json: string | null, hostId: string): Stored {
  const empty = { text: "", seconds: 0, hostId, asked: [] };
  try {
    const stored = { ...empty, ...(JSON.parse(json ?? "{}") as Partial<Stored>) };
    const { text, seconds, isPreviewed } = stored;
    return stored.hostId === hostId ? stored : { ...empty, text, seconds, isPreviewed };
  } catch {
    return empty;
  }
}

function questionsOf({ text, asked, isPreviewed }: Stored): QuizQuestion[] {
  const gameIds = new Map(asked);
  const questions: QuizQuestion[] = [];
  for (const entry of isPreviewed ? readQuestions(text) : readEarlierList(text)) {
    if ("fault" in entry) continue;
    const texts = JSON.stringify([entry.question, ...entry.answers]);
    // A list may ask "Heads or tails?" several times.
    const id = texts + questions.filter((earlier) => earlier.id.startsWith(texts)).length;
    questions.push({ ...entry, id, number: questions.length + 1, gameId: gameIds.get(id) });
    gameIds.delete(id);
  }
  const others = [...gameIds].map(([id, gameId]) => ({ gameId, texts: textsOf(id) }));
  return questions.map((question) => (question.gameId === undefined ? asAsked(question, others) : question));
}

/**
 * A question stays asked if its answers were in another order then, had a typo, or were read with their decoration. It takes the
 * game's order, because the correct answers are settled by their positions. Each game is taken out of `others` once.
 */
function asAsked(question: QuizQuestion, others: { gameId: number; texts: string[] }[]): QuizQuestion {
  for (const [
    at,
    {
      gameId,
      texts: [heading = "", ...answers],
    },
  ] of others.entries()) {
    if (plain(heading) !== question.question) continue;
    const shown = withoutMarks(answers, true).texts;
    const forms = [answers, shown, oddMarkIn(shown)?.texts ?? []];
    const places = question.answers.map((answer) => Math.max(...forms.map((form) => form.indexOf(answer))));
    // One answer may have been corrected.
    const changed = places.indexOf(-1);
    if (changed >= 0 && places.length === answers.length)
      places[changed] = answers.findIndex((_, place) => !places.includes(place));
    if (places.includes(-1)) continue;
    others.splice(at, 1);
    return { ...question, gameId, answers, correct: question.correct.map((place) => places[place]!) };
  }
  return question;
}

function textsOf(id: string): string[] {
  return JSON.parse(id.replace(/\d+$/, "")) as string[];
}
