type Writable<Value> = Value extends string | number | boolean
  ? Value
  : { -readonly [Key in keyof Value]: Writable<Value[Key]> };

/** Lets a view go on the wire as it is. Only its type changes, because schemas have no readonly lists. */
export function unchanged<View>(view: View): Writable<View> {
  return view as Writable<View>;
}
