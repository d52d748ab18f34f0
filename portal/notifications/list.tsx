import type { VNode } from "preact";
import { api, type Notification } from "../api/api.ts";
import { readAgain, useApi, useList } from "../api/hooks.ts";
import { ago } from "../language/format.ts";
import { ActionButton } from "../ui/button.tsx";
import { Listed } from "../ui/loaded.tsx";
import { Badge, Page, Row, Rows } from "../ui/page.tsx";
import { pathOf } from "./subjects.ts";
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
      <Listed from={list} empty={t.none}>
        {(items) => (
          <Rows>
            {items.map((one) => (
              <Entry key={one.id} of={one} />
            ))}
          </Rows>
        )}
      </Listed>
    </Page>
  );
}

function Entry({
  of: { id, title, body, subject, readAt, createdAt },
}: {
  of: Notification;
}): VNode {
  const href = subject ? pathOf(subject) : undefined;
  const read = (): Promise<unknown> =>
    api.post("/notifications/{id}/read", { path: { id } });
  return (
    <Row
      title={
        <span class={readAt ? "fw-normal" : ""}>
          {!readAt && <Badge tone="info">{t.isNew}</Badge>} {title}
        </span>
      }
      href={href}
      // If this fails, it stays unread, which is no reason to keep its subject from opening.
      onOpen={() => !readAt && read().then(readAgain, () => {})}
      aside={
        !readAt &&
        !href && (
          <ActionButton class="btn-sm" onClick={read}>
            {t.read}
          </ActionButton>
        )
      }
    >
      <div class="prose">{body}</div>
      {ago(createdAt)}
    </Row>
  );
}
