// Describes the exports of the published libraries as shapes. It stands here, next to the TypeScript that has an API.

import { existsSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import {
  type Call,
  type Interface,
  type Ref,
  type Shape,
  Shapes,
  type Slot,
} from "../../test/released/shape.ts";

const ENTRIES = [
  "betting-core",
  "betting-core/file",
  "betting-core/postgres",
  "client",
  "raft-store",
  "raft-store/simulator",
];
const OF_PLATFORM = /\/node_modules\/(?:typescript|@types|undici-types)\//;
const { TypeFlags: Flags, SymbolFlags } = ts;

/** @param root the folder of a checkout */
export function libraryShapes(root: string): Interface {
  const fileOf = (entry: string) => join(root, "packages", entry.replace(/\/|$/, "/src/"), "index.ts");
  // The checkout of an older release lacks some entries.
  const published = ENTRIES.filter((entry) => existsSync(fileOf(entry)));
  const entries = published.map(fileOf);
  const { config } = ts.readConfigFile(join(root, "tsconfig.base.json"), (file) => ts.sys.readFile(file));
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, root);
  const typeRoots = [join(root, "node_modules/@types")];
  const customConditions = ["@quorumbook/source"];
  const program = ts.createProgram(entries, {
    ...options,
    types: existsSync(typeRoots[0]!) ? ["node"] : [],
    typeRoots,
    customConditions,
  });
  const checker = program.getTypeChecker();
  const types = new TypeShapes(checker);
  const names: Record<string, Interface["names"][string]> = {};
  for (const [at, entry] of entries.entries()) {
    const module = checker.getSymbolAtLocation(program.getSourceFile(entry)!)!;
    for (const exported of checker.getExportsOfModule(module)) {
      const symbol = exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
      const name = `${published[at]} ${exported.name}`;
      const comment = ts.displayPartsToString(symbol.getDocumentationComment(checker));
      if (symbol.flags & SymbolFlags.Type)
        names[name] = { ref: types.refOf(checker.getDeclaredTypeOfSymbol(symbol)), side: "named", comment };
      // `export type *` also lists values, which a program cannot use.
      if (
        symbol.flags & SymbolFlags.Value &&
        checker.getPropertyOfType(checker.getTypeOfSymbol(module), exported.name)
      ) {
        // A constant such as the newest version may get another number.
        const type = checker.getBaseTypeOfLiteralType(checker.getTypeOfSymbol(symbol));
        names[`${name} (value)`] = { ref: types.refOf(type), side: "out" };
      }
    }
  }
  return { names, shapes: types.shapes.all };
}

class TypeShapes {
  readonly shapes = new Shapes<ts.Type>();
  readonly #checker: ts.TypeChecker;

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker;
  }

  readonly refOf = (type: ts.Type): Ref => this.shapes.refOf(type, () => this.#describe(type));

  #describe(type: ts.Type): Shape {
    const checker = this.#checker;
    const plain = (name = checker.typeToString(type)): Shape => ({ is: "plain", name });
    if (type.flags & Flags.BooleanLiteral) return { is: "word", word: checker.typeToString(type) === "true" };
    if (type.isStringLiteral() || type.isNumberLiteral()) return { is: "word", word: type.value };
    if (type.isUnion()) return { is: "union", of: type.types.map(this.refOf) };
    if (type.flags & Flags.Instantiable) {
      const bound = checker.getBaseConstraintOfType(type);
      return bound === undefined || bound === type
        ? plain("generic")
        : { is: "union", of: [this.refOf(bound)] };
    }
    // The bound of a generic command has its word as `Type & "word"`.
    const word = type.isIntersection() ? type.types.find((part) => part.isStringLiteral()) : undefined;
    if (word !== undefined) return this.#describe(word);
    const isBranded =
      type.isIntersection() && type.types.some(({ flags }) => !(flags & (Flags.Object | Flags.Instantiable)));
    if (isBranded || !(type.flags & (Flags.Object | Flags.Intersection))) return plain();
    const typeArguments = (): readonly ts.Type[] =>
      (type as ts.ObjectType).objectFlags & ts.ObjectFlags.Reference
        ? checker.getTypeArguments(type as ts.TypeReference)
        : [];
    const isReadonly = checker.getPropertyOfType(type, "push") === undefined;
    const list = (of: Ref): Shape => ({ is: "list", of, ...(isReadonly && { isReadonly }) });
    if (checker.isArrayType(type)) return list(this.refOf(typeArguments()[0]!));
    if (checker.isTupleType(type)) {
      const of = typeArguments().map(this.refOf);
      // A constant list of words is as open or closed as the union of its words.
      const areWords = of.length > 0 && typeArguments().every((item) => item.isStringLiteral());
      return areWords ? list(this.shapes.add({ is: "union", of })) : { is: "plain", name: "tuple", of };
    }
    const symbol = type.getSymbol();
    if (symbol && symbol.flags & (SymbolFlags.Interface | SymbolFlags.Class) && isOfPlatform(symbol))
      return { is: "plain", name: symbol.name, of: typeArguments().map(this.refOf) };
    return this.#describeObject(type);
  }

  #describeObject(type: ts.Type): Shape {
    const checker = this.#checker;
    const name = type.aliasSymbol?.name ?? type.getSymbol()?.name;
    const fields = checker
      .getPropertiesOfType(type)
      .filter((field) => isPublic(field))
      .map((field) => [
        field.name.replace(/^__(@\w+)@\d+$/, "$1"),
        this.#slotOf(field, !!(field.flags & SymbolFlags.Optional)),
      ]);
    const calls = [...type.getCallSignatures(), ...type.getConstructSignatures()].map((call) =>
      this.#callOf(call),
    );
    const [rest] = checker.getIndexInfosOfType(type);
    return {
      is: "object",
      ...(name !== undefined && !name.startsWith("__") && { name }),
      fields: Object.fromEntries(fields),
      ...(rest && { rest: this.refOf(rest.type) }),
      ...(calls.length > 0 && { calls }),
    };
  }

  #callOf(signature: ts.Signature): Call {
    const takes = signature.parameters.map((parameter) => {
      const declared = parameter.valueDeclaration;
      const isOptional =
        declared &&
        ts.isParameter(declared) &&
        (this.#checker.isOptionalParameter(declared) || !!declared.dotDotDotToken);
      return this.#slotOf(parameter, isOptional === true);
    });
    const modifiers = signature.declaration ? ts.getCombinedModifierFlags(signature.declaration) : 0;
    const isPrivate = (modifiers & ts.ModifierFlags.Private) !== 0;
    return { takes, gives: this.refOf(signature.getReturnType()), ...(isPrivate && { isPrivate }) };
  }

  #slotOf(symbol: ts.Symbol, isOptional: boolean): Slot {
    const ref = this.refOf(this.#checker.getTypeOfSymbol(symbol));
    return isOptional ? { ref, isOptional } : { ref };
  }
}

function isOfPlatform({ declarations = [] }: ts.Symbol): boolean {
  return declarations.some((declaration) => OF_PLATFORM.test(declaration.getSourceFile().fileName));
}

function isPublic({ name, valueDeclaration }: ts.Symbol): boolean {
  const modifiers = valueDeclaration === undefined ? 0 : ts.getCombinedModifierFlags(valueDeclaration);
  return !name.startsWith("#") && !(modifiers & ts.ModifierFlags.NonPublicAccessibilityModifier);
}
