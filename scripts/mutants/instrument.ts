// Finds the mutants of a source file, and rewrites it in memory so that a number switches each of them on.
import { type ESTree, parseSync } from "rolldown/utils";
import { partnerOf, TWINS } from "./swaps.ts";

export interface Mutant {
  /** The number that switches it on. */
  readonly id: number;
  readonly file: string;
  readonly firstLine: number;
  readonly lastLine: number;
  /** The function, the text and its change, such as `decide: stake > cap → false`. It outlasts a move of the lines. */
  readonly name: string;
  /**
   * A condition is removed, turned, or moved at its boundary. A call is dropped. A swap reads a similar value in place of
   * the right one. An amount loses a term, a rounding or an assignment.
   */
  readonly kind: "condition" | "call" | "swap" | "amount";
}

type Node = ESTree.Node;

const BOUNDARIES: Readonly<Record<string, string>> = { "<": "<=", "<=": "<", ">": ">=", ">=": ">" };
const EQUALITIES = ["===", "!==", "in", "instanceof"];
const ROUNDINGS: Readonly<Record<string, string>> = {
  "Math.floor": "Math.ceil",
  "Math.ceil": "Math.floor",
  "Math.round": "Math.floor",
};
const QUOTIENTS: Readonly<Record<string, string>> = { mulDiv: "mulDivCeil", mulDivCeil: "mulDiv" };
const NEUTRAL_ARGUMENTS: Readonly<Record<string, string>> = {
  "Math.min": "Infinity",
  "Math.max": "-Infinity",
};
const VALUES = /Literal$|^(Object|Array|New)Expression$/;
const NAME_LENGTH_MAX = 100;

/** The new source calls the global `$switches`, which is a `Switches`. */
export function instrument(
  file: string,
  text: string,
  firstId: number,
): { source: string; mutants: Mutant[] } {
  const { program, errors } = parseSync(file, text, { preserveParens: true });
  if (errors.length > 0) throw new Error(`${file} does not parse: ${errors[0]!.message}`);
  const rewriter = new Rewriter(file, text, firstId);
  const source = text.slice(0, program.start) + rewriter.rewrite([program]) + text.slice(program.end);
  return { source, mutants: rewriter.mutants };
}

/** A path is a node and then its ancestors, from the inside out. */
type Path = readonly [Node, ...Node[]];

class Rewriter {
  readonly mutants: Mutant[] = [];
  readonly #file: string;
  readonly #text: string;
  readonly #firstId: number;

  constructor(file: string, text: string, firstId: number) {
    this.#file = file;
    this.#text = text;
    this.#firstId = firstId;
  }

  rewrite(path: Path): string {
    const [node] = path;
    if (this.#isAssertion(node)) return this.#textOf(node);
    // Code outside of functions runs once, before any mutant is switched on.
    if (!path.some(isFunction)) return this.#children(path);
    const inner = this.#operation(path) ?? this.#swap(path) ?? this.#children(path);
    if (isCondition(path)) {
      const id = this.#add(path, "condition", "false");
      this.#add(path, "condition", "true");
      return `$switches.condition(${id}, ${inner})`;
    }
    if (isAlternative(path)) return `$switches.value(${this.#add(path, "condition", "undefined")}, ${inner})`;
    if (isStep(path))
      return `$switches.runs(${this.#add(path, isCall(node) ? "call" : "amount", "left out")}) && (${inner})`;
    const neutral = this.#neutralOf(path);
    if (neutral === undefined) return inner;
    return `$switches.term(${this.#add(path, "amount", neutral)}, ${inner}, ${neutral})`;
  }

  /** Rewrites a comparison or a rounding, which needs its operands. */
  #operation(path: Path): string | undefined {
    const [node] = path;
    const operands = (nodes: readonly Node[]): string =>
      nodes.map((each) => this.rewrite([each, ...path])).join(", ");
    if (node.type === "BinaryExpression" && node.operator in BOUNDARIES) {
      const id = this.#add(path, "condition", BOUNDARIES[node.operator]!);
      return `$switches.compare(${id}, "${node.operator}", ${operands([node.left, node.right])})`;
    }
    if (node.type !== "CallExpression") return undefined;
    const callee = this.#textOf(node.callee);
    if (Object.hasOwn(ROUNDINGS, callee)) {
      const id = this.#add(path, "amount", ROUNDINGS[callee]!);
      return `$switches.round(${id}, ${callee}, ${ROUNDINGS[callee]}, ${operands(node.arguments)})`;
    }
    if (!Object.hasOwn(QUOTIENTS, callee)) return undefined;
    const id = this.#add(path, "amount", QUOTIENTS[callee]!);
    return `$switches.quotient(${id}, ${callee}, ${callee === "mulDiv" ? 1 : -1}, ${operands(node.arguments)})`;
  }

