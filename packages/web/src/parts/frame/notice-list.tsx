import { notices } from "../../page/client.ts";
import { strings } from "../../strings/first-load.ts";
import { Icon } from "../graphics/icon.tsx";

export function NoticeList() {
  return (
    <div class="notices" role="status" aria-live="polite">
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
