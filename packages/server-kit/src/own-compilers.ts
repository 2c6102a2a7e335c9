// Each server sets its own validator and serializer. Without this option, fastify would still load its default ones.

function unset(): never {
  throw new Error("set a validator compiler and a serializer compiler before the first route");
}

export const OWN_COMPILERS: {
  readonly compilersFactory: Readonly<Record<"buildValidator" | "buildSerializer", () => () => never>>;
} = { compilersFactory: { buildValidator: () => unset, buildSerializer: () => unset } };
