import { InputError } from "@quorumbook/server-kit/text";

/** A file leaves something open that is never guessed. Ask, and read the file again with the option `needs`. */
export class OpenQuestion extends InputError {
  readonly needs: "zone" | "dateOrder";

  constructor(needs: "zone" | "dateOrder", reason: string) {
    super(reason);
    this.needs = needs;
  }
}
