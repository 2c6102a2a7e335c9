// Moves the focus through a column of score boxes, for those who type only digits and for those who press Tab after each.

export class ScoreKeys {
  readonly #selector: string;
  /** The box that has just got the focus without a key. */
  #arrived: Element | undefined;
  /** The box that has just been typed in, and has kept the focus. */
  #typed: Element | undefined;
  /** The box to which Backspace has returned. It takes further digits. */
  #returned: Element | undefined;
  /** Somebody who presses Tab after each number can type two digits into any box. */
  #pressesTab = false;

  /** @param selector finds all boxes, in their order */
  constructor(selector: string) {
    this.#selector = selector;
  }

  /** Call it once a digit has been typed. @param isWhole whether one digit is usually the whole number */
  typed(box: HTMLInputElement, isWhole: boolean): void {
    const moves = isWhole && !this.#pressesTab && box !== this.#returned;
    const next = moves ? this.#beside(box, 1) : undefined;
    [this.#arrived, this.#typed] = [next, next ? undefined : box];
    if (next) next.focus();
    else if (moves) box.select();
  }

  readonly onKeyDown = (event: KeyboardEvent): void => {
    const box = event.currentTarget as HTMLInputElement;
    const [hasArrived, wasTyped] = [box === this.#arrived, box === this.#typed];
    this.#arrived = this.#typed = undefined;
    if (event.key === "Backspace" && (hasArrived || box.value === "")) this.#goBack(box, event);
    if (event.key !== "Tab") return;
    this.#returned = undefined;
    const target = event.shiftKey
      ? undefined
      : hasArrived
        ? box
        : wasTyped
          ? this.#beside(box, 1)
          : undefined;
    this.#pressesTab = target !== undefined;
    if (target === undefined) return;
    event.preventDefault();
    target.focus();
  };

  /** A click ends the run of keys. */
  readonly onPointerDown = (): void => {
    this.#arrived = this.#typed = this.#returned = undefined;
    this.#pressesTab = false;
  };

  #goBack(box: Element, event: Event): void {
    const before = this.#beside(box, -1);
    if (!(before instanceof HTMLInputElement)) return;
    event.preventDefault();
    this.#returned = before;
    before.focus();
    before.setSelectionRange(before.value.length, before.value.length);
  }

  #beside(box: Element, step: number): HTMLElement | undefined {
    const boxes = [...document.querySelectorAll<HTMLElement>(this.#selector)];
    return boxes[boxes.indexOf(box as HTMLElement) + step];
  }
}
