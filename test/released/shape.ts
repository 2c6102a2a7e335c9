// One description for the types of the libraries and the schemas of OpenAPI, so that one comparison serves both.

/** The place of a shape in `Interface.shapes`. Shapes can refer to each other in circles. */
export type Ref = number;

export type Word = string | number | boolean;

export interface Slot {
  readonly ref: Ref;
  readonly isOptional?: true;
}

export interface Call {
  /** No program can call a private constructor, so its arguments are no promise. */
  readonly isPrivate?: true;
  readonly takes: readonly Slot[];
  readonly gives: Ref;
}

/** Keywords of JSON Schema, such as `maximum` and `pattern`. */
export type Limits = Readonly<Record<string, number | string>>;

export interface ObjectShape {
  readonly is: "object";
  readonly name?: string;
  readonly fields: Readonly<Record<string, Slot>>;
  /** The values under all other keys. */
  readonly rest?: Ref;
  readonly calls?: readonly Call[];
}

export type Shape =
  | { readonly is: "word"; readonly word: Word }
  /** A primitive, or a type of the platform with its arguments, such as `Promise`. A tuple has the name `tuple`. */
  | { readonly is: "plain"; readonly name: string; readonly of?: readonly Ref[]; readonly limits?: Limits }
  | { readonly is: "list"; readonly of: Ref; readonly isReadonly?: true; readonly limits?: Limits }
  | { readonly is: "union"; readonly of: readonly Ref[]; readonly description?: string }
  | ObjectShape;

/** Programs make what goes `in`, and read what comes `out`. A type that is only `named` could go either way. */
export type Side = "in" | "out" | "named";

export interface Interface {
  /** What a program can name: an export, a route or a schema. */
  readonly names: Readonly<
    Record<string, { readonly ref: Ref; readonly side: Side; readonly comment?: string }>
  >;
  readonly shapes: readonly Shape[];
}

/** Numbers the shapes of some source, each once. */
export class Shapes<Source> {
  readonly all: Shape[] = [];
  readonly #refs = new Map<Source, Ref>();

  /** `describe` may ask for the same source again, and then gets its number. */
  refOf(source: Source, describe: () => Shape): Ref {
    let ref = this.#refs.get(source);
    if (ref === undefined) {
      ref = this.add({ is: "plain", name: "unfinished" });
      this.#refs.set(source, ref);
      this.all[ref] = describe();
    }
    return ref;
  }

  add(shape: Shape): Ref {
    return this.all.push(shape) - 1;
  }
}

/** The alternatives of a shape. Anything but a union is its only alternative. */
export function membersOf(shapes: readonly Shape[], ref: Ref): Ref[] {
  const shape = shapes[ref]!;
  return shape.is === "union" ? shape.of.flatMap((member) => membersOf(shapes, member)) : [ref];
}

/** The words that tell the alternatives apart: their values, or those of their fields `type` and `code`. */
export function wordsOf(shapes: readonly Shape[], ref: Ref): Word[] {
  return membersOf(shapes, ref).flatMap((member) => {
    const shape = shapes[member]!;
    if (shape.is === "word") return [shape.word];
    const tag = shape.is === "object" ? (shape.fields["code"] ?? shape.fields["type"]) : undefined;
    return tag === undefined || tag.isOptional ? [] : wordsOf(shapes, tag.ref);
  });
}
