import { InputError } from "@quorumbook/server-kit/text";

/** A file leaves something open that is never guessed. Ask, and try again with the option `needs`. */
export class OpenQuestion extends InputError {
  readonly needs: "zone" | "dateOrder" | "sport" | "team" | "competition";
  /** The likely answer. */
  readonly suggestion: string | undefined;

  constructor(needs: OpenQuestion["needs"], reason: string, suggestion?: string) {
    super(reason);
    this.needs = needs;
    this.suggestion = suggestion;
  }
}
