import { Users } from "lucide-preact";
import type { VNode } from "preact";
import type { Conversation } from "../api/api.ts";
import { useApi, useList } from "../api/hooks.ts";
import { formatTimeAgo } from "../language/format.ts";
import { Avatar } from "../photos/avatar.tsx";
import { Cover } from "../photos/cover.tsx";
import { usePerson } from "../shell/person.ts";
import { PagedList } from "../ui/loaded.tsx";
import { Badge, Page, Row, Rows } from "../ui/page.tsx";
import { getConversationTitle, listOtherParticipants } from "./title.ts";
import { t } from "./words.ts";

export default function Conversations(): VNode {
  const { me, buildings } = usePerson();
  const list = useList("/conversations");
  // Refetch the unread counts for the menu's badge, because the live stream doesn't report removed messages.
  useApi("/unread");
  // Hide conversations without a message. They were only opened, possibly by the other person.
  const startedConversations = list.data?.filter(
    ({ lastMessageAt }) => lastMessageAt !== null,
  );
  return (
    <Page
      title={t.messages}
      actions={
        <a class="btn btn-primary" href="/app/conversations/new">
          {t.begin}
        </a>
      }
    >
      <PagedList
        query={{ ...list, data: startedConversations }}
        empty={me.memberships.length > 0 ? t.none : t.noneYet}
      >
        {(items) => (
          <Rows>
            {items.map((conversation) => (
              <Row
                key={conversation.id}
                title={getConversationTitle(conversation, me.id)}
                picture={<ConversationAvatar conversation={conversation} />}
                href={`/app/conversations/${conversation.id}`}
                aside={
                  conversation.unread > 0 && (
                    <Badge tone="danger">{t.unread({ all: conversation.unread })}</Badge>
                  )
                }
              >
                <LastMessage conversation={conversation} />
                {[
                  buildings.length > 1 &&
                    buildings.find(({ id }) => id === conversation.buildingId)?.name,
                  formatTimeAgo(conversation.lastMessageAt ?? conversation.createdAt),
                ]
                  .filter(Boolean)
                  .join(" · ")}
              </Row>
            ))}
          </Rows>
        )}
      </PagedList>
    </Page>
  );
}

function LastMessage({
  conversation: { lastMessage, participants, unread },
}: {
  conversation: Conversation;
}): VNode | null {
  const { me } = usePerson();
  if (!lastMessage) return null;
  const { senderId, senderName } = lastMessage;
  const excerpt = lastMessage.excerpt || t.attachment;
  const sender = senderId === me.id ? t.you : participants.length > 2 && senderName;
  return (
    <div class={`text-truncate text-body ${unread > 0 ? "fw-semibold" : ""}`}>
      {sender ? `${sender}: ${excerpt}` : excerpt}
    </div>
  );
}

function ConversationAvatar({ conversation }: { conversation: Conversation }): VNode {
  const [partner, secondPartner] = listOtherParticipants(conversation, usePerson().me.id);
  if (partner && !secondPartner)
    return <Avatar name={partner.name} userId={partner.userId} />;
  return (
    <Cover url={null} class="avatar">
      <Users />
    </Cover>
  );
}
