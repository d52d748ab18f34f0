import { Users } from "lucide-preact";
import type { VNode } from "preact";
import type { Conversation } from "../api/api.ts";
import { useApi, useList } from "../api/hooks.ts";
import { ago } from "../language/format.ts";
import { Avatar } from "../photos/avatar.tsx";
import { Cover } from "../photos/cover.tsx";
import { usePerson } from "../shell/person.ts";
import { Listed } from "../ui/loaded.tsx";
import { Badge, Page, Row, Rows } from "../ui/page.tsx";
import { othersIn, titleOf } from "./title.ts";
import { t } from "./words.ts";

export default function Conversations(): VNode {
  const { me, buildings } = usePerson();
  const list = useList("/conversations");
  // The stream does not tell of removed messages, so the menu's badge is read again.
  useApi("/unread");
  // One without a message was only opened, maybe by the other person.
  const begun = list.data?.filter(({ lastMessageAt }) => lastMessageAt !== null);
  return (
    <Page
      title={t.messages}
      actions={
        <a class="btn btn-primary" href="/app/conversations/new">
          {t.begin}
        </a>
      }
    >
      <Listed
        from={{ ...list, data: begun }}
        empty={me.memberships.length > 0 ? t.none : t.noneYet}
      >
        {(items) => (
          <Rows>
            {items.map((one) => (
              <Row
                key={one.id}
                title={titleOf(one, me.id)}
                picture={<Picture of={one} />}
                href={`/app/conversations/${one.id}`}
                aside={
                  one.unread > 0 && (
                    <Badge tone="danger">{t.unread({ all: one.unread })}</Badge>
                  )
                }
              >
                <LastMessage of={one} />
                {[
                  buildings.length > 1 &&
                    buildings.find(({ id }) => id === one.buildingId)?.name,
                  ago(one.lastMessageAt ?? one.createdAt),
                ]
                  .filter(Boolean)
                  .join(" · ")}
              </Row>
            ))}
          </Rows>
        )}
      </Listed>
    </Page>
  );
}

function LastMessage({
  of: { lastMessage, participants, unread },
}: {
  of: Conversation;
}): VNode | null {
  const { me } = usePerson();
  if (!lastMessage) return null;
  const { senderId, senderName, excerpt } = lastMessage;
  const sender = senderId === me.id ? t.you : participants.length > 2 && senderName;
  return (
    <div class={`text-truncate text-body ${unread > 0 ? "fw-semibold" : ""}`}>
      {sender ? `${sender}: ${excerpt}` : excerpt}
    </div>
  );
}

function Picture({ of }: { of: Conversation }): VNode {
  const [other, second] = othersIn(of, usePerson().me.id);
  if (other && !second) return <Avatar name={other.name} userId={other.userId} />;
  return (
    <Cover url={null} class="avatar">
      <Users />
    </Cover>
  );
}
