// Reports what has gone wrong where no caller can be told. Node and every browser have a console.

declare const console: { warn(...parts: unknown[]): void };

export function warn(message: string, ...causes: unknown[]): void {
  console.warn(message, ...causes);
}
