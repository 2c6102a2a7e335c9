// Optional fields, for spreading into an object.

/** The field, or nothing at all: an absent field is not one that is undefined. */
export function present<Name extends string, Value>(
  name: Name,
  value: Value | undefined,
): { readonly [Key in Name]?: Value } {
  return value === undefined ? {} : ({ [name]: value } as { readonly [Key in Name]: Value });
}

/** Builds an object from all of its fields, so the compiler asks for the optional ones too. Undefined ones are left out. */
export function fromEveryField<Value>(fields: NoInfer<EveryField<Value>>): Value {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Value;
}

type EveryField<Value> = object & { readonly [Name in keyof Required<Value>]: Value[Name] };