  /** Rewrites a field, a method, a variable or a flag that has a partner. */
  #swap(path: Path): string | undefined {
    const [node, parent] = path;
    if (node.type === "MemberExpression" && !node.computed) {
      const name = this.#textOf(node.property);
      const partner = partnerOf(
        name,
        (other) => TWINS.has(other) || new RegExp(`\\.${other}\\b`).test(this.#text),
      );
      if (partner === undefined) return undefined;
      const object = this.rewrite([node.object, ...path]) + (node.optional ? "?." : "");
      return `${object}[$switches.runs(${this.#add(path, "swap", `.${partner}`)}) ? "${name}" : "${partner}"]`;
    }
    if ((node.type !== "Identifier" && node.type !== "Literal") || !isRead(path)) return undefined;
    const name = this.#textOf(node);
    const partner = partnerOf(
      name,
      (other) =>
        node.type === "Literal" || path.some((each) => isFunction(each) && declares(each, other, node.start)),
    );
    if (partner === undefined) return undefined;
    const id = this.#add([parent!, ...path.slice(2)], "swap", `${partner} for ${name}`);
    return `($switches.runs(${id}) ? ${name} : ${partner})`;
  }

  /** Returns the value with which an operand would have no effect. */
  #neutralOf([node, parent]: Path): string | undefined {
    if (parent?.type === "CallExpression" && node !== parent.callee && node.type !== "SpreadElement") {
      const callee = this.#textOf(parent.callee);
      return Object.hasOwn(NEUTRAL_ARGUMENTS, callee) ? NEUTRAL_ARGUMENTS[callee] : undefined;
    }
    if (parent?.type !== "BinaryExpression" || node.type === "BinaryExpression") return undefined;
    if (parent.operator === "+" || (parent.operator === "-" && node === parent.right)) return "0";
    return parent.operator === "*" ? "1" : undefined;
  }

  /** No input breaks an invariant, so no test can miss its check. */
  #isAssertion(node: Node): boolean {
    if (node.type === "ExpressionStatement") return this.#textOf(node).startsWith("invariant(");
    return node.type === "IfStatement" && /^(\{\s*)?throw new Error\(/.test(this.#textOf(node.consequent));
  }

  #children(path: Path): string {
    const [node] = path;
    let written = "";
    let at = node.start;
    for (const child of childrenOf(node)) {
      // A shorthand property has its key and its value at one place.
      if (child.start < at) continue;
      written += this.#text.slice(at, child.start) + this.rewrite([child, ...path]);
      at = child.end;
    }
    return written + this.#text.slice(at, node.end);
  }

  #add(path: Path, kind: Mutant["kind"], change: string): number {
    const [node] = path;
    const id = this.#firstId + this.mutants.length;
    const text = this.#textOf(node)
      .replace(/\s+/g, " ")
      .replace(/(?<=[([]) |,? (?=[)\].])|,(?= \})/g, "");
    const shown = text.length > NAME_LENGTH_MAX ? `${text.slice(0, NAME_LENGTH_MAX)}…` : text;
    const name = `${this.#functionOf(path)}: ${shown} → ${change}`;
    const [firstLine, lastLine] = [this.#lineAt(node.start), this.#lineAt(node.end)];
    this.mutants.push({ id, file: this.#file, firstLine, lastLine, name, kind });
    return id;
  }

  /** Returns the name of the outermost function, since those inside it seldom have one. */
  #functionOf(path: Path): string {
    const at = path.findLastIndex(isFunction);
    for (const node of path.slice(at)) {
      const name = "key" in node ? node.key : "id" in node ? node.id : null;
      if (name !== null && name !== undefined) return this.#textOf(name).replace(/:.*/s, "");
    }
    return "default";
  }

  #lineAt(offset: number): number {
    return this.#text.slice(0, offset).split("\n").length;
  }

  #textOf({ start, end }: Node): string {
    return this.#text.slice(start, end);
  }
}

