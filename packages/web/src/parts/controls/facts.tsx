/** A list of names and values. */
export function Facts(props: { facts: readonly (readonly [name: string, value: string])[]; testId: string }) {
  return (
    <dl class="facts" data-testid={props.testId}>
      {props.facts.map(([name, value]) => (
        <Fact key={name} name={name} value={value} />
      ))}
    </dl>
  );
}

/** One name with its value. */
export function Fact({ name, value }: { name: string; value: string }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}
