import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { api, type Conversation, type Message } from "../api/api.ts";
import { refetchAll, useAllPages, useApi, useList } from "../api/hooks.ts";
import { formatTimeAgo } from "../language/format.ts";
import type { GalleryFile } from "../photos/gallery.tsx";
import { PhotoPicker, usePhotos } from "../photos/picker.tsx";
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
import { TextArea } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { EmptyState, WhenLoaded } from "../ui/loaded.tsx";
import { Card, Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { getConversationTitle, listOtherParticipants } from "./title.ts";
import { t } from "./words.ts";

export default function ConversationView({ id }: { id: string }): VNode {
  const conversation = useApi("/conversations/{id}", { path: { id } });
  return (
    <WhenLoaded query={conversation}>
      {(data) => <ConversationDetails conversation={data} />}
    </WhenLoaded>
  );
}

function ConversationDetails({ conversation }: { conversation: Conversation }): VNode {
  const { me } = usePerson();
  const path = { id: conversation.id };
  const messages = useList("/conversations/{id}/messages", { path });
  const getFiles = useFiles(messages.data);
  const draft = `message/${conversation.id}`;
  const photos = usePhotos(draft);
  const newestMessageId = messages.data?.[0]?.id;
  useMarkRead(conversation, newestMessageId);
  const formRef = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (newestMessageId) formRef.current?.scrollIntoView({ block: "nearest" });
  }, [newestMessageId]);
  const [partner, secondPartner] = listOtherParticipants(conversation, me.id);

  async function send({ text }: FormValues): Promise<void> {
    await api.post("/conversations/{id}/messages", {
      path,
      body: { body: text("body"), fileIds: await uploadPhotos(photos) },
    });
    photos.remove(photos.files);
  }

  return (
    <Page
      title={getConversationTitle(conversation, me.id)}
      back="/app/conversations"
      actions={
        partner?.userId && !secondPartner && <BlockButton userId={partner.userId} />
      }
    >
      <LoadEarlierButton loadMore={messages.loadMore} />
      <WhenLoaded query={messages}>
        {(items) => (
          <div role="log" class="d-flex flex-column gap-2 mb-3">
            {items.length === 0 && <EmptyState>{t.empty}</EmptyState>}
            {items.toReversed().map((message) => (
              <Bubble
                key={message.id}
                message={message}
                isOwn={message.senderId === me.id}
                files={getFiles(message)}
              />
            ))}
          </div>
        )}
      </WhenLoaded>
      <div ref={formRef}>
        <Card>
          <Form
            draft={draft}
            submit={common.send}
            onSubmit={send}
            explain={explain}
            resetsOnSuccess
          >
            <TextArea name="body" label={t.message} rows={2} maxLength={5_000} />
            <PhotoPicker photos={photos} />
          </Form>
        </Card>
      </div>
    </Page>
  );
}

/**
 * Marks the conversation as read up to the message `upTo`, which is the newest one on screen. In a hidden tab, it waits
 * until the tab is visible.
 */
function useMarkRead({ id, unread }: Conversation, upTo: string | undefined): void {
  useEffect(() => {
    if (unread === 0 || !upTo) return;
    function markRead(): void {
      // A failure is ignored: the unread badge just stays until the next visit.
      if (!document.hidden)
        api
          .post("/conversations/{id}/read", { path: { id }, body: { upTo } })
          .then(refetchAll, () => {});
    }
    markRead();
    document.addEventListener("visibilitychange", markRead);
    return () => document.removeEventListener("visibilitychange", markRead);
  }, [id, unread, upTo]);
}

const Bubble = ({
  message,
  isOwn,
  files,
}: {
  message: Message;
  isOwn: boolean;
  files: GalleryFile[];
}): VNode => (
  <article
    class={`bubble rounded-3 border px-3 pt-2 pb-1 ${isOwn ? "own align-self-end" : "bg-body align-self-start"}`}
  >
    <ContentBody content={message} files={files} />
    <div class="d-flex flex-wrap align-items-center column-gap-2 small text-body-secondary">
      {isOwn ? t.you : message.senderName} · {formatTimeAgo(message.createdAt)}
      {message.status === "visible" &&
        (isOwn ? (
          <RemoveButton kind="messages" id={message.id} />
        ) : (
          <ReportButton kind="messages" id={message.id} />
        ))}
    </div>
  </article>
);

function BlockButton({ userId }: { userId: string }): VNode | null {
  const blocks = useAllPages("/blocks").data;
  const path = { userId };
  if (!blocks) return null;
  return blocks.some((block) => block.userId === userId) ? (
    <ActionButton class="btn-sm" onClick={() => api.delete("/blocks/{userId}", { path })}>
      {t.unblock}
    </ActionButton>
  ) : (
    <DialogButton
      title={t.block}
      class="btn-sm"
      kind="danger"
      onSubmit={() => api.put("/blocks/{userId}", { path })}
    >
      <p>{t.blocking}</p>
    </DialogButton>
  );
}
