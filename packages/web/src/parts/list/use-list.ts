import { useEffect } from "preact/hooks";
import { commands } from "../../page/client.ts";
import { ONCE, useAnswer } from "../controls/use-answer.ts";

/** Each reading makes all machines try their disks and databases. */
const ASK_EVERY_MS = 15_000;

export type List = ReturnType<typeof useList>;

/** Keeps reading the list that `quorumbook check` prints. @param news it is read at once when this changes */
export function useList(news = "") {
  const list = useAnswer(() => commands.call("GET /api/cluster/check", { query: {} }), [news], ONCE);
  useEffect(() => {
    const timer = setInterval(list.reload, ASK_EVERY_MS);
    return () => clearInterval(timer);
  }, []);
  return list;
}
