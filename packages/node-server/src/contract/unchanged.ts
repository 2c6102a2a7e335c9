type Writable<Value> = Value extends string | number | boolean
  ? Value
  : { -readonly [Key in keyof Value]: Writable<Value[Key]> };

/** A view that goes on the wire as it is. Only its type changes: schemas have no readonly lists. */
export function unchanged<View>(view: View): Writable<View> {
  return view as Writable<View>;
}
