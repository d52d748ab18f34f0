import type { VNode } from "preact";
import { api, type Notification } from "../api/api.ts";
import { refetchAll, useApi, useList } from "../api/hooks.ts";
import { formatTimeAgo } from "../language/format.ts";
import { ActionButton } from "../ui/button.tsx";
import { PagedList } from "../ui/loaded.tsx";
import { Badge, Page, Row, Rows } from "../ui/page.tsx";
import { getSubjectPath } from "./subjects.ts";
import { t } from "./words.ts";

export default function Notifications(): VNode {
  const list = useList("/notifications");
  const unread = useApi("/unread").data?.notifications ?? 0;
  return (
    <Page
      title={t.title}
      actions={
        unread > 0 && (
          <ActionButton onClick={() => api.post("/notifications/read-all")}>
            {t.readAll}
          </ActionButton>
        )
      }
    >
      <PagedList query={list} empty={t.none}>
        {(items) => (
          <Rows>
            {items.map((notification) => (
              <NotificationRow key={notification.id} notification={notification} />
            ))}
          </Rows>
        )}
      </PagedList>
    </Page>
  );
}

function NotificationRow({
  notification: { id, title, body, subject, readAt, createdAt },
}: {
  notification: Notification;
}): VNode {
  const href = subject ? getSubjectPath(subject) : undefined;
  const markRead = (): Promise<unknown> =>
    api.post("/notifications/{id}/read", { path: { id } });
  return (
    <Row
      title={
        <span class={readAt ? "fw-normal" : ""}>
          {!readAt && <Badge tone="info">{t.isNew}</Badge>} {title}
        </span>
      }
      href={href}
      // A failure to mark the notification as read is ignored, because the link should open anyway.
      onOpen={() => !readAt && markRead().then(refetchAll, () => {})}
      aside={
        !readAt &&
        !href && (
          <ActionButton class="btn-sm" onClick={markRead}>
            {t.read}
          </ActionButton>
        )
      }
    >
      <div class="prose">{body}</div>
      {formatTimeAgo(createdAt)}
    </Row>
  );
}
