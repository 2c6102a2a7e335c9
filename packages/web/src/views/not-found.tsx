import { useTitle } from "../parts/controls/use-title.ts";
import { strings } from "../strings/first-load.ts";

export function NotFoundPage() {
  useTitle(strings.notFound.title);
  return (
    <section class="page narrow">
      <h1>{strings.notFound.title}</h1>
      <p>
        <a href="/">{strings.notFound.back}</a>
      </p>
    </section>
  );
}
