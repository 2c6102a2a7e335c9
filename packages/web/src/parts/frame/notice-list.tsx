import { notices, session, writes } from "../../page/client.ts";
import { strings } from "../../strings/first-load.ts";
import { Icon } from "../graphics/icon.tsx";
import { lazyPage } from "../controls/lazy-page.tsx";

// Without this part a write could end in silence. So a failure to load it is shown and mended, like that of a page.
const WriteNotices = lazyPage(
  async () => (await import("../writes/write-notices.tsx")).WriteNotices,
  false,
  () => <></>,
);

export function NoticeList() {
  const how = session.departure.value?.how;
  const hasNews = how !== undefined && (how !== "left" || writes.log.all.value.length > 0);
  return (
    <div class="notices" role="status" aria-live="polite">
      {/* They load at the sign-in, because they are needed when the network is gone. */}
      {(session.user.value !== null || hasNews) && <WriteNotices />}
      {notices.list.value.map((notice) => (
        <div key={notice.id} class={`notice ${notice.tone}`}>
          <span>{notice.text}</span>
          <button
            type="button"
            class="icon-button"
            aria-label={strings.notices.dismiss}
            onClick={() => notices.dismiss(notice.id)}
          >
            <Icon name="close" />
          </button>
        </div>
      ))}
    </div>
  );
}
