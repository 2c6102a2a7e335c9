import { rules } from "../../page/client.ts";
import { newsWords } from "../../strings/news.ts";

/** Leads a club's member to the switches for news. */
export function NewsLink() {
  if (rules.value?.payments !== "none") return null;
  return (
    <p>
      <a class="button" href="/settings">
        {newsWords.title}
      </a>
    </p>
  );
}
