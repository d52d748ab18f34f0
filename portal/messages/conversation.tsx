import type { VNode } from "preact";
import { api, type Conversation as Chat, type Message } from "../api/api.ts";
import { refetchAll, useAllPages, useApi, useList } from "../api/hooks.ts";
import { Conversation, type TimelineItem } from "../conversation/conversation.tsx";
import { MessageBubble } from "../conversation/message.tsx";
import { ReplyForm } from "../conversation/reply-form.tsx";
import { ReportOffer } from "../danger/offer.tsx";
import { useSentTexts } from "../danger/sent-texts.ts";
import { MarkAsRead, useEffectWhenVisible } from "../notifications/mark-as-read.ts";
import { usePhotos } from "../photos/picker.tsx";
import {
  ContentBody,
  LoadEarlierButton,
  RemoveButton,
  ReportButton,
} from "../posts/content.tsx";
import { uploadPhotos, useFiles } from "../posts/files.ts";
import { explain } from "../posts/words.ts";
import { usePerson } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import type { FormValues } from "../ui/form.tsx";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { Row, Rows } from "../ui/page.tsx";
import { InputError } from "../ui/problem.tsx";
import { getConversationTitle, listOtherParticipants } from "./title.ts";
import { t } from "./words.ts";

export default function ConversationView({ id }: { id: string }): VNode {
  const chat = useApi("/conversations/{id}", { path: { id } });
  return <WhenLoaded query={chat}>{(data) => <DirectMessages chat={data} />}</WhenLoaded>;
}

function DirectMessages({ chat }: { chat: Chat }): VNode {
  const { me } = usePerson();
  const path = { id: chat.id };
  const messages = useList("/conversations/{id}/messages", { path });
  const getFiles = useFiles(messages.data);
  const photos = usePhotos(`message/${chat.id}`);
  const sent = useSentTexts(chat.id);
  const [partner, secondPartner] = listOtherParticipants(chat, me.id);

  async function send({ text, optional }: FormValues): Promise<void> {
    if (!text("body") && photos.files.length === 0) throw new InputError(t.needsText);
    const body = { body: optional("body"), fileIds: await uploadPhotos(photos) };
    await sent.add(
      text("body"),
      api.post("/conversations/{id}/messages", { path, body }),
    );
    photos.remove(photos.files);
  }

  function toItem(message: Message): TimelineItem {
    const { id, senderId, senderName, body, status, createdAt: at } = message;
    const isOwn = senderId === me.id;
    const Action = isOwn ? RemoveButton : ReportButton;
    const view = (
      <MessageBubble
        authorId={senderId}
        authorName={senderName}
        at={at}
        zone={Intl.DateTimeFormat().resolvedOptions().timeZone}
        menu={status === "visible" && <Action kind="messages" id={id} />}
      >
        <ContentBody content={message} sender={senderName} files={getFiles(message)} />
      </MessageBubble>
    );
    const news =
      isOwn || body === null ? undefined : `${senderName}. ${body || t.attachment}`;
    return { id, at, view, news };
  }

  const participants = (
    <Rows>
      {chat.participants.map(({ userId, name }) => (
        <Row key={userId} title={name} />
      ))}
    </Rows>
  );
  return (
    <Conversation
      title={getConversationTitle(chat, me.id)}
      subtitle={secondPartner && t.group({ count: chat.participants.length })}
      details={secondPartner && { summary: t.participants, content: participants }}
      back="/app/conversations"
      actions={
        partner?.userId && !secondPartner && <BlockButton userId={partner.userId} />
      }
      label={t.messages}
      items={{ ...messages, data: messages.data?.toReversed().map(toItem) }}
      intro={
        <>
          <LoadEarlierButton loadMore={messages.loadMore} />
          {messages.data?.length === 0 && <EmptyState>{t.empty}</EmptyState>}
        </>
      }
      whenRead={<ReadReceipt chat={chat} upTo={messages.data?.[0]?.id} />}
    >
      {chat.participants.some(({ userId }) => userId && userId !== me.id) ? (
        <ReplyForm
          photos={photos}
          label={t.message}
          placeholder={t.message}
          onSubmit={send}
          explain={explain}
          notes={<ReportOffer buildingId={chat.buildingId} sent={sent} />}
        />
      ) : (
        <p class="text-body-secondary mb-0" role="status">
          {t.nobodyLeft}
        </p>
      )}
    </Conversation>
  );
}

/** Marks the conversation as read up to the message `upTo`, and its notifications too. */
function ReadReceipt({
  chat: { id, unread },
  upTo,
}: {
  chat: Chat;
  upTo: string | undefined;
}): VNode {
  useEffectWhenVisible(() => {
    // A failure is ignored: the unread badge just stays until the next visit.
    if (unread > 0 && upTo)
      api
        .post("/conversations/{id}/read", { path: { id }, body: { upTo } })
        .then(refetchAll, () => {});
  }, [id, unread, upTo]);
  return <MarkAsRead type="conversation" ids={[id]} />;
}

function BlockButton({ userId }: { userId: string }): VNode | null {
  const blocks = useAllPages("/blocks").data;
  const path = { userId };
  if (!blocks) return null;
  return blocks.some((block) => block.userId === userId) ? (
    <ActionButton
      worksWhenRetired
      class="btn-sm"
      onClick={() => api.delete("/blocks/{userId}", { path })}
    >
      {t.unblock}
    </ActionButton>
  ) : (
    <DialogButton
      worksWhenRetired
      title={t.block}
      class="btn-sm"
      kind="danger"
      onSubmit={() => api.put("/blocks/{userId}", { path })}
    >
      <p>{t.blocking}</p>
    </DialogButton>
  );
}
