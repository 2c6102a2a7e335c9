// A rotation reaches the machines one after another. Until all have it, they refuse each other's certificates.

/** A running member takes new secrets well within this time. */
const ROTATION_MS = 10_000;

interface Options {
  readonly onWarning: (message: string) => void;
  readonly reachesAllMembers: () => boolean;
}

/** Holds a warning about TLS back, and drops it if a rotation explains it and has ended well. */
export class TlsWarnings {
  readonly #options: Options;
  #renewedAt = Number.NEGATIVE_INFINITY;

  constructor(options: Options) {
    this.#options = options;
  }

  noteRenewal(): void {
    this.#renewedAt = performance.now();
  }

  /** Any other warning passes at once. */
  warn({ message, code }: { readonly message: string; readonly code?: "tls" }): void {
    const { onWarning, reachesAllMembers } = this.#options;
    if (code !== "tls") return onWarning(message);
    const at = performance.now();
    setTimeout(() => {
      if (this.#renewedAt < at - ROTATION_MS || !reachesAllMembers()) onWarning(message);
    }, ROTATION_MS).unref();
  }
}
