/**
 * Makes `instanceof` hold for the errors of every copy of this library. Next.js, for example, bundles one copy for pages
 * and one for routes. A subclass inherits the test, but still matches only its own instances.
 *
 * @param name it identifies the class across releases, and survives a minifier
 */
export function brandError(errorClass: { readonly prototype: Error }, name: string): void {
  const brand = Symbol.for(`quorumbook.client.${name}`);
  Object.defineProperty(errorClass.prototype, brand, { value: true });
  Object.defineProperty(errorClass, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      if (this !== errorClass) return Function.prototype[Symbol.hasInstance].call(this, value);
      return typeof value === "object" && value !== null && brand in value;
    },
  });
}