function childrenOf(node: Node): Node[] {
  // The pieces of a template overlap its expressions' braces, and hold no code.
  const values: unknown[] = node.type === "TemplateLiteral" ? node.expressions : Object.values(node).flat();
  return values
    .filter((value): value is Node => typeof value === "object" && value !== null && "start" in value)
    .toSorted((one, other) => one.start - other.start || other.end - one.end);
}

function isFunction({ type }: Node): boolean {
  return (
    type === "FunctionDeclaration" || type === "FunctionExpression" || type === "ArrowFunctionExpression"
  );
}

/** Says whether the node only joins or negates conditions. */
function isConnective(node: Node): boolean {
  if (node.type === "LogicalExpression") return node.operator !== "??";
  return (
    node.type === "ParenthesizedExpression" || (node.type === "UnaryExpression" && node.operator === "!")
  );
}

/** Says whether the node is a single condition: a comparison, the test of a branch, or an operand of a connective. */
function isCondition([node, ...ancestors]: Path): boolean {
  if (isConnective(node) || VALUES.test(node.type)) return false;
  const at = ancestors.findIndex((each) => !isConnective(each));
  const [owner, whole] = [ancestors[at]!, ancestors[at - 1] ?? node];
  if ("test" in owner && owner.test === whole)
    return owner.type === "IfStatement" || owner.type === "ConditionalExpression";
  if (node.type === "BinaryExpression")
    return node.operator in BOUNDARIES || EQUALITIES.includes(node.operator);
  return ancestors.slice(0, at).some(({ type }) => type !== "ParenthesizedExpression");
}

/** Says whether the node is a call in a chain such as `closed() ?? excluded()`. */
function isAlternative([node, parent]: Path): boolean {
  return node.type === "CallExpression" && parent?.type === "LogicalExpression" && parent.operator === "??";
}

/** Says whether the node is a statement that calls or changes something. */
function isStep([node, parent]: Path): boolean {
  if (parent?.type !== "ExpressionStatement") return false;
  return node.type === "CallExpression" ? node.callee.type !== "Super" : node.type !== "Literal";
}

function isCall(node: Node): boolean {
  if (node.type === "AwaitExpression" || node.type === "UnaryExpression") return isCall(node.argument);
  return node.type === "ChainExpression" ? isCall(node.expression) : node.type === "CallExpression";
}

/** Says whether the node is a value that is passed on, stored, returned, or asked for a field. */
function isRead([node, parent, grandparent]: Path): boolean {
  if (parent?.type === "CallExpression") return node !== parent.callee;
  if (parent?.type === "MemberExpression") return node === parent.object;
  if (parent?.type === "AssignmentExpression") return node === parent.right;
  if (parent?.type === "Property")
    return node === parent.value && !parent.shorthand && grandparent?.type === "ObjectExpression";
  return parent?.type === "ReturnStatement";
}

/** Says whether a function has a variable of that name, among its parameters or its own statements before that offset. */
function declares(node: Node, name: string, offset: number): boolean {
  if (!("params" in node) || !("body" in node)) return false;
  const statements = childrenOf(node.body as Node).filter(({ end }) => end <= offset);
  const variables = statements.flatMap((each) =>
    each.type === "VariableDeclaration" ? each.declarations : [],
  );
  return [...(node.params as Node[]), ...variables.map(({ id }) => id)].some((each) => binds(each, name));
}

function binds(pattern: Node, name: string): boolean {
  if (pattern.type === "Identifier") return pattern.name === name;
  if (pattern.type === "Property") return binds(pattern.value, name);
  if (pattern.type === "AssignmentPattern") return binds(pattern.left, name);
  return (
    /^(Object|Array)Pattern$/.test(pattern.type) && childrenOf(pattern).some((each) => binds(each, name))
  );
}
